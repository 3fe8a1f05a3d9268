package io.lockstep.archivetools.cli;

import io.lockstep.archivetools.range.LogPoint;
import io.lockstep.archivetools.range.LogPointParser;
import io.lockstep.archivetools.why.Latest;
import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.venue.TextIds;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What somebody asks about, in the words that logs, venues and people use. */
sealed interface WhyQuery {
    /**
     * An order, or a proposal that was refused.
     *
     * @param name as the venue has it; null where only the number was told
     */
    record OfOrder(long orderId, @Nullable String name) implements WhyQuery {}

    /** @param shard null where only one can be meant */
    record OfTrade(long tradeId, @Nullable String shard) implements WhyQuery {}

    /** What a shard holds. */
    record OfShard(String shard) implements WhyQuery {}

    /** An order by what became of it. */
    record OfLatest(Latest.Kind kind) implements WhyQuery {}

    /** An entry of the log. */
    record OfEntry(LogPoint point) implements WhyQuery {}

    /** {@code 17}, {@code order 17}, {@code 17/EA-2}. */
    Pattern ORDER = Pattern.compile("(?:(?:order|rejection|refusal) )?#?([0-9]{1,18})(?:/ea-[0-9]+)?");

    /** {@code last refusal}, {@code slowest}. */
    Pattern LATEST = Pattern.compile("(?:the )?(?:last )?(order|refusal|rejection|fill|doubt|slowest)(?: order)?");

    /** {@code fill 601}, {@code trade BTCUSDT.spot#0 601}, or with the venue's UUID. */
    Pattern TRADE = Pattern.compile("(?:fill|trade) (?:(\\S+)[ /])?(?:(-[0-9]{1,18}|0)|([0-9a-f][0-9a-f-]*))");

    /** {@code position BTCUSDT.spot#0}, or the name alone. */
    Pattern SHARD = Pattern.compile("(?:position )?(\\S+\\.\\S+#[0-9]+)|position (\\S+)");

    Pattern ENTRY = Pattern.compile("(?:at |@)(.+)");

    /** @throws IllegalArgumentException that says what can be asked */
    static WhyQuery parse(List<String> words) {
        final String text = String.join(" ", words).strip();
        final String lower = text.toLowerCase(Locale.ROOT);
        final Matcher order = ORDER.matcher(lower);
        if (order.matches()) {
            return new OfOrder(Long.parseLong(order.group(1)), null);
        }
        final Matcher latest = LATEST.matcher(lower);
        if (latest.matches()) {
            return new OfLatest(Latest.Kind.valueOf(latest.group(1).toUpperCase(Locale.ROOT)));
        }
        final String name = text.replace('X', '-'); // as OKX has it
        if (ClientOrderId.isOurs(name)) {
            return new OfOrder(ClientOrderId.parse(name).orderId(), name);
        }
        final Matcher trade = TRADE.matcher(lower);
        if (trade.matches()) {
            return new OfTrade(
                    trade.group(2) == null ? TextIds.number(trade.group(3)) : Long.parseLong(trade.group(2)),
                    trade.group(1));
        }
        final Matcher entry = ENTRY.matcher(lower);
        if (entry.matches()) {
            return new OfEntry(LogPointParser.parse(entry.group(1)));
        }
        final Matcher shard = SHARD.matcher(lower);
        if (shard.matches()) {
            return new OfShard(shard.group(1) == null ? shard.group(2) : shard.group(1));
        }
        throw new IllegalArgumentException(
                "'" + text + "' is not a valid query. Use an order id (17), a client order id (L-1-0-h-1), fill 601,"
                        + " position BTCUSDT.spot#0, at 344032, at 23:56, last order (or refusal, rejection, fill, doubt),"
                        + " or slowest");
    }
}
