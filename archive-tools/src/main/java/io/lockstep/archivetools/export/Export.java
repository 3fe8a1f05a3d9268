package io.lockstep.archivetools.export;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Playhead;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.engine.strategy.StrategyTrace;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Replays a log and writes one of its tables; memory does not grow with the log. */
public final class Export implements Watcher, StrategyTrace {
    private final Table table;
    private final long from;
    private final DayFiles files;
    private @Nullable Playhead playhead;
    private @Nullable OutputRows outputs;
    private @Nullable QuoteRows quotes;
    private boolean isBegun;

    private Export(Table table, long from, DayFiles files) {
        this.table = table;
        this.from = from;
        this.files = files;
    }

    /**
     * Writes it.
     *
     * @param from behind this position of the log
     * @param to up to this one
     * @return the number of rows
     */
    public static long write(History history, Table table, long from, long to, Path directory, Format format)
            throws IOException {
        try (DayFiles files = new DayFiles(directory, table, format)) {
            history.before(from, new Export(table, from, files)).moveTo(to);
            files.finish();
            return files.rows();
        }
    }

    @Override
    public void onBegin(Playhead at) {
        playhead = at;
        outputs = new OutputRows(table, at, files::write);
        quotes = new QuoteRows(at, files::write);
        if (table == Table.DECISIONS) {
            at.host().attach(this);
        }
    }

    @Override
    public void onEntry(Playhead at) {
        if (!isBegun && at.position() > from) {
            isBegun = true;
            files.begin(Instant.ofEpochSecond(0, at.timeNs()));
        }
    }

    @Override
    public void onOutput(long sessionId, DirectBuffer buffer, int offset, int length) {
        if (outputs != null && playhead != null && playhead.position() > from) {
            outputs.onOutput(buffer, offset);
        }
    }

    @Override
    public void onApplied(Playhead at) {
        if (table == Table.MARKET && quotes != null && at.position() > from) {
            quotes.onApplied();
        }
    }

    @Override
    public void onDecided(Proposal proposal, RejectReason reason) {
        final Playhead at = playhead;
        if (at == null || at.position() <= from || proposal.kind() == Proposal.Kind.EXIT) {
            return;
        }
        final int shardId = proposal.shard().shardId();
        files.write(new Table.Decision(
                Instant.ofEpochSecond(0, at.timeNs()),
                at.position(),
                proposal.strategyId() == SyntheticOrder.NO_STRATEGY
                        ? "operator"
                        : at.names().strategy(proposal.strategyId()),
                proposal.kind().name(),
                proposal.orderId(),
                at.names().shard(shardId),
                proposal.side().name(),
                Table.number(at.names().quantity(shardId, proposal.quantityLots())),
                proposal.priceTicks() == 0 ? null : Table.number(at.names().price(shardId, proposal.priceTicks())),
                reason == RejectReason.NONE ? "CARRIED_OUT" : reason.name()));
    }

    @Override
    public void onMarket(int strategyId, int shardId, StrategyState state, RejectReason closed) {
        // no decision yet
    }

    @Override
    public void onReason(int strategyId, String name, long value, long threshold) {
        // archive why tells
    }

    @Override
    public void onThrown(int strategyId, RuntimeException thrown) {
        // no decision
    }
}
