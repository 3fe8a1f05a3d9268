package io.lockstep.edge.view;

import io.lockstep.codecs.ReasonText;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.model.StrategyDetails;
import io.lockstep.edge.store.HistoryStore;
import io.lockstep.edge.store.Table;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.bot.BotFault;
import io.lockstep.statemachine.engine.bot.BotStrategy;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.hosting.Relation;
import io.lockstep.statemachine.hosting.SignalTrace;
import io.lockstep.statemachine.wire.Names;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Each strategy's latest lines in the cell's log, and the parameters that bots report. Queries must run between two log entries. */
public final class StrategyLogs implements SignalTrace {
    private static final String TABLE = "strategy-logs";
    private static final int MAX_LINES = 200;
    private static final int MAX_LENGTH = 400;
    private static final int MAX_PARAMETERS = 1_000;

    private record Line(long timeNs, int shardId, String text) {}

    /** @param epoch of the bot's lease in which the parameters were reported */
    private record Row(ArrayDeque<Line> lines, long epoch, Map<String, String> parameters) {}

    private final EngineState state;
    private final Map<Integer, Row> rows = new HashMap<>();
    private final Set<Integer> unsaved = new HashSet<>();

    StrategyLogs(EngineState state) {
        this.state = state;
    }

    private Row row(int strategyId) {
        return rows.computeIfAbsent(strategyId, _ -> new Row(new ArrayDeque<>(), 0, new LinkedHashMap<>()));
    }

    public StrategyDetails of(int strategyId) {
        final StrategySlot slot = Objects.requireNonNull(state.strategies().find(strategyId));
        final BotStrategy bot = BotStrategy.of(slot);
        final RuntimeException fault = slot.lastFault();
        final Row row = row(strategyId);
        final Names names = new Names(state);
        return new StrategyDetails(
                bot == null || areOutdated(row, bot)
                        ? List.of()
                        : row.parameters.entrySet().stream()
                                .map(each -> new StrategyDetails.Item(each.getKey(), each.getValue()))
                                .toList(),
                bot == null
                        ? List.of()
                        : BotState.of(PackedText.of(bot.checkpoint().bytes(), bot.checkpoint()::word)),
                fault == null || slot.state() != StrategyState.FAULTED ? null : describe(fault) + slot.faultLocation(),
                row.lines.stream()
                        .map(line -> new StrategyDetails.Line(
                                Json.time(line.timeNs),
                                (state.shards().find(line.shardId) == null ? "" : names.shard(line.shardId) + ": ")
                                        + ReasonText.oneLine(line.text)))
                        .toList());
    }

    /** The previous process's parameters stay until its successor has responded. */
    private static boolean areOutdated(Row row, BotStrategy bot) {
        return bot.lease().epoch() != row.epoch && bot.lease().sequence() > 0;
    }

    /** Calls no method of an exception class from a jar, because that code could change the strategy's state. */
    private static String describe(RuntimeException thrown) {
        if (thrown instanceof BotFault) {
            return String.valueOf(thrown.getMessage());
        }
        return thrown.getClass().getClassLoader() == null
                ? thrown.toString()
                : thrown.getClass().getName();
    }

    /** A repetition of the last line replaces it. */
    @Override
    public void onLog(int strategyId, int shardId, String message) {
        final ArrayDeque<Line> lines = row(strategyId).lines;
        final String text = message.substring(0, Math.min(MAX_LENGTH, message.length()));
        if (!lines.isEmpty()
                && lines.getLast().shardId == shardId
                && lines.getLast().text.equals(text)) {
            lines.removeLast();
        } else if (lines.size() >= MAX_LINES) {
            lines.removeFirst();
        }
        lines.add(new Line(state.clock().nowNs(), shardId, text));
        unsaved.add(strategyId);
    }

    @Override
    public void onBotParameter(int strategyId, long epoch, String assignment) {
        if (row(strategyId).epoch != epoch) {
            rows.put(strategyId, new Row(row(strategyId).lines, epoch, new LinkedHashMap<>()));
        }
        final String[] parts = assignment.split("=", 2);
        if (parts.length == 2 && row(strategyId).parameters.size() < MAX_PARAMETERS) {
            row(strategyId).parameters.put(parts[0], parts[1]);
        }
        unsaved.add(strategyId);
    }

    @Override
    public void onDecided(Proposal proposal, RejectReason reason) {
        if (reason != RejectReason.NONE && proposal.kind() == Proposal.Kind.SUBMIT) {
            onLog(proposal.strategyId(), proposal.shard().shardId(), "order rejected: " + reason.meaning());
        }
    }

    @Override
    public void onThrown(int strategyId, RuntimeException thrown) {
        onLog(strategyId, Shard.NONE, describe(thrown));
    }

    @Override
    public void onSignal(int strategyId, int shardId, String name, double value, Relation relation, double threshold) {}

    @Override
    public void onReason(int strategyId, String name, long value, long threshold) {}

    @Override
    public void onMarket(int strategyId, int shardId, StrategyState strategyState, RejectReason closed) {}

    void save(HistoryStore store) {
        final Table<Row> table = store.table(TABLE, Row.class);
        unsaved.forEach(id -> table.put(id, row(id)));
        unsaved.clear();
    }

    void restore(HistoryStore store) {
        final Table<Row> table = store.table(TABLE, Row.class);
        table.keys().forEach(id -> rows.put(id.intValue(), table.get(id)));
    }
}
