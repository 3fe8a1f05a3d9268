package io.lockstep.edge.view;

import io.lockstep.edge.model.ClosedTrade;
import io.lockstep.edge.model.Decimal;
import io.lockstep.edge.model.ExitReason;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.model.TradeExit;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.wire.Names;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Accumulates one trade at average cost. It holds integers, because the edge retains many closed trades and displays few. */
public final class TradeRecord {
    private static final int MAX_EXITS = 8;

    /** A change of a position. Its time and order are 0 if they are unknown. */
    record Execution(long timeNs, long orderId, long ticks, ExitReason reason) {
        @Nullable
        Instant time() {
            return timeNs == 0 ? null : Json.time(timeNs);
        }

        @Nullable
        Long order() {
            return orderId == 0 ? null : orderId;
        }
    }

    /** A trade in the history store. */
    record Row(
            String shard,
            int instrumentId,
            String strategy,
            Execution entry,
            List<Execution> exits,
            List<Long> sums,
            @Nullable String tag,
            @Nullable HedgeRow hedge) {}

    record HedgeRow(long id, long earlierLegsUnits, boolean hasLaterLeg) {}

    private final String shard;
    private final Instrument instrument;
    private final String strategy;
    private final Execution entry;
    private final @Nullable String tag;
    private final List<Execution> exits = new ArrayList<>(1);
    private long units;
    private long costUnits;
    private long enteredUnits;
    private long entryValueUnits;
    private long exitValueUnits;
    private long chargesUnits;
    /** Shared by the legs of one hedged trade; 0 for any other trade. */
    private long hedgeId;
    /** The PnL of the legs that have closed before this one. */
    private long earlierLegsUnits;

    private boolean hasLaterLeg;

    TradeRecord(String shard, Instrument instrument, String strategy, Execution entry, @Nullable String tag) {
        this.shard = shard;
        this.instrument = instrument;
        this.strategy = strategy;
        this.entry = entry;
        this.tag = tag;
    }

    TradeRecord(Row row, Instrument instrument) {
        this(row.shard, instrument, row.strategy, row.entry, row.tag);
        exits.addAll(row.exits);
        units = row.sums.get(0);
        costUnits = row.sums.get(1);
        enteredUnits = row.sums.get(2);
        entryValueUnits = row.sums.get(3);
        exitValueUnits = row.sums.get(4);
        chargesUnits = row.sums.get(5);
        if (row.hedge != null) {
            hedgeId = row.hedge.id;
            earlierLegsUnits = row.hedge.earlierLegsUnits;
            hasLaterLeg = row.hedge.hasLaterLeg;
        }
    }

    Row row() {
        return new Row(
                shard,
                instrument.instrumentId(),
                strategy,
                entry,
                exits,
                List.of(units, costUnits, enteredUnits, entryValueUnits, exitValueUnits, chargesUnits),
                tag,
                hedgeId == 0 ? null : new HedgeRow(hedgeId, earlierLegsUnits, hasLaterLeg));
    }

    /**
     * Makes it a leg of a hedged trade.
     *
     * @param other the owner's open trade on the other leg. During a reversal, that still belongs to the previous trade
     * @param newId for a trade of which this is the first leg
     */
    void joinHedge(@Nullable TradeRecord other, long newId) {
        if (hedgeId == 0) {
            final boolean offsets = other != null && Long.signum(other.units) != Long.signum(units);
            hedgeId = other != null && offsets && other.hedgeId != 0 ? other.hedgeId : newId;
            if (other != null && offsets) {
                other.hedgeId = hedgeId;
            }
        }
    }

    boolean isLegOfSameTrade(TradeRecord other) {
        return hedgeId != 0 && other.hedgeId == hedgeId && other.asset().equals(asset());
    }

    /** This leg has closed, so the other one completes the trade. */
    void passResultTo(TradeRecord other) {
        other.earlierLegsUnits += wholePnlUnits();
        hasLaterLeg = true;
    }

    boolean hasLaterLeg() {
        return hasLaterLeg;
    }

    long wholePnlUnits() {
        return pnlUnits() + earlierLegsUnits;
    }

    @Nullable
    String hedgedTrade() {
        return hedgeId == 0 ? null : Long.toString(hedgeId);
    }

    /** Quantities have the sign of the position. */
    void increase(long moreUnits, long valueUnits) {
        units += moreUnits;
        costUnits += valueUnits;
        enteredUnits += moreUnits;
        entryValueUnits += valueUnits;
    }

    void reduce(long closedUnits, Execution exit) {
        costUnits -= Money.multiplyDivide(costUnits, Math.abs(closedUnits), Math.abs(units));
        units -= closedUnits;
        exitValueUnits += instrument.valueUnits(exit.ticks, closedUnits);
        exits.removeIf(earlier -> earlier.orderId == exit.orderId);
        if (exits.size() == MAX_EXITS) {
            exits.removeFirst();
        }
        exits.add(exit);
    }

    /** Books a fee, or funding that was paid. */
    void charge(long paidUnits) {
        chargesUnits += paidUnits;
    }

    long units() {
        return units;
    }

    long costUnits() {
        return costUnits;
    }

    long averageTicks() {
        return ticks(costUnits, units);
    }

    private long ticks(long valueUnits, long ofUnits) {
        return valueUnits == 0 ? 0 : instrument.ticksOf(Math.abs(valueUnits), Math.abs(ofUnits));
    }

    /** An average price, at the nearest price step. */
    Decimal rounded(long ticks) {
        final long step = instrument.priceStepTicks();
        return Decimal.price(instrument, (ticks + step / 2) / step * step);
    }

    Execution entry() {
        return entry;
    }

    public String shard() {
        return shard;
    }

    public String strategy() {
        return strategy;
    }

    public Side side() {
        return enteredUnits > 0 ? Side.BUY : Side.SELL;
    }

    public Instant closed() {
        return Json.time(exits.getLast().timeNs);
    }

    List<TradeExit> exits() {
        return exits.stream()
                .map(exit -> new TradeExit(
                        Json.time(exit.timeNs), exit.order(), Decimal.price(instrument, exit.ticks), exit.reason))
                .toList();
    }

    @Nullable
    String tag() {
        return tag;
    }

    String asset() {
        return instrument.settleAsset();
    }

    long pnlUnits() {
        return exitValueUnits - entryValueUnits - chargesUnits;
    }

    /** Whether another owner has taken over all of it, with its fees. The rounding of the entry price is less than a price step. */
    boolean wasOnlyPassedOn() {
        final long ticks = exits.getLast().ticks;
        final long stepUnits = instrument.valueUnits(ticks + instrument.priceStepTicks(), enteredUnits)
                - instrument.valueUnits(ticks, enteredUnits);
        return exits.stream().allMatch(exit -> exit.reason == ExitReason.ADJUSTMENT)
                && chargesUnits == 0
                && Math.abs(pnlUnits()) < Math.abs(stepUnits);
    }

    public ClosedTrade asClosed() {
        final long pnlUnits = pnlUnits();
        final Decimal quantity = Decimal.quantity(instrument, enteredUnits / instrument.unitsPerLot());
        return new ClosedTrade(
                shard,
                instrument.instrumentId(),
                strategy,
                entry.time(),
                closed(),
                entry.order(),
                quantity,
                Names.quantityUnit(instrument),
                quantity.inCoins(instrument),
                Names.spec(instrument).amountAsset(),
                rounded(ticks(entryValueUnits, enteredUnits)),
                rounded(ticks(exitValueUnits, enteredUnits)),
                instrument.settleAsset(),
                Decimal.money(pnlUnits),
                Decimal.percent(pnlUnits, entryValueUnits),
                exits.getLast().reason,
                exits(),
                tag,
                Decimal.money(Math.abs(entryValueUnits)),
                hedgedTrade());
    }
}
