package io.lockstep.cell;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Playhead;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.backtest.cell.EventSink;
import io.lockstep.backtest.cell.PerExchange;
import io.lockstep.backtest.result.Measurements;
import io.lockstep.backtest.result.Result;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyTrace;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Lets a backtest's measurements observe the replay of a real log, in place of a simulated cell. */
final class MeasuredLog implements io.lockstep.backtest.cell.Cell, Watcher {
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private EventSink sink = (_, _, _) -> {};
    private @Nullable EngineState engine;

    private MeasuredLog() {}

    /** @param from a position at which all shards are defined, and nothing has been traded */
    static Result measure(History history, long from) throws IOException {
        final MeasuredLog log = new MeasuredLog();
        final Playhead playhead = history.at(from, log);
        log.engine = playhead.state();
        final List<StrategyContext> strategies = IntStream.range(
                        0, playhead.state().strategies().end())
                .mapToObj(playhead.state().strategies()::find)
                .filter(Objects::nonNull)
                .map(StrategySlot::context)
                .toList();
        final Measurements measurements =
                new Measurements(log, strategies, PerExchange.all(Map.of("USDT", 1_000_000_000_000L)), _ -> {});
        measurements.beginBenchmark();
        measurements.begin(playhead.timeNs());
        playhead.moveTo(history.end());
        return measurements.finish(playhead.timeNs(), List.of(), List.of(), List.of());
    }

    @Override
    public void onOutput(long sessionId, DirectBuffer buffer, int offset, int length) {
        sink.onEvent(header.wrap(buffer, offset).templateId(), buffer, offset);
    }

    @Override
    public void attach(EventSink events, StrategyTrace why) {
        sink = events;
    }

    @Override
    public EngineState engine() {
        return Objects.requireNonNull(engine);
    }

    @Override
    public List<String> closedGates() {
        return List.of();
    }

    @Override
    public void advance(long nowNs) {
        throw new UnsupportedOperationException("the log sets the time");
    }

    @Override
    public Commands commands() {
        throw new UnsupportedOperationException("a replay takes no commands");
    }

    @Override
    public MarketData market() {
        throw new UnsupportedOperationException("a replay takes no market data");
    }
}
