package io.lockstep.archivetools.cli;

import io.lockstep.archivetools.text.JsonOutput;
import io.lockstep.archivetools.text.LineOutput;
import io.lockstep.archivetools.why.Holding;
import io.lockstep.archivetools.why.Moment;
import io.lockstep.archivetools.why.Story;
import io.lockstep.archivetools.why.StoryPage;
import io.lockstep.archivetools.why.StoryText;
import io.lockstep.archivetools.why.Why;
import io.lockstep.codecs.Release;
import io.lockstep.codecs.ShardName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./lockstep archive why}. */
@Command(
        name = "why",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Explains why an order was sent, rejected or filled, from the market data to the ledger.",
        description =
                "Replays the log and reads the gateways' journals. It is read-only, and can run while the cell does.",
        footer = {
            "",
            "  lockstep archive why 17",
            "  lockstep archive why 17 --html why-17.html",
            "  lockstep archive why fill 601",
            "  lockstep archive why position BTCUSDT.spot#0",
            "",
            "Exit codes: 0 success, 1 the log is damaged, 2 it cannot be read, or has no such order, fill or position."
        })
public final class WhyCommand implements Callable<Integer> {
    private static final int SHOWN = 20;

    @Mixin
    private final LogSource source = new LogSource();

    @Parameters(
            arity = "0..*",
            paramLabel = "WHAT",
            description = {
                "An order id (17) or client order id (L-1-0-h-1). Or one of: fill 601, position"
                        + " BTCUSDT.spot#0, at 344032 (a log position), at 23:56, last refusal (or order, rejection,"
                        + " fill, doubt), slowest. Default: list the latest orders."
            })
    private List<String> what = new ArrayList<>();

    @Option(
            names = "--all",
            description = "List every order and risk rejection in the log, with any evidence that is missing.")
    private boolean isAll;

    @Option(
            names = "--gateway",
            paramLabel = "DIR",
            description = "A gateway's directory; may be repeated. Default: those beside the members'.")
    private List<Path> gateways = new ArrayList<>();

    @Option(
            names = "--long",
            description = "Print every risk check, and the complete requests and responses of the venue.")
    private boolean isLong;

    @Option(names = "--html", paramLabel = "FILE", description = "Write the order's timeline as an HTML page.")
    private @Nullable Path page;

    @Option(names = "--json", description = "Print one JSON object, for scripts.")
    private boolean isJson;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() {
        return CommandRunner.run(spec, this::print);
    }

    private void print(LineOutput out) throws IOException {
        final Why why = Why.open(source.dataDir(), source.member(), gateways);
        Progress.of(why.history()).useIndex(Why.userIndex());
        if (what.isEmpty()) {
            (isAll ? why.orders(id -> true) : why.last(SHOWN)).forEach(story -> print(story, out));
            return;
        }
        switch (WhyQuery.parse(what)) {
            case WhyQuery.OfOrder order -> {
                requireOurs(order, why);
                tell(order.orderId(), why, out);
            }
            case WhyQuery.OfTrade trade -> tell(trade, why, out);
            case WhyQuery.OfLatest latest -> {
                final Long orderId = why.latest(latest.kind());
                if (orderId == null) {
                    throw new IllegalArgumentException(
                            "the log has no order that matches '" + String.join(" ", what) + "'");
                }
                tell(orderId, why, out);
            }
            case WhyQuery.OfShard shard -> tell(why.holding(shard.shard()), why, out);
            case WhyQuery.OfEntry entry -> tell(why.moment(LogSource.position(entry.point(), why.history())), out);
        }
    }

    /** The number alone would be found in any cell. */
    private static void requireOurs(WhyQuery.OfOrder order, Why why) throws IOException {
        final Story story = order.name() == null ? null : why.order(order.orderId());
        if (story == null || story.attempts().isEmpty()) {
            return;
        }
        final List<String> names = story.attempts().stream()
                .map(attempt -> attempt.name().replace('X', '-'))
                .toList();
        if (!names.contains("") && !names.contains(order.name())) {
            throw new IllegalArgumentException("order " + order.name() + " does not belong to this cell, whose order "
                    + order.orderId() + " has the client order id " + String.join(", ", names));
        }
    }

    private void tell(long orderId, Why why, LineOutput out) throws IOException {
        final Story story = why.order(orderId);
        if (story == null) {
            throw new IllegalArgumentException("there is no order " + orderId + " up to position "
                    + why.history().end() + ". To explain a log position, use: why at " + orderId);
        }
        if (page != null) {
            final UnaryOperator<String> readable = why.forReading();
            Files.writeString(page, new StoryPage(story, readable).html());
            out.println(readable.apply(story.title()));
            out.println("written to " + page);
        } else if (isJson) {
            out.println(JsonOutput.of(story));
        } else {
            new StoryText(lines(why, out), isLong).write(story);
        }
    }

    private void tell(WhyQuery.OfTrade trade, Why why, LineOutput out) throws IOException {
        final Map<String, Long> orders = why.ordersOfTrade(trade.tradeId());
        final List<String> shards = List.copyOf(orders.keySet());
        final List<String> meant =
                trade.shard() == null ? shards : ShardName.select(trade.shard(), shards, name -> name);
        if (meant.isEmpty()) {
            throw new IllegalArgumentException("there is no trade " + trade.tradeId()
                    + (orders.isEmpty() ? "" : " on that shard, only on " + orders.keySet()));
        } else if (meant.size() > 1) {
            throw new IllegalArgumentException("trade " + trade.tradeId() + " exists on several shards: " + meant
                    + ". Name one, as in: why fill " + meant.getFirst() + " " + trade.tradeId());
        }
        final long orderId = orders.getOrDefault(meant.getFirst(), 0L);
        if (orderId == 0) {
            throw new IllegalArgumentException("trade " + trade.tradeId()
                    + " filled an order that this cell did not place. See: why position " + meant.getFirst());
        }
        tell(orderId, why, out);
    }

    /** With {@code --long}, the log's entries stay exact. */
    private Consumer<String> lines(Why why, LineOutput out) throws IOException {
        final UnaryOperator<String> readable = isLong ? UnaryOperator.identity() : why.forReading();
        return line -> out.println(readable.apply(line));
    }

    private void tell(Holding holding, Why why, LineOutput out) throws IOException {
        if (isJson) {
            out.println(JsonOutput.of(holding));
            return;
        }
        final Consumer<String> lines = lines(why, out);
        lines.accept(holding.position());
        if (holding.left() > 0) {
            out.println("  … " + holding.left() + " earlier changes");
        }
        for (final Holding.Change change : holding.changes()) {
            lines.accept("  " + StoryText.time(change.timeNs()) + "  " + change.cause());
            lines.accept("      > " + change.position());
        }
    }

    private void tell(@Nullable Moment moment, LineOutput out) {
        if (moment == null) {
            throw new IllegalArgumentException("the log has no entry at that position or time");
        }
        if (isJson) {
            out.println(JsonOutput.of(moment));
        } else {
            print(moment, out);
        }
    }

    static void print(Moment moment, LineOutput out) {
        out.println(StoryText.time(moment.timeNs()) + "  position " + moment.position() + "  " + moment.entry());
        moment.because()
                .forEach((strategy, reasons) ->
                        reasons.forEach(because -> out.println("  " + strategy + ": " + because.sentence())));
        moment.said().forEach(line -> out.println("  > " + line));
        moment.orders().forEach(orderId -> out.println("  details: lockstep archive why " + orderId));
    }

    /** In a line, or with JSON whole. */
    private void print(Story story, LineOutput out) {
        if (isJson) {
            out.println(JsonOutput.of(story));
            return;
        }
        out.println(story.title() + ", by " + story.owner());
        story.holes().forEach(hole -> out.println("  MISSING: " + hole));
    }
}
