package io.lockstep.clusternode.monitoring;

import static io.lockstep.clusternode.monitoring.TradingGauge.ACCOUNT_ENVIRONMENT;
import static io.lockstep.clusternode.monitoring.TradingGauge.ACCOUNT_LEASED;
import static io.lockstep.clusternode.monitoring.TradingGauge.LIMIT;
import static io.lockstep.clusternode.monitoring.TradingGauge.LIMIT_USED;
import static io.lockstep.clusternode.monitoring.TradingGauge.LOG_TIME_SECONDS;
import static io.lockstep.clusternode.monitoring.TradingGauge.MARKET_DATA_AGE_SECONDS;
import static io.lockstep.clusternode.monitoring.TradingGauge.MARKET_DATA_ORIGIN;
import static io.lockstep.clusternode.monitoring.TradingGauge.MARKET_DATA_STATE;
import static io.lockstep.clusternode.monitoring.TradingGauge.ORDERS_IN_DOUBT;
import static io.lockstep.clusternode.monitoring.TradingGauge.PENDING_APPROVALS;
import static io.lockstep.clusternode.monitoring.TradingGauge.PNL;
import static io.lockstep.clusternode.monitoring.TradingGauge.POSITION;
import static io.lockstep.clusternode.monitoring.TradingGauge.SHARD_PNL;
import static io.lockstep.clusternode.monitoring.TradingGauge.STRATEGY_STATE;
import static io.lockstep.clusternode.monitoring.TradingGauge.TRADING_RESTRICTION;
import static io.lockstep.clusternode.monitoring.TradingGauge.TRADING_STATE;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.ledger.Position;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.protection.Backstop;
import io.lockstep.statemachine.engine.protection.BackstopState;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.risk.LimitUse;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.headline.Obstacles;
import io.lockstep.statemachine.headline.ShardWarning;
import io.lockstep.statemachine.headline.StatusReader;
import io.lockstep.statemachine.headline.TradingStatus;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.OwnedPositions;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.GaugeMetricFamily;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** A copy of the engine's state as {@link TradingGauge}s. Taken on the engine's thread, between two inputs. */
final class EngineSample {
    static final String UNKNOWN_CAUSE = "UNKNOWN";

    private static final double NS_PER_SECOND = 1e9;
    private static final int NS_EXPONENT = -9;
    private static final int PPM_EXPONENT = -6;

    private final EngineState state;
    private final Names names;
    private final LimitUse use;
    private final StatusReader status;
    private final ShardWarning.Finder warnings;
    private final Map<TradingGauge, GaugeMetricFamily> families = new EnumMap<>(TradingGauge.class);
    private final Set<List<Object>> series = new HashSet<>();

    private EngineSample(EngineState state) {
        this.state = state;
        names = new Names(state);
        use = new LimitUse(state);
        status = new StatusReader(state);
        warnings = new ShardWarning.Finder(state);
        List.of(
                        TradingGauge.SHARD_WARNING,
                        TradingGauge.OWNED_POSITION,
                        TradingGauge.STOP_PRICE,
                        TradingGauge.BACKSTOP_QUANTITY,
                        TradingGauge.BACKSTOP_PRICE,
                        TradingGauge.POSITION_UNPROTECTED)
                .forEach(gauge -> families.put(gauge, gauge.newFamily()));
        HedgeSample.GAUGES.forEach(gauge -> families.put(gauge, gauge.newFamily()));
    }

    /** The result refers to no part of the state, so any thread may read it. */
    static List<MetricFamilySamples> of(EngineState state) {
        final EngineSample sample = new EngineSample(state);
        forEach(state.scopes().all(), sample::scope);
        forEach(state.shards(), sample::shard);
        forEach(state.accounts(), sample::account);
        forEach(state.strategies().end(), state.strategies()::find, sample::strategy);
        sample.status.books().forEach(sample::book);
        final Protection protection = new Protection(state);
        List.of(protection.positions()).forEach(sample::position);
        List.of(protection.monitored()).forEach(sample::unprotected);
        Obstacles.of(state)
                .forEach(each -> sample.add(
                        TradingGauge.STRATEGY_SHARDS,
                        each.count(),
                        each.strategy(),
                        Integer.toString(each.accountId()),
                        each.obstacle().name(),
                        each.subject()));
        new HedgeSample(state, sample::add).take();
        sample.add(PENDING_APPROVALS, state.changes().pending().end());
        sample.add(TradingGauge.CLOCK_AHEAD_SECONDS, state.clock().aheadNs() / NS_PER_SECOND);
        sample.add(LOG_TIME_SECONDS, state.clock().nowNs() / NS_PER_SECOND);
        return List.copyOf(sample.families.values());
    }

    static String cause(RiskScope scope) {
        return Objects.toString(scope.cause(), UNKNOWN_CAUSE);
    }

    private void scope(RiskScope scope) {
        final String name = names.scope(scope.kind().name(), scope.id());
        final Optional<TradingStatus.Restriction> restriction = status.restriction(scope);
        addStates(
                TRADING_STATE,
                name,
                restriction.map(TradingStatus.Restriction::state).orElse(TradingState.ACTIVE));
        restriction.ifPresent(
                each -> add(TRADING_RESTRICTION, 1, name, each.state().name(), each.cause()));
        final boolean isOperators = scope.kind() == Scope.STRATEGY && scope.id() == SyntheticOrder.NO_STRATEGY;
        if (!isOperators) { // that scope covers all shards, so its PnL would repeat the total
            addKnown(PNL, use.profitUnits(scope), Instrument.UNIT_EXPONENT, name);
        }
        for (RiskLimit limit : RiskLimit.values()) {
            if (scope.limits().has(limit)) {
                final int exponent = exponent(scope, limit);
                addKnown(LIMIT, scope.limits().of(limit), exponent, name, limit.name());
                addKnown(LIMIT_USED, use.of(scope, limit), exponent, name, limit.name());
            }
        }
    }

    /** Prometheus uses base units: seconds, ratios and whole assets. */
    private int exponent(RiskScope scope, RiskLimit limit) {
        return switch (limit.name().substring(limit.name().lastIndexOf('_') + 1)) {
            case "LOTS" -> state.shards().get(scope.id()).instrument().quantityExponent();
            case "UNITS" -> Instrument.UNIT_EXPONENT;
            case "NS" -> NS_EXPONENT;
            case "PPM" -> PPM_EXPONENT;
            default -> 0;
        };
    }

    private void shard(Shard shard) {
        final String name = names.shard(shard.shardId());
        final Instrument instrument = shard.instrument();
        final Position position = shard.position();
        final double lots = (double) position.units() / instrument.unitsPerLot();
        add(POSITION, scaled(lots, instrument.quantityExponent()), name, Names.quantityUnit(instrument));
        add(ORDERS_IN_DOUBT, shard.inDoubt(), name);
        warnings.of(shard).forEach(each -> add(TradingGauge.SHARD_WARNING, 1, name, each.name()));

        final long ticks = state.valuation().lastTicks(shard.book());
        final boolean isPriceMissing = ticks == 0 && position.units() != 0;
        final String asset = names.asset(instrument.settleAssetId());
        addPnl(name, asset, "realised", position.realisedUnits());
        addPnl(
                name,
                asset,
                "unrealised",
                isPriceMissing
                        ? Money.OVERFLOW
                        : position.units() == 0 ? 0 : position.unrealisedUnits(instrument, ticks));
        addPnl(name, asset, "funding", position.fundingUnits());
        for (int assetId = 0; assetId < state.assets().end(); assetId++) {
            final long fees = state.ledger().balanceUnits(LedgerKind.FEES, shard.shardId(), assetId);
            if (fees != 0 || assetId == instrument.settleAssetId()) {
                addPnl(name, names.asset(assetId), "fees", -fees);
            }
        }
    }

    private void position(OwnedPosition position) {
        final Instrument instrument = state.shards().get(position.shardId()).instrument();
        final String shard = names.shard(position.shardId());
        final String owner = OwnedPositions.owner(names, position);
        addKnown(
                TradingGauge.OWNED_POSITION,
                position.lots(),
                instrument.quantityExponent(),
                shard,
                owner,
                position.state().name());
        if (position.stopTicks() != 0) {
            addKnown(TradingGauge.STOP_PRICE, position.stopTicks(), instrument.priceExponent(), shard, owner);
        }
        final Backstop backstop = position.backstop();
        if (backstop.state() != BackstopState.NONE) {
            addKnown(
                    TradingGauge.BACKSTOP_QUANTITY,
                    backstop.lots(),
                    instrument.quantityExponent(),
                    shard,
                    owner,
                    backstop.state().name());
        }
        if (backstop.ticks() != 0) {
            addKnown(TradingGauge.BACKSTOP_PRICE, backstop.ticks(), instrument.priceExponent(), shard, owner);
        }
    }

    private void unprotected(OwnedPosition position) {
        final String shard = names.shard(position.shardId());
        final String owner = OwnedPositions.owner(names, position);
        if (position.backstop().state() == BackstopState.FAILING) {
            add(TradingGauge.POSITION_UNPROTECTED, 1, shard, owner, "BACKSTOP_FAILING");
        }
        if (position.state().isUnprotected()) {
            add(
                    TradingGauge.POSITION_UNPROTECTED,
                    1,
                    shard,
                    owner,
                    position.state().name());
        }
    }

    private void addPnl(String shard, String asset, String component, long units) {
        addKnown(SHARD_PNL, units, Instrument.UNIT_EXPONENT, shard, asset, component);
    }

    private void account(Account account) {
        add(ACCOUNT_LEASED, account.isLeased() ? 1 : 0, Integer.toString(account.accountId()));
        addStates(ACCOUNT_ENVIRONMENT, Integer.toString(account.accountId()), account.environment());
    }

    private void strategy(StrategySlot strategy) {
        addStates(STRATEGY_STATE, strategy.name(), strategy.state());
    }

    private void book(Book book) {
        final String name = names.instrument(book.instrument().instrumentId());
        addStates(MARKET_DATA_STATE, name, book.feedState());
        addStates(MARKET_DATA_ORIGIN, name, book.origin());
        if (book.updatedNs() != 0) {
            add(MARKET_DATA_AGE_SECONDS, (state.clock().nowNs() - book.updatedNs()) / NS_PER_SECOND, name);
        }
    }

    private <S extends Enum<S>> void addStates(TradingGauge gauge, String name, S current) {
        for (S each : current.getDeclaringClass().getEnumConstants()) {
            add(gauge, each == current ? 1 : 0, name, each.name());
        }
    }

    /** An unknown value has no sample: 0 would look like a measurement. */
    private void addKnown(TradingGauge gauge, long value, int exponent, String... labels) {
        if (value != Money.OVERFLOW) {
            add(gauge, scaled((double) value, exponent), labels);
        }
    }

    private static double scaled(double value, int exponent) {
        return value / Math.pow(10, -exponent);
    }

    /** The engine permits equal names, but Prometheus does not permit equal series: a repeated name gets a number. */
    private void add(TradingGauge gauge, double value, String... labels) {
        final List<String> unique = new ArrayList<>(List.of(labels));
        for (int copy = 2; !series.add(List.of(gauge, List.copyOf(unique))); copy++) {
            unique.set(0, labels[0] + " (" + copy + ")");
        }
        families.computeIfAbsent(gauge, TradingGauge::newFamily).addMetric(unique, value);
    }

    private static <T> void forEach(Slots<T> slots, Consumer<T> action) {
        forEach(slots.end(), slots::find, action);
    }

    private static <T> void forEach(int end, IntFunction<@Nullable T> find, Consumer<T> action) {
        for (int id = 0; id < end; id++) {
            final T found = find.apply(id);
            if (found != null) {
                action.accept(found);
            }
        }
    }
}
