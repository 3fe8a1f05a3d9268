package io.lockstep.history.pairs;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One line of a rule, which turns a list of pairs into the next. */
sealed interface Step {
    /** @param market all candidates, by name */
    List<Candidate> apply(List<Candidate> pairs, List<Candidate> market, long nowMs) throws IOException;

    default boolean needsQuotes() {
        return false;
    }

    /** In the order of the patterns. A pattern may also name the settlement asset, as in BTC/USDT:USDT. */
    private static Stream<Candidate> matching(List<Pattern> patterns, List<Candidate> pairs) {
        final Map<Candidate, List<String>> names = new HashMap<>();
        pairs.forEach(pair -> names.put(
                pair, List.of(pair.name(), pair.name() + ":" + pair.ticker().quote())));
        return patterns.stream()
                .flatMap(pattern -> pairs.stream()
                        .filter(pair ->
                                names.getOrDefault(pair, List.of()).stream().anyMatch(pattern.asMatchPredicate())))
                .distinct();
    }

    record Include(List<Pattern> patterns) implements Step {
        @Override
        public List<Candidate> apply(List<Candidate> pairs, List<Candidate> market, long nowMs) {
            return matching(patterns, pairs).toList();
        }
    }

    record Exclude(List<Pattern> patterns) implements Step {
        @Override
        public List<Candidate> apply(List<Candidate> pairs, List<Candidate> market, long nowMs) {
            final List<Candidate> kept = new ArrayList<>(pairs);
            kept.removeAll(matching(patterns, pairs).toList());
            return kept;
        }
    }

    record Add(List<Pattern> patterns) implements Step {
        @Override
        public List<Candidate> apply(List<Candidate> pairs, List<Candidate> market, long nowMs) {
            return Stream.concat(pairs.stream(), matching(patterns, market))
                    .distinct()
                    .toList();
        }
    }

    /** Drops a pair whose value is not known. */
    record Filter(Measure measure, double min, double max) implements Step {
        @Override
        public List<Candidate> apply(List<Candidate> pairs, List<Candidate> market, long nowMs) throws IOException {
            final List<Candidate> kept = new ArrayList<>();
            for (final Candidate pair : pairs) {
                final double value = measure.of(pair);
                if (value >= min && value <= max) {
                    kept.add(pair);
                }
            }
            return kept;
        }

        @Override
        public boolean needsQuotes() {
            return measure.kind() == Measure.Kind.SPREAD;
        }
    }

    /** Drops a pair whose value is not known. Equal values keep their order. */
    record Rank(Measure measure, boolean isDescending, int count) implements Step {
        @Override
        public List<Candidate> apply(List<Candidate> pairs, List<Candidate> market, long nowMs) throws IOException {
            final List<Map.Entry<Candidate, Double>> values = new ArrayList<>();
            for (final Candidate pair : pairs) {
                values.add(Map.entry(pair, measure.of(pair)));
            }
            return values.stream()
                    .filter(each -> Double.isFinite(each.getValue()))
                    .sorted(Comparator.comparingDouble(each -> isDescending ? -each.getValue() : each.getValue()))
                    .limit(count)
                    .map(Map.Entry::getKey)
                    .toList();
        }

        @Override
        public boolean needsQuotes() {
            return measure.kind() == Measure.Kind.SPREAD;
        }
    }

    record Slice(int skipped, int count) implements Step {
        @Override
        public List<Candidate> apply(List<Candidate> pairs, List<Candidate> market, long nowMs) {
            return pairs.stream().skip(skipped).limit(count).toList();
        }
    }

    /** The order follows from the seed and the time, so that a backtest can be repeated. */
    record Shuffle(int seed) implements Step {
        @Override
        public List<Candidate> apply(List<Candidate> pairs, List<Candidate> market, long nowMs) {
            final List<Candidate> shuffled = new ArrayList<>(pairs);
            Collections.shuffle(shuffled, new Random(31 * nowMs + seed));
            return shuffled;
        }
    }
}
