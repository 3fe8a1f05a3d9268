package io.lockstep.archivetools.why;

import io.lockstep.archivetools.why.Story.Attempt;
import io.lockstep.archivetools.why.Story.Because;
import io.lockstep.archivetools.why.Story.Cause;
import io.lockstep.archivetools.why.Story.Checked;
import io.lockstep.archivetools.why.Story.Decider;
import io.lockstep.archivetools.why.Story.Fill;
import io.lockstep.archivetools.why.Story.Hop;
import io.lockstep.archivetools.why.Story.Market;
import io.lockstep.archivetools.why.Story.Quote;
import io.lockstep.archivetools.why.Story.Remembered;
import io.lockstep.archivetools.why.Story.Review;
import io.lockstep.archivetools.why.Story.Step;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A story for a terminal: the answer first, then how it came to that. */
public final class StoryText {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSSSSS", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final int TIME_OF_DAY = "2026-12-17 ".length();
    private static final double NS_PER_MS = 1e6;
    private static final int MOST_TEXT = 240;
    private static final int SHOWN_CHECKS = 3;

    private final Consumer<String> lines;
    private final boolean isLong;

    /** @param isLong all checks, and all that went to and from the venue */
    public StoryText(Consumer<String> lines, boolean isLong) {
        this.lines = lines;
        this.isLong = isLong;
    }

    public void write(Story story) {
        lines.accept(story.title());
        lines.accept("  proposed by " + story.owner());
        if (story.quantityUnit() != null) {
            lines.accept("  its log entries count " + story.quantityUnit());
        }
        if (story.cause() != null) {
            write(story.cause());
        }
        if (story.strategy() != null) {
            write(story.strategy());
        }
        writeReviews(story.checks());
        writeWay(story);
        story.fills().forEach(fill -> write(fill, story.quantityUnit()));
        if (!story.attempts().isEmpty()) {
            lines.accept("latency");
            writeExcerpt(story, story.attempts(), "attempts", Attempt::number, attempt -> write(attempt, story.hops()));
        }
        story.holes().forEach(hole -> lines.accept("MISSING: " + hole));
    }

    private void write(Cause cause) {
        lines.accept("cause: the input at position " + cause.position() + ", " + time(cause.timeNs())
                + (cause.leader() < 0 ? "" : ", leader: member " + cause.leader()));
        lines.accept("  " + cause.entry());
        for (final Market market : cause.books()) {
            lines.accept("  " + market.instrument() + "  before " + quote(market.before(), market.quantityUnit())
                    + "  after " + quote(market.after(), market.quantityUnit()));
        }
    }

    private static String quote(@Nullable Quote quote, @Nullable String unit) {
        return quote == null
                ? "unknown"
                : Quantities.text(quote.bidQuantity(), unit) + "@" + quote.bid() + " "
                        + Quantities.text(quote.askQuantity(), unit) + "@" + quote.ask();
    }

    private void write(Decider strategy) {
        lines.accept("strategy " + strategy.name() + " (" + strategy.kind() + ")");
        lines.accept("  parameters  "
                + strategy.parameters().entrySet().stream()
                        .map(parameter -> parameter.getKey() + " " + parameter.getValue())
                        .collect(Collectors.joining(", ")));
        if (!strategy.variables().isEmpty()) {
            lines.accept("  variables   "
                    + strategy.variables().stream().map(StoryText::text).collect(Collectors.joining(", ")));
        }
        for (final Because because : strategy.because()) {
            lines.accept("  because     " + because.sentence());
        }
    }

    private static String text(Remembered variable) {
        return variable.name() + " " + (variable.hasChanged() ? variable.before() + " → " : "") + variable.after();
    }

    /** With {@code --long}, writes all items. */
    private <T> void writeExcerpt(
            Story story, List<T> items, String what, ToIntFunction<T> attemptOf, Consumer<T> each) {
        if (isLong) {
            items.forEach(each);
        } else {
            new Excerpt(story.way(), story.hops())
                    .write(
                            items,
                            attemptOf,
                            each,
                            count -> lines.accept("  … " + count + " more " + what + ": --long shows them"));
        }
    }

    /** Those that passed one after the other in a line. */
    private void writeReviews(List<Review> reviews) {
        int next = 0;
        while (next < reviews.size()) {
            final int first = next++;
            while (!isLong && next < reviews.size() && isPassed(reviews.get(first)) && isPassed(reviews.get(next))) {
                next++;
            }
            if (next - first > 2) {
                lines.accept("risk checks from " + time(reviews.get(first).timeNs()) + " to "
                        + time(reviews.get(next - 1).timeNs()) + ": all passed " + (next - first) + " times");
            } else {
                reviews.subList(first, next).forEach(this::write);
            }
        }
    }

    private static boolean isPassed(Review review) {
        return review.checks().stream().allMatch(Checked::isPassed);
    }

    private void write(Review review) {
        final long failed =
                review.checks().stream().filter(check -> !check.isPassed()).count();
        lines.accept("risk checks at " + time(review.timeNs()) + ": "
                + (failed == 0 ? "all " + review.checks().size() + " passed" : "rejected"));
        final int shown = isLong ? review.checks().size() : (int) Math.min(failed, SHOWN_CHECKS);
        review.checks().stream().limit(shown).forEach(this::write);
    }

    private void write(Checked check) {
        lines.accept(String.format(
                "  %-7s %s: %s, allowed %s%s. Rule: %s",
                check.isPassed() ? "passed" : "FAILED",
                check.check() + (check.scope().equals("SHARD") ? "" : " of " + check.scope()),
                check.observed(),
                check.allowed(),
                check.headroom() == null ? "" : ", headroom " + check.headroom(),
                check.meaning()));
    }

    /** What only repeats the end is left out, unless all is wanted. */
    private void writeWay(Story story) {
        lines.accept("timeline");
        final long beginNs = story.way().isEmpty() ? 0 : story.way().getFirst().timeNs();
        final long untilNs = isLong || story.endedNs() == 0 ? Long.MAX_VALUE : story.endedNs();
        writeExcerpt(
                story,
                story.way().stream().filter(step -> step.timeNs() <= untilNs).toList(),
                "steps",
                Step::attempt,
                step -> write(step, beginNs));
        final long later =
                story.way().stream().filter(step -> step.timeNs() > untilNs).count();
        if (later > 0) {
            lines.accept("  … and " + later + " more steps after the order ended: --long shows them");
        }
    }

    private void write(Attempt attempt, List<Hop> hops) {
        lines.accept("  EA-" + attempt.number() + " " + attempt.name() + "  gateway " + attempt.gateway() + ", epoch "
                + attempt.epoch() + ", " + attempt.state()
                + hops.stream()
                        .filter(hop -> hop.attempt() == attempt.number())
                        .map(hop -> String.format(Locale.ROOT, ", %s %.1f ms", hop.name(), hop.lengthNs() / NS_PER_MS))
                        .collect(Collectors.joining()));
    }

    private void write(Fill fill, @Nullable String unit) {
        lines.accept("filled " + Quantities.text(fill.quantity(), unit) + "@" + fill.price() + " " + fill.liquidity()
                + ", fee " + fill.fee() + ", trade " + fill.tradeId());
        lines.accept("  " + fill.postings());
        lines.accept("  " + fill.position());
    }

    private void write(Step step, long beginNs) {
        final String text = isLong || step.text().length() <= MOST_TEXT
                ? step.text()
                : step.text().substring(0, MOST_TEXT) + " …";
        lines.accept(String.format(
                Locale.ROOT,
                "  %s %+11.3f ms  %-9s  %s",
                time(step.timeNs()).substring(TIME_OF_DAY),
                (step.timeNs() - beginNs) / NS_PER_MS,
                step.place(),
                text));
    }

    /** In UTC, to the microsecond. */
    public static String time(long timeNs) {
        return TIME.format(Instant.ofEpochSecond(0, timeNs));
    }
}
