package io.lockstep.gatewayegress.risk;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.Side;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.FutureAttempts;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.statemachine.engine.order.NotSentCause;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Long2LongHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The last check before an order is sent, independent of the engine: deadline, kill files, duplicates, rates and available funds. A
 * duplicate or an exceeded rate closes the gate until the gateway restarts. Orders that only close a position still pass then.
 */
public final class AssetRiskGate {
    /** Why an order must not be sent: the cause for the log, and the details for the gateway's own log lines. */
    public record Refusal(NotSentCause cause, String text) {
        public static Refusal of(NotSentCause cause) {
            return new Refusal(cause, cause.meaning());
        }
    }

    private static final int REMEMBERED = 100_000;
    private static final long BALANCES_REACH_ENGINE_NS = TimeUnit.SECONDS.toNanos(2);
    private static final int UNIT_EXPONENT = -8;

    private final KillFiles killFiles;
    private final GateLimits limits;
    private final @Nullable GatewayDisk disk;
    private final Set<AttemptId> sent = new LinkedHashSet<>();
    private final SlidingSum ordersInSecond = new SlidingSum(TimeUnit.SECONDS.toNanos(1));
    private final SlidingSum ordersInMinute = new SlidingSum(TimeUnit.MINUTES.toNanos(1));
    private final SlidingSum unitsInMinute = new SlidingSum(TimeUnit.MINUTES.toNanos(1));
    private final Long2LongHashMap lastTicks = new Long2LongHashMap(0);
    private final Long2LongHashMap contractUnits = new Long2LongHashMap(Long.MIN_VALUE);
    private final Map<Integer, Long> positionLots = new HashMap<>();
    private final AvailableFunds funds = new AvailableFunds();
    private final BudgetGate budget = new BudgetGate();
    private final MissedDeadlines missedDeadlines = new MissedDeadlines();
    private long balancesKnownNs;
    private @Nullable String tripped;
    private @Nullable String lastShortfall;

    /**
     * A gate that is open.
     *
     * @param killFiles while there is one nothing leaves; looked for before every send
     */
    public AssetRiskGate(KillFiles killFiles, GateLimits limits) {
        this(killFiles, limits, null);
    }

    /** @param disk while it is nearly full no new risk passes; null is one that never is */
    public AssetRiskGate(KillFiles killFiles, GateLimits limits, @Nullable GatewayDisk disk) {
        this.disk = disk;
        this.killFiles = killFiles;
        this.limits = limits;
    }

    public MissedDeadlines missedDeadlines() {
        return missedDeadlines;
    }

    /** @return why the order must not leave; null where it may */
    public @Nullable Refusal refusal(long nowNs, PlaceRequest request, VenueShard shard) {
        final boolean closes = onlyCloses(request, shard);
        if (tripped != null && !closes) {
            return breach(tripped);
        }
        // Before every cause that allows a retry: this attempt has been sent.
        if (sent.contains(request.id())) {
            return breach("the engine requested " + request.id() + " a second time");
        }
        // Below level 8 an ordinary order can reach the attempt number of stops, and could then not be cancelled.
        if (request.id().isStop() != (request.type() == OrderType.STOP_MARKET)) {
            return new Refusal(NotSentCause.UNKNOWN, "its attempt number does not match its order type");
        }
        final String killed = request.id().isStop() && closes ? null : killFiles.refusal(nowNs, request, shard);
        if (killed != null) {
            return new Refusal(NotSentCause.KILL_FILE, killed);
        }
        missedDeadlines.onOrder(nowNs, nowNs > request.deadlineNs() || FutureAttempts.includes(nowNs, request));
        if (nowNs > request.deadlineNs()) {
            return Refusal.of(NotSentCause.DEADLINE_PASSED);
        }
        if (FutureAttempts.includes(nowNs, request)) {
            return new Refusal(
                    NotSentCause.DEADLINE_PASSED,
                    "its time is in the future: correct the clock of the leader's machine");
        }
        if (oneUnits(shard) == 0) {
            return new Refusal(NotSentCause.NOT_READY, "the contract size of " + shard.symbol() + " is not known yet");
        }
        if (isDiskNearlyFull() && isNewRisk(request, shard)) {
            return Refusal.of(NotSentCause.EXITS_ONLY);
        }
        final String overBudget = isNewRisk(request, shard) ? budget.refusal(nowNs, request, shard) : null;
        if (overBudget != null) {
            return new Refusal(NotSentCause.FIRM_BUDGET, overBudget);
        }
        final Refusal overRate = closes ? null : checkRates(nowNs, request, shard);
        return overRate == null ? checkFunds(request, shard) : overRate;
    }

    private @Nullable Refusal checkRates(long nowNs, PlaceRequest request, VenueShard shard) {
        if (ordersInSecond.sum(nowNs) >= limits.ordersPerSecond()) {
            return breach("more than " + limits.ordersPerSecond() + " orders in a second");
        }
        if (ordersInMinute.sum(nowNs) >= limits.ordersPerMinute()) {
            return breach("more than " + limits.ordersPerMinute() + " orders in a minute");
        }
        if (unitsInMinute.sum(nowNs) > limits.notionalPerMinuteUnits() - notionalUnits(request, shard)) {
            return breach("more than " + Decimals.text(limits.notionalPerMinuteUnits(), UNIT_EXPONENT)
                    + " of notional in a minute");
        }
        return null;
    }

    private @Nullable Refusal checkFunds(PlaceRequest request, VenueShard shard) {
        final String asset = asset(request, shard);
        // A late balance report must not block a stop or a close, so the venue judges a market sale.
        final boolean isMarketSale = shard.isSpot() && request.side() == Side.SELL && request.priceTicks() == 0;
        if (isMarketSale || request.id().isStop() || funds.has(asset, neededUnits(request, shard))) {
            return null;
        }
        final long lockedUnits = funds.lockedUnits(asset);
        final String why = request.id() + " needs more " + asset + " than the venue reports as available"
                + (lockedUnits > 0
                        ? "; " + Decimals.text(lockedUnits, UNIT_EXPONENT) + " " + asset + " is locked there"
                        : "");
        lastShortfall = why;
        return new Refusal(
                request.committedTimeNs() < balancesKnownNs ? NotSentCause.NOT_READY : NotSentCause.FUNDS, why);
    }

    /** Whether an order is a backstop or only closes a position, also if the venue has not reported that position. */
    public boolean isExit(PlaceRequest request, VenueShard shard) {
        return request.id().isStop()
                || onlyCloses(request, shard)
                || shard.positionSide() == (request.side() == Side.BUY ? PositionSide.SHORT : PositionSide.LONG);
    }

    private boolean onlyCloses(PlaceRequest request, VenueShard shard) {
        if (shard.isSpot()) {
            return request.side() == Side.SELL || request.offsetExit();
        }
        return request.reduceOnly()
                || request.offsetExit()
                || (reduces(request, shard)
                        && request.quantityLots() <= Math.abs(positionLots.getOrDefault(shard.shardId(), 0L)));
    }

    private Refusal breach(String why) {
        return new Refusal(NotSentCause.GATE_CLOSED, trip(why));
    }

    /** On spot one can only sell what one has. */
    private boolean isNewRisk(PlaceRequest request, VenueShard shard) {
        return !reduces(request, shard) && !(shard.isSpot() && request.side() == Side.SELL);
    }

    /**
     * An order could not be written into the send journal. A full disk may have room again; a faulty one closes the gate for good.
     *
     * @return why the order must not leave
     */
    public Refusal onJournalFailed(IOException failure) {
        final String why = "the send journal cannot be written: " + failure;
        return disk != null && disk.look() ? new Refusal(NotSentCause.EXITS_ONLY, why) : breach(why);
    }

    /** What an order uses: spot what it sells, or pays with; a derivative its margin. */
    private static String asset(PlaceRequest request, VenueShard shard) {
        if (shard.isSpot()) {
            return request.side() == Side.BUY ? shard.quoteAsset() : shard.baseAsset();
        }
        return shard.settleAsset();
    }

    private long neededUnits(PlaceRequest request, VenueShard shard) {
        if (!shard.isSpot()) {
            return !isLinear(shard) || reduces(request, shard)
                    ? 0
                    : notionalUnits(request, shard) / limits.maxLeverage();
        }
        // The gateway's last price may be days old, so the cost of a market purchase is left to the engine and the
        // venue.
        return request.side() == Side.BUY
                ? notionalUnits(shard, request.priceTicks(), request.quantityLots())
                : quantityUnits(shard, request.quantityLots());
    }

    private static long quantityUnits(VenueShard shard, long lots) {
        return Amounts.product(lots, 1, 1, shard.quantityExponent() - UNIT_EXPONENT);
    }

    /** Some venues tell positions only when they are asked: the engine says of most orders that they can only reduce one. */
    private boolean reduces(PlaceRequest request, VenueShard shard) {
        if (request.reduceOnly() || request.offsetExit()) {
            return true;
        }
        final long lots = positionLots.getOrDefault(shard.shardId(), 0L);
        return request.side() == Side.BUY ? lots < 0 : lots > 0;
    }

    /** What the venue says is available of an asset. */
    public void onBalance(VenueBalance balance) {
        funds.onAvailable(balance.asset(), balance.availableUnits(), balance.walletUnits(), balance.venueTimeNs());
        budget.onBalance(balance);
    }

    /** The engine learns an account's first balances only now, so an earlier order without funds may be retried. */
    public void onReconciled(long nowNs) {
        balancesKnownNs = nowNs + BALANCES_REACH_ENGINE_NS;
    }

    /** What the venue says is the position of a shard. */
    public void onPosition(VenueShard shard, long lots) {
        positionLots.put(shard.shardId(), lots);
        budget.onPosition(shard, lots);
    }

    /** An order ended, and not by trading all of it. */
    public void onEnded(AttemptId id) {
        funds.onEnded(id);
    }

    /** The order leaves. */
    public void count(long nowNs, PlaceRequest request, VenueShard shard) {
        if (!request.id().isStop()) { // a backstop adds no risk, and its replacements must not close the gate
            ordersInSecond.add(nowNs, 1);
            ordersInMinute.add(nowNs, 1);
            unitsInMinute.add(nowNs, notionalUnits(request, shard));
            funds.onSent(request.id(), asset(request, shard), neededUnits(request, shard));
            onPrice(shard, request.priceTicks());
            budget.onSent(request, shard);
        }
        sent.add(request.id());
        if (sent.size() > REMEMBERED) {
            sent.remove(sent.iterator().next());
        }
    }

    /** The account traded: what it got on spot it can use at once. */
    public void onTrade(VenueShard shard, VenueTrade trade) {
        onPrice(shard, trade.priceTicks());
        if (!shard.isSpot()) {
            return;
        }
        final boolean isBuy = trade.side() == io.lockstep.codecs.log.Side.BUY;
        final long lots = trade.quantityLots() + Long.signum(trade.lotFraction()); // too little would block the exit
        funds.onReceived(
                isBuy ? shard.baseAsset() : shard.quoteAsset(),
                isBuy ? quantityUnits(shard, lots) : notionalUnits(shard, trade.priceTicks(), lots),
                trade.venueTimeNs());
    }

    /** What a market order on the shard would cost now, about. */
    private void onPrice(VenueShard shard, long priceTicks) {
        if (priceTicks > 0) {
            lastTicks.put(shard.shardId(), priceTicks);
        }
    }

    /** How much a quantity of one is; 0 where that is not known yet. */
    public void onContract(VenueShard shard, long units) {
        contractUnits.put(shard.shardId(), units);
        budget.onContract(shard, units);
    }

    private long oneUnits(VenueShard shard) {
        return contractUnits.getOrDefault(shard.shardId(), VenueSession.ONE);
    }

    private static boolean isLinear(VenueShard shard) {
        return shard.settleAsset().equals(shard.quoteAsset());
    }

    private long notionalUnits(PlaceRequest request, VenueShard shard) {
        final long ticks = request.priceTicks() > 0 ? request.priceTicks() : lastTicks.get(shard.shardId());
        return notionalUnits(shard, ticks, request.quantityLots());
    }

    /** In the quote asset, of which inverse contracts are. */
    private long notionalUnits(VenueShard shard, long ticks, long lots) {
        return !shard.isSpot() && !isLinear(shard)
                ? Amounts.product(lots, 1, oneUnits(shard), shard.quantityExponent())
                : Amounts.product(lots, ticks, oneUnits(shard), shard.quantityExponent() + shard.priceExponent());
    }

    /** Closes the gate for good. */
    public String trip(String why) {
        tripped = why;
        return why;
    }

    /** What closed the gate for good; null where nothing did. */
    public @Nullable String closedBecause() {
        return tripped;
    }

    /** Describes the latest order that lacked funds; null if none did. */
    public @Nullable String lastShortfall() {
        return lastShortfall;
    }

    public boolean isDiskNearlyFull() {
        return disk != null && disk.isNearlyFull();
    }

    public BudgetGate budget() {
        return budget;
    }

    /** What stops the account's orders by hand. */
    public KillFiles killFiles() {
        return killFiles;
    }

    /**
     * Whether nothing leaves, for good or as long as the kill file was there. Where a command stops orders it tells the engine
     * itself, and just what was asked for.
     */
    public boolean isClosed() {
        return tripped != null || killFiles.isKilledByHand();
    }
}
