package io.lockstep.backtest.fork;

import io.lockstep.backtest.cell.AccountTerms;
import io.lockstep.backtest.cell.EventTap;
import io.lockstep.backtest.cell.Faults;
import io.lockstep.backtest.cell.PaperCell;
import io.lockstep.backtest.cell.PerExchange;
import io.lockstep.backtest.data.LoggedCell;
import io.lockstep.backtest.data.LoggedFeed;
import io.lockstep.backtest.run.PlainCell;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.HistorySource;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.portfolio.PortfolioCopy;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.strategy.Memory;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A paper cell with one strategy, which starts with the balances, positions, exits, bars and state of a live strategy. It is driven
 * by the entries of the live cell's log, of which it takes only the time and the market data.
 */
public final class ForkedCell {
    /** A running cell writes ten entries a second. */
    static final long OUTAGE_NS = TimeUnit.SECONDS.toNanos(3);

    /**
     * The code to simulate.
     *
     * @param parameters replace the live values; in user units
     */
    public record Version(
            String kind, List<Integer> shardIds, StrategyFactory strategies, Map<String, String> parameters) {}

    private final List<Integer> instrumentIds;
    private final CellConfig config;
    private final PaperCell cell;
    private final LiveStrategy simulated;
    private final boolean resumes;
    private LoggedFeed feed;
    private long nowNs;

    /** Reads the live state only during the call. Its risk limits are wide, as in a backtest. */
    public ForkedCell(LiveStrategy live, Version version, PerExchange<Fees> fees, PerExchange<Latency.Bounds> bounds)
            throws IOException {
        final List<Shard> shards =
                version.shardIds.stream().map(live.state().shards()::get).toList();
        shards.forEach(shard -> requireSimulated(live, shard));
        final List<Instrument> instruments =
                shards.stream().map(Shard::instrument).distinct().toList();
        instrumentIds = instruments.stream().map(Instrument::instrumentId).toList();
        final List<FeedInstrument> rules = instruments.stream()
                .map(each -> LoggedFeed.rules(each, instruments.indexOf(each)))
                .toList();
        config = new CellConfig(
                List.of(),
                shards.stream()
                        .map(shard -> shard(shard, rules.get(instruments.indexOf(shard.instrument()))))
                        .toList(),
                List.of(new CellConfig.Strategy(
                        0, live.slot().name(), version.kind, version.shardIds, false, Map.of())));
        nowNs = live.state().clock().nowNs();
        final OpeningPositions opening = new OpeningPositions(live, shards, fees);
        final PaperCell.Settings settings = new PaperCell.Settings(
                rules,
                config,
                fees,
                bounds.map(each -> new Latency(each, 1)),
                PerExchange.all(Map.of()),
                PerExchange.all(AccountTerms.DEFAULT),
                List.of());
        cell = new PaperCell(nowNs, settings, version.strategies, opening);
        simulated = LiveStrategy.require(cell.engine(), live.slot().name());
        cell.suspendLatency(true);
        opening.trade(cell, live.slot().name());
        cell.suspendLatency(false);
        feed = new LoggedFeed(live.state(), instrumentIds, 0, cell.market());
        shards.forEach(this::copyMarket);
        live.parameters().values().stream()
                .filter(each -> each.get() != each.standard())
                .forEach(each -> set(each.name(), each.get()));
        for (final Map.Entry<String, String> parameter : version.parameters.entrySet()) {
            cell.commands().set(live.slot().name(), parameter.getKey(), parameter.getValue());
        }
        copyState(live);
        resumes = live.canResume() && !live.isBot();
    }

    private static void requireSimulated(LiveStrategy live, Shard shard) {
        final String name = new Names(live.state()).shard(shard.shardId());
        if (!LoggedCell.isTradable(shard) || shard.instrument().kind().isInverse()) {
            throw new IllegalArgumentException(
                    name + " cannot be simulated: it is in hedge mode, is an inverse contract, or has no risk limits");
        } else if (!shard.instrument().settleAsset().equals(live.asset())) {
            throw new IllegalArgumentException(
                    "all instruments must settle in " + live.asset() + " to be compared, but " + name + " does not");
        }
    }

    private static CellConfig.Shard shard(Shard live, FeedInstrument rules) {
        return new CellConfig.Shard(
                live.shardId(),
                live.account().accountId(),
                rules.instrumentId(),
                PlainCell.limits(rules, live.limit(RiskLimit.STALE_AFTER_NS) / 3 + 1),
                PositionSide.NET,
                LoggedCell.leverage(live));
    }

    private void copyMarket(Shard live) {
        final Book book = cell.engine().shards().get(live.shardId()).book();
        book.restore(
                book.feedState(),
                book.sourceId(),
                live.book().updatedNs(),
                live.book().lastTradeTicks(),
                book.depthSequence());
    }

    private void copyState(LiveStrategy live) {
        final SyntheticOrders orders = cell.engine().orders();
        // The copied state may hold the ids of live orders.
        orders.restoreNextOrderId(
                Math.max(orders.nextOrderId(), live.state().orders().nextOrderId()));
        final StrategyPortfolio from = live.slot().portfolio();
        final StrategyPortfolio to = simulated.slot().portfolio();
        if (from != null && to != null) {
            PortfolioCopy.copy(from, to);
        } else if (from != null || to != null) {
            throw new IllegalArgumentException(
                    "a portfolio strategy and a tick strategy cannot replace each other: use the API of the live version");
        } else if (live.slot().kind().equals(simulated.slot().kind())) {
            final Memory memory = live.slot().context().memory();
            IntStream.range(0, memory.size())
                    .forEach(i -> simulated.slot().context().memory().restore(i, memory.get(i)));
        }
        PortfolioCopy.copyHedges(
                live.slot().strategyId(),
                live.slot().shards(),
                simulated.slot().context().host(),
                cell.engine().shards());
    }

    /** Supplies the bars that the live version lacks, and applies the shards' live limits. To be called before the start. */
    public void prepareAsDeployment(EngineState live, HistorySource history) throws IOException {
        cell.warmUp(config, history);
        for (final Shard shard : simulated.shards()) {
            LoggedCell.NEEDED.forEach(limit ->
                    shard.scope().set(limit, live.shards().get(shard.shardId()).limit(limit)));
        }
    }

    /** Starts the strategy, whose events go to the listener. */
    public void start(long timeNs, EventListener listener) throws IOException {
        cell.publishTo(new EventTap(listener, StreamStart.BEGINNING));
        if (resumes) {
            simulated.slot().setState(StrategyState.RUNNING);
        } else {
            advance(timeNs);
            cell.commands().tell(simulated.slot().name(), StrategyAction.START);
        }
    }

    /** Sets a parameter, if this version has it and permits the value. */
    public void set(String name, long value) {
        final Parameter parameter = simulated.parameters().get(name);
        if (parameter != null && value >= parameter.min() && value <= parameter.max()) {
            parameter.restore(value);
        }
    }

    /** Continues with the books of another replica, after entries were lost or skipped. */
    public void resynchronise(EngineState live) {
        final long sinceNs = nowNs;
        advance(live.clock().nowNs());
        feed = new LoggedFeed(live, instrumentIds, sinceNs, cell.market());
    }

    /** To be called with the time of each entry, before its content. */
    public void advance(long timeNs) {
        if (timeNs - nowNs > OUTAGE_NS) {
            cell.jump(timeNs);
        } else {
            cell.advance(Math.max(nowNs, timeNs));
        }
        nowNs = Math.max(nowNs, timeNs);
    }

    public void onMessage(long sessionId, DirectBuffer buffer, int offset, int length) {
        feed.onMessage(nowNs, sessionId, buffer, offset, length);
    }

    public void onSessionClosed(long sessionId) {
        feed.onSessionClosed(nowNs, sessionId);
    }

    public long nowNs() {
        return nowNs;
    }

    public StrategySlot strategy() {
        return simulated.slot();
    }

    /** The reason why the simulation no longer trades; null while it does. */
    public @Nullable String failure() {
        final RuntimeException fault = strategy().lastFault();
        if (fault != null) {
            return "the strategy threw " + Faults.text(fault);
        }
        return cell.liquidations() > 0
                ? "a simulated position was liquidated"
                : cell.closedGates().stream().findFirst().orElse(null);
    }
}
