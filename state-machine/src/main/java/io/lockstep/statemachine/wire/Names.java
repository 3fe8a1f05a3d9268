package io.lockstep.statemachine.wire;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.DisplayNames;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.WideUnits;
import io.lockstep.codecs.venue.InstrumentSpec;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.LedgerAccount;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.strategy.Calculation;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** What people call the things that have numbers, and their numbers as decimals: looked up in the engine's state. */
public final class Names {
    static final int NONE = 65_535;

    private final EngineState state;

    public Names(EngineState state) {
        this.state = state;
    }

    /** Symbol and venue. */
    public String instrument(int instrumentId) {
        final Book book = state.books().find(instrumentId);
        return book == null ? "instrument-" + instrumentId : name(book.instrument());
    }

    /** Symbol and venue, with the account's number behind. */
    public String shard(int shardId) {
        final Shard shard = state.shards().find(shardId);
        if (shard == null) {
            return shardId == NONE ? "all" : "shard-" + shardId;
        }
        final String side = shard.positionSide() == PositionSide.NET
                ? ""
                : "." + shard.positionSide().name().toLowerCase(Locale.ROOT);
        return name(shard.instrument()) + side + "#" + shard.account().accountId();
    }

    /** The names for people, of all shards. */
    public DisplayNames forDisplay() {
        final List<DisplayNames.Market> markets = new ArrayList<>();
        for (int id = 0; id < state.shards().end(); id++) {
            final Shard shard = state.shards().find(id);
            if (shard != null) {
                final Instrument instrument = shard.instrument();
                markets.add(DisplayNames.Market.of(id, shard(id), instrument.baseAsset(), instrument.quoteAsset()));
            }
        }
        return DisplayNames.of(markets);
    }

    /** As {@link #forDisplay}, with the owners that log entries name by their numbers. */
    public DisplayNames forLogEntries() {
        final Map<Integer, String> owners = new HashMap<>(Map.of(NONE, OwnedPosition.UNASSIGNED));
        for (int id = 0; id < state.strategies().end(); id++) {
            if (state.strategies().find(id) != null) {
                owners.put(id, strategy(id));
            }
        }
        return forDisplay().withOwners(owners);
    }

    public String strategy(int strategyId) {
        final StrategySlot slot = state.strategies().find(strategyId);
        return slot == null ? "strategy-" + strategyId : slot.name();
    }

    String parameter(int strategyId, int index) {
        final StrategySlot slot = state.strategies().find(strategyId);
        return slot == null
                ? "parameter-" + index
                : Unit.plainName(slot.context().parameters().get(index).name());
    }

    String calculation(int strategyId, int index) {
        final StrategySlot slot = state.strategies().find(strategyId);
        final Calculation calculation =
                slot == null ? null : slot.context().calculations().find(index);
        return calculation == null ? "calculation-" + index : calculation.name();
    }

    public String price(int shardId, long ticks) {
        final Shard shard = state.shards().find(shardId);
        return shard == null ? Long.toString(ticks) : price(shard.instrument(), ticks);
    }

    public String quantity(int shardId, long lots) {
        final Shard shard = state.shards().find(shardId);
        return shard == null ? Long.toString(lots) : quantity(shard.instrument(), lots);
    }

    String quantity(int shardId, long lots, long lotFraction) {
        final Shard shard = state.shards().find(shardId);
        return shard == null || lotFraction == 0
                ? quantity(shardId, lots)
                : LotFractions.lots(lots, lotFraction)
                        .movePointRight(shard.instrument().quantityExponent())
                        .toPlainString();
    }

    /** A position's quantity, exactly. */
    public String position(int shardId, long units) {
        final Shard shard = state.shards().find(shardId);
        if (shard == null) {
            return Decimals.text(units, Instrument.UNIT_EXPONENT);
        }
        final long unitsPerLot = shard.instrument().unitsPerLot();
        return units % unitsPerLot == 0
                ? quantity(shardId, units / unitsPerLot)
                : LotFractions.position(shard.instrument(), units).toPlainString();
    }

    /** What an instrument's quantities count: an asset, or contracts of so much of it. */
    public static String quantityUnit(Instrument instrument) {
        return spec(instrument).quantityUnit().label();
    }

    public static InstrumentSpec spec(Instrument instrument) {
        return InstrumentSpec.of(
                instrument.venue(),
                instrument.symbol(),
                instrument.baseAsset(),
                instrument.quoteAsset(),
                instrument.settleAsset(),
                instrument.contractUnits(),
                instrument.fundingIntervalNs());
    }

    /** A quantity for people; see {@code QuantityUnit.shortText}. */
    public String coins(int shardId, long lots) {
        final Shard shard = state.shards().find(shardId);
        return shard == null
                ? Long.toString(lots)
                : spec(shard.instrument()).quantityUnit().shortText(quantity(shardId, lots));
    }

    /** The unit of a strategy parameter, or of a limit, that applies to an instrument. */
    public static Unit unit(String name, Instrument instrument) {
        return Unit.of(
                name, Unit.amount(instrument.quantityExponent(), quantityUnit(instrument)), instrument.settleAsset());
    }

    public String asset(int assetId) {
        return assetId < state.assets().end()
                ? new String(state.assets().name(assetId).getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8)
                : "asset-" + assetId;
    }

    /** The exact balance with eight decimals, also beyond 64 bits. */
    public static String balance(LedgerAccount account) {
        return WideUnits.text(account.wraps(), account.lowUnits());
    }

    /** What a trading state or a limit is about. */
    public String scope(String kind, int id) {
        return switch (kind) {
            case "TOTAL" -> "everything";
            case "ACCOUNT" -> "account " + id;
            case "STRATEGY" -> id == NONE ? "operators' orders" : "strategy " + strategy(id);
            default -> shard(id);
        };
    }

    public String instrumentPrice(int instrumentId, long ticks) {
        final Book book = state.books().find(instrumentId);
        return book == null ? Long.toString(ticks) : price(book.instrument(), ticks);
    }

    public String instrumentQuantity(int instrumentId, long lots) {
        final Book book = state.books().find(instrumentId);
        return book == null ? Long.toString(lots) : quantity(book.instrument(), lots);
    }

    /** With the decimals that the venue's prices have. */
    public static String price(Instrument instrument, long ticks) {
        return Decimals.text(ticks, instrument.priceExponent(), instrument.priceStepTicks());
    }

    /** With the decimals that quantities have at the venue. */
    public static String quantity(Instrument instrument, long lots) {
        return Decimals.text(lots, instrument.quantityExponent(), instrument.quantityStepLots());
    }

    private static String name(Instrument instrument) {
        return VenueRegistry.instrumentName(instrument.venue(), instrument.symbol());
    }
}
