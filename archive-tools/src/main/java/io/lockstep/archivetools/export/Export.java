package io.lockstep.archivetools.export;

import io.lockstep.archivetools.history.FileEventStream;
import io.lockstep.archivetools.history.History;
import io.lockstep.events.Cursor;
import io.lockstep.events.Decision;
import io.lockstep.events.EpochNanos;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.Fill;
import io.lockstep.events.OrderUpdated;
import io.lockstep.events.PositionUpdated;
import io.lockstep.events.Posting;
import io.lockstep.events.Quote;
import io.lockstep.events.StrategyRef;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.EventStream;
import io.lockstep.events.stream.StreamStart;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Writes one table from a log's events. Memory use does not grow with the log. */
public final class Export implements EventListener {
    private final Table table;
    private final DayFiles files;
    private boolean hasBegun;

    private Export(Table table, DayFiles files) {
        this.table = table;
        this.files = files;
    }

    /**
     * Exports the entries after {@code from} up to {@code to}.
     *
     * @return the number of rows
     */
    public static long write(History history, Table table, long from, long to, Path directory, Format format)
            throws IOException {
        try (DayFiles files = new DayFiles(directory, table, format);
                EventStream stream = new FileEventStream(history, StreamStart.after(Cursor.endOf(from)), to)) {
            stream.run(new Export(table, files));
            files.finish();
            return files.rows();
        }
    }

    @Override
    public Set<EventKind> kinds() {
        return Set.of(table.kind());
    }

    /** A capsule holds only a part of its log, and that part is exported. */
    @Override
    public void onGap(long from, long to) {}

    @Override
    public void onEntryStart(long position, long timeNs) {
        if (!hasBegun) {
            hasBegun = true;
            files.begin(EpochNanos.toInstant(timeNs));
        }
    }

    @Override
    public void onEvent(Event event) {
        switch (event) {
            case OrderUpdated order -> {
                if (order.ended()) {
                    files.write(row(order));
                }
            }
            case Fill fill -> files.write(row(fill));
            case Posting posting -> posting.entries().forEach(entry -> files.write(row(posting, entry)));
            case PositionUpdated position -> files.write(row(position));
            case Quote quote -> files.write(row(quote));
            case Decision decision -> files.write(row(decision));
            default ->
                throw new IllegalArgumentException("internal error: the export has no table for the event " + event);
        }
    }

    private static Table.Row row(OrderUpdated order) {
        return new Table.Order(
                order.time(),
                order.position(),
                order.orderId(),
                order.shard().name(),
                owner(order.strategy()),
                order.side().name(),
                order.quantity(),
                order.price(),
                order.type().name(),
                order.timeInForce().name(),
                order.state().name(),
                order.filled(),
                order.attempt(),
                Objects.toString(order.reason(), ""));
    }

    private static Table.Row row(Fill fill) {
        return new Table.Fill(
                fill.time(),
                fill.position(),
                fill.orderId(),
                fill.attempt(),
                fill.shard().name(),
                fill.side().name(),
                fill.quantity(),
                fill.price(),
                fill.liquidity().name(),
                fill.fee(),
                fill.feeAsset(),
                fill.tradeId(),
                fill.origin().name(),
                fill.venueTime());
    }

    private static Table.Row row(Posting posting, Posting.Entry entry) {
        return new Table.Posting(
                posting.time(),
                posting.position(),
                posting.reason().name(),
                posting.reference(),
                entry.kind().name(),
                entry.owner(),
                entry.asset(),
                entry.amount());
    }

    private static Table.Row row(PositionUpdated held) {
        return new Table.Holding(
                held.time(),
                held.position(),
                held.shard().name(),
                held.quantity(),
                held.cost(),
                held.realisedPnl(),
                held.fees(),
                held.funding(),
                held.shard().instrument().settleAsset());
    }

    private static Table.Row row(Quote quote) {
        return new Table.Quote(
                quote.time(),
                quote.position(),
                quote.instrument().name(),
                quote.bid(),
                quote.bidQuantity(),
                quote.ask(),
                quote.askQuantity());
    }

    private static Table.Row row(Decision decision) {
        return new Table.Decision(
                decision.time(),
                decision.position(),
                owner(decision.strategy()),
                decision.action().name(),
                decision.orderId(),
                decision.shard().name(),
                decision.side().name(),
                decision.quantity(),
                decision.price(),
                Objects.toString(decision.reason(), "CARRIED_OUT"));
    }

    private static String owner(@Nullable StrategyRef strategy) {
        return strategy == null ? "operator" : strategy.name();
    }
}
