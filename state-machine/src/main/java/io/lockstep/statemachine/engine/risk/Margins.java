package io.lockstep.statemachine.engine.risk;

import static io.lockstep.statemachine.engine.Money.PPM;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.market.MarginBrackets;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.sum.ShardSum;
import io.lockstep.statemachine.engine.sum.Summation;
import io.lockstep.statemachine.engine.venue.LeverageRequest;
import io.lockstep.statemachine.engine.venue.MarginStatus;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Margin of derivatives, in their settlement assets, as far as shards have been told how they are margined. Initial margin
 * is worth over leverage; maintenance margin comes from the venue's tiers. {@link Money#OVERFLOW} is not known.
 */
public final class Margins {
    /** No price, however far it goes. */
    private static final long NEVER = -1;

    private final Valuation valuation;
    private final Summation summation;
    private final Long2ObjectHashMap<WalletSums> byWallet = new Long2ObjectHashMap<>();

    /** Sums over an account's shards with one settlement asset. */
    private record WalletSums(
            ShardSum withoutLeverage,
            ShardSum unrealised,
            ShardSum initial,
            ShardSum collateral,
            ShardSum unlockedCollateral,
            ShardSum linearSlope,
            ShardSum inverseSlope,
            ShardSum grossSlope) {}

    public Margins(Valuation valuation, Summation summation) {
        this.valuation = valuation;
        this.summation = summation;
    }

    /** For readers outside the engine. */
    public Margins(EngineState state) {
        this(state.valuation(), Summation.scanning(state.shards()));
    }

    /** Equal for the shards that draw on the same wallet. */
    static long walletKey(Shard shard) {
        return Hashing.compoundKey(
                shard.account().accountId(), shard.instrument().settleAssetId());
    }

    private WalletSums sums(Shard of) {
        final long key = walletKey(of);
        WalletSums sums = byWallet.get(key);
        if (sums == null) {
            sums = newSums(shard -> walletKey(shard) == key);
            byWallet.put(key, sums);
        }
        return sums;
    }

    private WalletSums newSums(ShardSum.Filter wallet) {
        final ShardSum.Term locked = shard ->
                isIn(MarginMode.ISOLATED, shard) ? -Math.abs(shard.position().costUnits()) / shard.leverage() : 0;
        return new WalletSums(
                summation.of(wallet, shard -> shard.leverage() == 0 && usesMargin(shard) ? 1 : 0),
                summation.of(wallet, shard -> shard.leverage() > 0 ? valuation.unrealised(shard) : 0),
                summation.of(wallet, shard -> ownInitialUnits(shard, Side.BUY, 0)),
                summation.of(wallet, shard -> crossProfit(shard, false), shard -> crossMaintenance(shard, false)),
                summation.of(
                        wallet,
                        shard -> crossProfit(shard, usesLastPrices()),
                        shard -> crossMaintenance(shard, usesLastPrices()),
                        locked),
                summation.of(wallet, shard -> shard.instrument().kind().isInverse() ? 0 : crossSlopeUnits(shard)),
                summation.of(wallet, shard -> shard.instrument().kind().isInverse() ? crossSlopeUnits(shard) : 0),
                summation.of(wallet, shard -> Math.abs(crossSlopeUnits(shard))));
    }

    /** Otherwise one position without prices would hide the distance to liquidation of all others in its wallet. */
    private boolean usesLastPrices() {
        return valuation.judgesAccounts();
    }

    private long crossProfit(Shard shard, boolean atAnyAge) {
        return isIn(MarginMode.CROSS, shard) ? valuation.unrealised(shard, atAnyAge) : 0;
    }

    private long crossMaintenance(Shard shard, boolean atAnyAge) {
        return isIn(MarginMode.CROSS, shard) ? -maintenanceUnits(shard, atAnyAge) : 0;
    }

    private long crossSlopeUnits(Shard shard) {
        return isIn(MarginMode.CROSS, shard)
                ? slopeUnits(shard, shard.position().units())
                : 0;
    }

    /** A position's signed value less its maintenance rate: if that value grows by 1%, the spare margin changes by 1% of this. */
    private long slopeUnits(Shard shard, long units) {
        final long worth = worthUnits(shard, units, usesLastPrices());
        if (worth == 0 || worth == Money.OVERFLOW) {
            return worth;
        }
        final long ratePpm = shard.brackets().maintenancePpm(tier(shard, units, worth));
        return Money.multiplyDivide(worth, (isOwed(shard, units) ? -PPM : PPM) - ratePpm, PPM);
    }

    private static int tier(Shard shard, long units, long worth) {
        return shard.brackets().tier(worth, Math.abs(units) / shard.instrument().unitsPerLot());
    }

    private static boolean isOwed(Shard shard, long units) {
        return units > 0 == shard.instrument().kind().isInverse();
    }

    private static boolean isIn(MarginMode mode, Shard shard) {
        return shard.leverage() > 0 && shard.marginMode() == mode;
    }

    /** Whether the wallet is known, and the leverage of this shard and of every other that draws on the same wallet. */
    public boolean isKnown(Shard of) {
        return of.leverage() > 0
                && of.accounts().isWalletKnown()
                && sums(of).withoutLeverage.total() == 0;
    }

    private static boolean usesMargin(Shard shard) {
        return !shard.instrument().kind().isSpot()
                && (shard.position().units() != 0
                        || shard.exposure().workingLots(Side.BUY) > 0
                        || shard.exposure().workingLots(Side.SELL) > 0);
    }

    /** What stands behind all of an account's positions that settle in a shard's asset. */
    public long equityUnits(Shard of) {
        return sums(of).unrealised.total(of.accounts().walletUnits(), null, 0);
    }

    /** Initial margin of those positions with their working orders, and some lots more on the shard itself. */
    public long initialUnits(Shard of, Side side, long moreLots) {
        return sums(of).initial.total(0, of, ownInitialUnits(of, side, moreLots));
    }

    private long ownInitialUnits(Shard shard, Side side, long moreLots) {
        if (shard.leverage() == 0) {
            return 0;
        }
        final long up = worth(shard, Side.BUY, side == Side.BUY ? moreLots : 0);
        final long down = worth(shard, Side.SELL, side == Side.SELL ? moreLots : 0);
        return up == Money.OVERFLOW || down == Money.OVERFLOW ? Money.OVERFLOW : Math.max(up, down) / shard.leverage();
    }

    private long worth(Shard shard, Side side, long moreLots) {
        final long lots =
                shard.position().lots() + side.sign() * (shard.exposure().workingLots(side) + moreLots);
        return worthUnits(shard, Money.multiply(lots, shard.instrument().unitsPerLot()));
    }

    /** Without sign. */
    private long worthUnits(Shard shard, long units) {
        return worthUnits(shard, units, false);
    }

    private long worthUnits(Shard shard, long units, boolean atAnyAge) {
        if (units == 0) {
            return 0;
        }
        final long ticks = valuation.ticks(shard.book(), atAnyAge);
        if (ticks == 0 || units == Money.OVERFLOW) {
            return Money.OVERFLOW;
        }
        final long value = shard.instrument().valueUnits(ticks, units);
        return value == Money.OVERFLOW ? value : Math.abs(value);
    }

    /** What a shard's position must keep. */
    public long maintenanceUnits(Shard shard) {
        return maintenanceUnits(shard, false);
    }

    private long maintenanceUnits(Shard shard, boolean atAnyAge) {
        final long worth = worthUnits(shard, shard.position().units(), atAnyAge);
        final int tier = shard.brackets().tier(worth, Math.abs(shard.position().lots()));
        return worth == Money.OVERFLOW ? worth : shard.brackets().maintenanceUnits(worth, tier);
    }

    /**
     * How far the price may go against a position before the venue liquidates it, over the price.
     *
     * @return in parts per million, 0 where it is there already, {@link Long#MAX_VALUE} where there is no position, or none
     *     that can be liquidated, {@link Money#OVERFLOW} where it is not known
     */
    public long liquidationDistancePpm(Shard shard) {
        if (shard.position().units() == 0 || shard.leverage() == 0) {
            return Long.MAX_VALUE;
        }
        final long costUnits = shard.position().costUnits();
        return distancePpm(shard, shard.position().units(), costUnits, marginUnits(shard, costUnits, false));
    }

    /**
     * The liquidation distance of the position that results if the shard's working orders on a side, and some lots more, fill at the
     * mark price. They must not only reduce the position.
     */
    public long liquidationDistanceAfterPpm(Shard shard, Side side, long moreLots) {
        final long markTicks = valuation.ticks(shard.book(), false);
        final long heldUnits = shard.position().units();
        final long addedLots = side.sign() * (shard.exposure().workingLots(side) + moreLots);
        final long addedUnits = Money.multiply(addedLots, shard.instrument().unitsPerLot());
        final long units = Money.sum(heldUnits, addedUnits);
        if (markTicks == 0 || units == Money.OVERFLOW) {
            return Money.OVERFLOW;
        }
        // An isolated position that changes sides starts anew; a cross one carries what it realises into the wallet.
        final boolean startsAnew = shard.marginMode() == MarginMode.ISOLATED && side.sign() * heldUnits < 0;
        final long costUnits = startsAnew
                ? shard.instrument().valueUnits(markTicks, units)
                : Money.sum(shard.position().costUnits(), shard.instrument().valueUnits(markTicks, addedUnits));
        final boolean lacksFreshPrice = usesLastPrices() && marginUnits(shard, costUnits, false) == Money.OVERFLOW;
        return costUnits == Money.OVERFLOW || lacksFreshPrice
                ? Money.OVERFLOW
                : nearestDistancePpm(shard, units, costUnits);
    }

    /** The estimated liquidation price of the shard's position; 0 if it has none, or its margin is unknown. */
    public long liquidationTicks(Shard shard) {
        if (shard.position().units() == 0 || !isKnown(shard)) {
            return 0;
        }
        final long costUnits = shard.position().costUnits();
        final long ticks =
                liquidationTicks(shard, shard.position().units(), costUnits, marginUnits(shard, costUnits, true));
        return ticks == Long.MAX_VALUE ? 0 : Math.max(0, ticks);
    }

    /**
     * The move that liquidates the position, in parts per million: to {@link #liquidationTicks}, or less if it {@linkplain
     * #failsWithAccount fails with its account}. {@link Long#MAX_VALUE} if there is none, or it is unknown.
     */
    public long knownDistancePpm(Shard shard) {
        if (shard.position().units() == 0 || !isKnown(shard)) {
            return Long.MAX_VALUE;
        }
        final long ppm = nearestDistancePpm(
                shard, shard.position().units(), shard.position().costUnits());
        return ppm == Money.OVERFLOW ? Long.MAX_VALUE : ppm;
    }

    /** Whether the wallet's other cross positions, taken together, lose on the same move as this one if all coins move alike. */
    public boolean failsWithAccount(Shard shard) {
        return otherSlopeUnits(shard, shard.position().units()) != 0;
    }

    /** The slope of the wallet's other cross positions if they add to the loss of this position; otherwise 0. */
    private long otherSlopeUnits(Shard shard, long units) {
        if (units == 0 || shard.marginMode() != MarginMode.CROSS || !valuation.judgesAccounts()) {
            return 0;
        }
        final WalletSums sums = sums(shard);
        final long slope =
                (shard.instrument().kind().isInverse() ? sums.inverseSlope : sums.linearSlope).total(0, shard, 0);
        return slope != Money.OVERFLOW && slope < 0 == isOwed(shard, units) ? slope : 0;
    }

    private long nearestDistancePpm(Shard shard, long units, long costUnits) {
        final long marginUnits = marginUnits(shard, costUnits, true);
        final long ownPpm = distancePpm(shard, units, costUnits, marginUnits);
        final long otherSlope = ownPpm == Money.OVERFLOW ? 0 : otherSlopeUnits(shard, units);
        if (otherSlope == 0) {
            return ownPpm;
        }
        final long ownSlope = slopeUnits(shard, units);
        final long slope = Math.abs(Money.sum(ownSlope, otherSlope));
        final long deduction = shard.brackets().deductionUnits(tier(shard, units, worthUnits(shard, units)));
        final long spare = Money.sum(Money.sum(marginUnits, deduction), Money.sum(ownSlope, -costUnits));
        if (slope <= 0 || spare == Money.OVERFLOW) {
            return Money.OVERFLOW;
        } else if (spare >= slope && !isOwed(shard, units)) {
            return ownPpm; // the account survives even if these positions become worthless
        }
        // The value of an inverse contract changes with the reciprocal of its price.
        final long divisor =
                shard.instrument().kind().isInverse() ? Money.sum(slope, units > 0 ? spare : -spare) : slope;
        final long ppm = spare <= 0 ? 0 : divisor <= 0 ? Money.OVERFLOW : Money.multiplyDivide(spare, PPM, divisor);
        return ppm == Money.OVERFLOW ? ownPpm : Math.min(ownPpm, ppm);
    }

    /** The spare margin of the wallet's cross positions, above what they must keep. */
    private long spareUnits(Shard of) {
        return sums(of).unlockedCollateral.total(of.accounts().walletUnits(), null, 0);
    }

    /** No linear cross position of the wallet is nearer to its liquidation than this; {@link Long#MAX_VALUE} if it is unknown. */
    long nearestCrossDistancePpm(Shard of) {
        final long gross = sums(of).grossSlope.total();
        final long ppm = gross <= 0 ? Money.OVERFLOW : Money.multiplyDivide(Math.max(0, spareUnits(of)), PPM, gross);
        return ppm == Money.OVERFLOW ? Long.MAX_VALUE : ppm;
    }

    /** The deposit with which a position that {@link #failsWithAccount} survives a move of all coins, of less than 100%. */
    public long accountShortfallUnits(Shard shard, long movePpm) {
        final long units = shard.position().units();
        final long slope = Math.abs(slopeUnits(shard, units) + otherSlopeUnits(shard, units));
        final long divisor = shard.instrument().kind().isInverse() ? PPM - Long.signum(units) * movePpm : PPM;
        return Money.multiplyDivide(slope, movePpm, divisor) - spareUnits(shard);
    }

    private long distancePpm(Shard shard, long units, long costUnits, long marginUnits) {
        final long markTicks = valuation.ticks(shard.book(), false);
        final long priceTicks = liquidationTicks(shard, units, costUnits, marginUnits);
        if (markTicks == 0 || priceTicks == Money.OVERFLOW) {
            return Money.OVERFLOW;
        }
        if (priceTicks == NEVER) {
            return Long.MAX_VALUE;
        }
        final long away = units > 0 ? markTicks - priceTicks : priceTicks - markTicks;
        return away <= 0 ? 0 : Money.multiplyDivide(away, PPM, markTicks);
    }

    /**
     * The price at which the venue liquidates a position: where {@code margin + value(p) - cost = worth(p) x rate -
     * deduction}, with the tier of today's worth; for a cross position the margin is the wallet with the other positions'
     * profit, less what they must keep. A linear long and an inverse short have a positive value, and lose as it falls to
     * nothing; the others owe theirs, and lose as it grows.
     *
     * @return {@link #NEVER} where there is none, {@link Money#OVERFLOW} where it is not known
     */
    private long liquidationTicks(Shard shard, long units, long costUnits, long margin) {
        final Instrument instrument = shard.instrument();
        final long worth = worthUnits(shard, units);
        if (worth == Money.OVERFLOW || margin == Money.OVERFLOW) {
            return Money.OVERFLOW;
        }
        final MarginBrackets brackets = shard.brackets();
        final int tier = tier(shard, units, worth);
        final long spare = Money.sum(margin, brackets.deductionUnits(tier));
        final long spareAtNothing = Money.sum(spare, -costUnits);
        if (spareAtNothing == Money.OVERFLOW) {
            return Money.OVERFLOW;
        }
        final long ratePpm = brackets.maintenancePpm(tier);
        if (isOwed(shard, units)) {
            final long worthThere = Money.multiplyDivide(spareAtNothing, PPM, PPM + ratePpm);
            return worthThere <= 0 ? alreadyTicks(units) : instrument.ticksOf(worthThere, Math.abs(units));
        }
        final long worthThere = Money.multiplyDivide(-spareAtNothing, PPM, PPM - ratePpm);
        if (worthThere == Money.OVERFLOW) {
            return Money.OVERFLOW;
        }
        return worthThere <= 0 ? NEVER : instrument.ticksOf(worthThere, Math.abs(units));
    }

    /** A price that any price is beyond. */
    private static long alreadyTicks(long units) {
        return units > 0 ? Long.MAX_VALUE : 0;
    }

    /**
     * The collateral of one position.
     *
     * @param excludesIsolated whether a cross position loses the part of the wallet that isolated positions have locked
     */
    private long marginUnits(Shard of, long costUnits, boolean excludesIsolated) {
        if (of.marginMode() == MarginMode.ISOLATED) {
            return Math.abs(costUnits) / of.leverage();
        }
        final ShardSum others = excludesIsolated ? sums(of).unlockedCollateral : sums(of).collateral;
        return others.total(of.accounts().walletUnits(), of, 0);
    }

    public MarginStatus status(Shard shard) {
        final LeverageRequest request = shard.leverageRequest();
        return new MarginStatus(
                shard.marginMode(),
                shard.leverage(),
                request.mode(),
                request.leverage(),
                request.isPending(),
                request.code(),
                liquidationTicks(shard));
    }
}
