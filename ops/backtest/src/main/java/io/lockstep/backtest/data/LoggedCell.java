package io.lockstep.backtest.data;

import io.lockstep.backtest.cell.PerExchange;
import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.commands.SetLeverage;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.LedgerAccount;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.engine.venue.LeverageRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cell as a log knows it.
 *
 * @param config as its file would have it: instruments, the limits that every shard has, and strategies with all their parameters. Those
 *     run that ran; where none did, all
 * @param strategies makes them
 * @param capitalUnits by exchange and asset, the most that an account was given, in 10^-8
 */
public record LoggedCell(CellConfig config, StrategyFactory strategies, PerExchange<Map<String, Long>> capitalUnits) {
    /** What a shard must have; without them nothing may be traded on it. */
    public static final List<RiskLimit> NEEDED = List.of(RiskLimit.values())
            .subList(RiskLimit.MAX_ORDER_LOTS.ordinal(), RiskLimit.PLACE_WITHIN_NS.ordinal() + 1);

    static LoggedCell of(EngineState state, StrategyFactory strategies) {
        return new LoggedCell(
                new CellConfig(instruments(state), shards(state), strategies(state)), strategies, capital(state));
    }

    private static PerExchange<Map<String, Long>> capital(EngineState state) {
        final Map<String, Set<Integer>> accounts = new TreeMap<>();
        for (final CellConfig.Shard shard : shards(state)) {
            final Instrument instrument = state.shards().get(shard.id()).instrument();
            accounts.computeIfAbsent(VenueRegistry.exchange(instrument.venue()).name(), _ -> new HashSet<>())
                    .add(shard.accountId());
        }
        final Map<String, Map<String, Long>> own = new TreeMap<>();
        accounts.forEach((exchange, ids) -> own.put(exchange, capital(state, ids::contains)));
        own.values().removeIf(Map::isEmpty);
        return new PerExchange<>(capital(state, _ -> true), own);
    }

    private static Map<String, Long> capital(EngineState state, IntPredicate accountIds) {
        final Map<String, Long> units = new TreeMap<>();
        for (int i = 0; i < state.ledger().size(); i++) {
            final LedgerAccount account = state.ledger().get(i);
            if (account.kind() == LedgerKind.CAPITAL
                    && accountIds.test(account.ownerId())
                    && account.balanceUnits() < 0) { // a credit
                units.merge(state.assets().name(account.assetId()), -account.balanceUnits(), Math::max);
            }
        }
        return units;
    }

    private static List<CellConfig.Instrument> instruments(EngineState state) {
        final List<CellConfig.Instrument> instruments = new ArrayList<>();
        for (int id = 0; id < state.books().end(); id++) {
            final Book book = state.books().find(id);
            if (book != null) {
                final Instrument each = book.instrument();
                instruments.add(
                        new CellConfig.Instrument(id, Venue.valueOf(each.venue().name()), each.symbol()));
            }
        }
        return instruments;
    }

    private static List<CellConfig.Shard> shards(EngineState state) {
        final List<CellConfig.Shard> shards = new ArrayList<>();
        for (int id = 0; id < state.shards().end(); id++) {
            final Shard shard = state.shards().find(id);
            if (shard != null && isTradable(shard)) {
                shards.add(new CellConfig.Shard(
                        id,
                        shard.account().accountId(),
                        shard.instrument().instrumentId(),
                        limits(shard),
                        PositionSide.NET,
                        leverage(shard)));
            }
        }
        return shards;
    }

    /** The margin settings that the cell has set at the venue; null if it has set none. */
    public static @Nullable SetLeverage leverage(Shard shard) {
        final LeverageRequest request = shard.leverageRequest();
        return request.exists() && request.isMetBy(shard)
                ? new SetLeverage(
                        String.valueOf(shard.shardId()), request.mode(), String.valueOf(request.leverage()), false)
                : null;
    }

    /** Whether a backtest can simulate the shard: it has its mandatory limits, and is not in hedge mode. */
    public static boolean isTradable(Shard shard) {
        return shard.positionSide() == PositionSide.NET
                && NEEDED.stream().allMatch(limit -> shard.limit(limit) != RiskLimit.NONE);
    }

    private static CellConfig.Limits limits(Shard shard) {
        final int quantityExponent = shard.instrument().quantityExponent();
        return new CellConfig.Limits(
                Decimals.plain(shard.limit(RiskLimit.MAX_ORDER_LOTS), quantityExponent),
                Decimals.plain(shard.limit(RiskLimit.MAX_ORDER_NOTIONAL_UNITS), Instrument.UNIT_EXPONENT),
                shard.limit(RiskLimit.PRICE_COLLAR_PPM),
                Decimals.plain(shard.limit(RiskLimit.MAX_POSITION_LOTS), quantityExponent),
                shard.limit(RiskLimit.ORDERS_PER_WINDOW),
                shard.limit(RiskLimit.WINDOW_NS),
                shard.limit(RiskLimit.STALE_AFTER_NS),
                shard.limit(RiskLimit.PLACE_WITHIN_NS));
    }

    private static List<CellConfig.Strategy> strategies(EngineState state) {
        final List<StrategySlot> slots = new ArrayList<>();
        for (int id = 0; id < state.strategies().end(); id++) {
            final StrategySlot slot = state.strategies().find(id);
            if (slot != null && isTradable(slot)) {
                slots.add(slot);
            }
        }
        final boolean isAnyRunning = slots.stream().anyMatch(slot -> slot.state() != StrategyState.STOPPED);
        return slots.stream()
                .map(slot -> strategy(slot, !isAnyRunning || slot.state() != StrategyState.STOPPED))
                .toList();
    }

    private static boolean isTradable(StrategySlot slot) {
        return shardsOf(slot).allMatch(LoggedCell::isTradable);
    }

    private static Stream<Shard> shardsOf(StrategySlot slot) {
        return IntStream.range(0, slot.shards().end()).mapToObj(slot.shards()::get);
    }

    private static CellConfig.Strategy strategy(StrategySlot slot, boolean start) {
        final Shard shard = slot.context().shard();

        final Map<String, String> parameters = new TreeMap<>();
        for (int i = 0; i < slot.context().parameters().end(); i++) {
            final Parameter parameter = slot.context().parameters().get(i);
            parameters.put(parameter.name(), value(parameter, shard.instrument()));
        }
        return new CellConfig.Strategy(
                slot.strategyId(),
                slot.name(),
                slot.kind(),
                shardsOf(slot).map(Shard::shardId).toList(),
                start,
                parameters);
    }

    /** As a cell's file has it. */
    private static String value(Parameter parameter, Instrument instrument) {
        if (parameter.name().endsWith("Lots")) {
            return Decimals.plain(parameter.get(), instrument.quantityExponent());
        }
        return parameter.name().endsWith("Units") || parameter.name().endsWith(Unit.DECIMAL_SUFFIX)
                ? Decimals.plain(parameter.get(), Instrument.UNIT_EXPONENT)
                : Long.toString(parameter.get());
    }
}
