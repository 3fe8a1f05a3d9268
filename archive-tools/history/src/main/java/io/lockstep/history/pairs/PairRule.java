package io.lockstep.history.pairs;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The rule of a pair list, in the language of {@code ops/docs/strategies/pair-lists.md}. */
public final class PairRule {
    record Line(String text, Step step) {}

    /**
     * @param pairs in the order of rank
     * @param candidates the number of pairs in the rule's market
     * @param dropped for each of the others, the line that removed it
     */
    public record Selection(List<Ticker> pairs, int candidates, Map<String, String> dropped) {}

    private final String text;
    private final boolean isPerpetual;
    private final String quote;
    private final List<Line> lines;
    private final List<String> watched;
    private final long intervalMs;

    PairRule(String text, boolean isPerpetual, String quote, List<Line> lines, List<String> watched, long intervalMs) {
        this.text = text;
        this.isPerpetual = isPerpetual;
        this.quote = quote;
        this.lines = lines;
        this.watched = watched;
        this.intervalMs = intervalMs;
    }

    /** @throws IllegalArgumentException that names the invalid line */
    public static PairRule parse(String text) {
        return new RuleParser().parse(text);
    }

    /** @param location of the rule's declaration, for the error message */
    public static PairRule parse(String text, String location) {
        try {
            return parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(location + ": " + e.getMessage(), e);
        }
    }

    /** @param market the spot pairs or the perpetuals of an exchange, in any quote asset */
    public Selection select(List<? extends Candidate> market, long nowMs) throws IOException {
        final List<Candidate> all = market.stream()
                .filter(each -> each.ticker().quote().equalsIgnoreCase(quote))
                .sorted(Comparator.comparing(Candidate::name))
                .map(Candidate.class::cast)
                .toList();
        final Map<String, String> dropped = new LinkedHashMap<>();
        List<Candidate> pairs = all;
        for (final Line line : lines) {
            final List<Candidate> next = line.step().apply(pairs, all, nowMs);
            final Set<Candidate> kept = new HashSet<>(next);
            pairs.stream().filter(each -> !kept.contains(each)).forEach(each -> dropped.put(each.name(), line.text()));
            pairs = next;
        }
        pairs.forEach(each -> dropped.remove(each.name()));
        return new Selection(pairs.stream().map(Candidate::ticker).toList(), all.size(), dropped);
    }

    /** The lines that need the bid and ask, which candles lack. */
    public List<String> linesWithQuotes() {
        return lines.stream()
                .filter(line -> line.step().needsQuotes())
                .map(Line::text)
                .toList();
    }

    /** The rule without {@link #linesWithQuotes}. A ranking among them still limits the number of pairs. */
    public PairRule forCandles() {
        final List<Line> kept = lines.stream()
                .map(line -> line.step() instanceof Step.Rank rank && rank.needsQuotes()
                        ? new Line(line.text(), new Step.Slice(0, rank.count()))
                        : line)
                .filter(line -> !line.step().needsQuotes())
                .toList();
        return new PairRule(text, isPerpetual, quote, kept, watched, intervalMs);
    }

    public boolean isPerpetual() {
        return isPerpetual;
    }

    public String quote() {
        return quote;
    }

    /** The pairs whose data the strategy gets even if they are not selected, as written. */
    public List<String> watched() {
        return watched;
    }

    /** The time between two selections. */
    public long intervalMs() {
        return intervalMs;
    }

    /** On one line, from which it can be parsed again. */
    @Override
    public String toString() {
        return text;
    }

    /** For people: long lists of names are cut. */
    public String summary() {
        return text.replaceAll("([^;]{40})[^;]{4,}", "$1...");
    }
}
