package io.lockstep.statemachine.engine.risk;

import static io.lockstep.statemachine.engine.Money.PPM;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.RecoveryState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.FeedState;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.market.InstrumentStatus;
import io.lockstep.statemachine.engine.order.ExitPolicies;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.time.EngineClock;
import org.jspecify.annotations.Nullable;

/**
 * Says whether an order may go out: the checks of {@link Check}, in their order. Every one fails closed: what is not known
 * is a no. It changes nothing: what was allowed is reserved by whoever carries it out.
 */
public final class RiskEngine {
    private final EngineClock clock;
    private final RiskScopes scopes;
    private final ScopeChecks scopeChecks;
    private final Levels levels;
    private final Checks checks;
    private final VenueFilters venueFilters;
    private final EntryChecks entryChecks;
    private final BudgetChecks budgetChecks;
    private final ExitRules exitRules;
    private final RecoveryState recovery;
    private final SpotFunds spotFunds;
    private final CheckedOrder order = new CheckedOrder();

    public RiskEngine(
            EngineClock clock,
            RiskScopes scopes,
            Portfolio portfolio,
            Margins margins,
            Levels levels,
            RecoveryState recovery,
            ExitPolicies policies) {
        this.clock = clock;
        this.scopes = scopes;
        this.levels = levels;
        this.recovery = recovery;
        checks = new Checks();
        exitRules = new ExitRules(scopes, levels, recovery, policies);
        spotFunds = portfolio.newSpotFunds();
        venueFilters = new VenueFilters(levels, checks);
        entryChecks = new EntryChecks(clock, scopes, levels, checks);
        budgetChecks = new BudgetChecks(clock, scopes.budget(), portfolio.useOf(scopes.budget()), checks);
        scopeChecks = new ScopeChecks(clock, scopes, portfolio, margins, levels, spotFunds, exitRules, checks);
    }

    /** From now on every check is shown. Returns the previous trace. */
    public @Nullable RiskTrace attach(@Nullable RiskTrace trace) {
        return checks.attach(trace);
    }

    public SpotFunds spotFunds() {
        return spotFunds;
    }

    public ExitRules exitRules() {
        return exitRules;
    }

    /** The part of a checked quantity that an exit sends at once; 0 if the order is not an exit. */
    public long exitPartLots(SyntheticOrder of, long lots) {
        order.begin(of, of.priceTicks(), lots, of.reservedLots());
        exitRules.classify(order);
        return order.isExit ? order.lots : 0;
    }

    /** The part of a checked quantity that is sent at once, for an order without an {@link #exitPartLots exit part}. */
    public long sentLots(SyntheticOrder of, long lots) {
        order.begin(of, of.priceTicks(), lots, of.reservedLots());
        return exitRules.sentLots(order);
    }

    /** A new order. */
    public RejectReason checkOrder(Shard shard, int strategyId, OrderTerms terms, long lots) {
        order.begin(shard, strategyId, terms, terms.priceTicks(), lots, 0);
        return checkWhole();
    }

    /** One that waited and is now to be sent; what was counted of it when it was opened does not count against it. */
    public RejectReason checkWaiting(SyntheticOrder of) {
        return checkOpen(of, of.leavesLots(), 0);
    }

    /** An order that never reached the venue, and still has its reservation: every check applies again. */
    public RejectReason checkRetry(SyntheticOrder of) {
        return checkOpen(of, of.leavesLots(), of.reservedLots());
    }

    /** @param reservedLots the part of the shard's working quantity that does not count against the order */
    public RejectReason checkOpen(SyntheticOrder of, long lots, long reservedLots) {
        order.begin(of, of.priceTicks(), lots, reservedLots);
        order.isOpen = true;
        return checkWhole();
    }

    private RejectReason checkWhole() {
        checks.begin(order);
        RejectReason reason = wholeQuantity();
        if (reason == RejectReason.NONE) {
            reason = attempt();
        }
        return reason == RejectReason.NONE ? position() : reason;
    }

    /** One more attempt of an order that is open: the instrument's rules may have changed, or what is left be too little. */
    public RejectReason checkAttempt(SyntheticOrder of, long lots) {
        order.begin(of, of.priceTicks(), lots, of.reservedLots());
        checks.begin(order);
        final RejectReason reason = partQuantity();
        return reason == RejectReason.NONE ? attempt() : reason;
    }

    /** An open order is to have another price and quantity. */
    public RejectReason checkReplace(SyntheticOrder of, long priceTicks, long lots) {
        order.begin(of, priceTicks, lots, of.reservedLots());
        checks.begin(order);
        RejectReason reason = wholeQuantity();
        if (reason == RejectReason.NONE) {
            reason = attempt();
        }
        return reason == RejectReason.NONE && order.additionalLots() > 0 ? position() : reason;
    }

    /** A cancel that a strategy or an operator asks for; the engine's own are never refused. */
    public RejectReason checkCancel(SyntheticOrder of) {
        return scopeChecks.permits(Rate.CANCELS, of.shard(), of.strategyId())
                ? RejectReason.NONE
                : RejectReason.CANCEL_RATE;
    }

    /** Steps and bounds, the instrument's and the shard's: all that can be said of an order that only waits. */
    public RejectReason checkQuantity(Shard shard, OrderTerms terms, long lots) {
        checks.beginQuantity(shard, lots);
        return quantity(shard, terms, lots, VenueFilters.firstPartLots(shard, terms, lots));
    }

    /** Returns the next part of an iceberg or TWAP, or all that is left if the remainder would be too small to send. */
    public long withSmallRemainder(SyntheticOrder of, long partLots) {
        final long restLots = of.leavesLots() - partLots;
        if (restLots <= 0 || !levels.has(Behaviour.SMALL_REMAINDERS)) {
            return partLots;
        }
        order.begin(of, of.priceTicks(), restLots, of.reservedLots());
        return venueFilters.isTooSmall(order) && VenueFilters.fitsOneOrder(order, of.leavesLots())
                ? of.leavesLots()
                : partLots;
    }

    /** Whether anything may be asked for at all: also of orders that will only wait. */
    public boolean isHalted(Shard shard, int strategyId) {
        return scopes.narrowest(shard, strategyId) == TradingState.HALTED;
    }

    /** Why any order would be refused now, whatever it is; NONE where it would depend on the order. */
    public RejectReason closed(Shard shard, int strategyId) {
        final TradingState state = scopes.narrowest(shard, strategyId);
        if (!shard.scope().limits().isComplete()) {
            return RejectReason.NO_LIMITS;
        } else if (state == TradingState.HALTED) {
            return RejectReason.HALTED;
        } else if (!shard.account().isLeased()) {
            return RejectReason.NO_GATEWAY;
        } else if (!isOpen(shard.instrument())) {
            return RejectReason.INSTRUMENT_CLOSED;
        } else if (!shard.book().isFresh(clock.nowNs(), shard.limit(RiskLimit.STALE_AFTER_NS))) {
            return RejectReason.STALE_BOOK;
        } else if (shard.position().lots() != 0) {
            return RejectReason.NONE; // an order that reduces it may pass
        } else if (state == TradingState.REDUCING) {
            return RejectReason.REDUCING;
        } else if (shard.lacksLivePrices()) {
            return RejectReason.PRICES_NOT_LIVE;
        } else if (!budgetChecks.isValidFor(shard)) {
            return RejectReason.NO_BUDGET;
        }
        return shard.inDoubt() == 0 ? RejectReason.NONE : RejectReason.SHARD_IN_DOUBT;
    }

    private RejectReason wholeQuantity() {
        order.partLots = VenueFilters.firstPartLots(order.shard(), order.terms(), order.lots);
        return partQuantity();
    }

    private RejectReason partQuantity() {
        exitRules.classify(order);
        if (order.isExit && order.lots == 0) {
            return RejectReason.REDUCE_ONLY; // the venue confirms nothing to close
        }
        return quantity(order.shard(), order.terms(), exitRules.sentLots(order), order.partLots);
    }

    private RejectReason quantity(Shard shard, OrderTerms terms, long lots, long partLots) {
        final Instrument instrument = shard.instrument();
        final boolean isStep = lots > 0 && lots % instrument.quantityStepLots() == 0;
        if (!checks.show(Check.QUANTITY_STEP, lots, instrument.quantityStepLots(), isStep)) {
            return RejectReason.QUANTITY_STEP;
        }
        if (!checks.atLeast(Check.MIN_QUANTITY, lots, instrument.minQuantityLots())) {
            return RejectReason.QUANTITY_BELOW_MINIMUM;
        }
        final boolean isComplete = shard.scope().limits().isComplete();
        if (!checks.show(Check.LIMITS_SET, isComplete ? 1 : 0, 1, isComplete)) {
            return RejectReason.NO_LIMITS;
        }
        final long most = Math.min(instrument.maxQuantityLots(), shard.limit(RiskLimit.MAX_ORDER_LOTS));
        return checks.atMost(Check.MAX_QUANTITY, lots, most)
                ? venueFilters.marketQuantity(shard, terms, lots, partLots)
                : RejectReason.QUANTITY_ABOVE_MAXIMUM;
    }

    private RejectReason attempt() {
        RejectReason reason = trading();
        if (reason == RejectReason.NONE) {
            reason = price();
        }
        if (reason == RejectReason.NONE && !(order.isOperatorClose() && order.valuedTicks() <= 0)) {
            reason = notional();
        }
        if (order.isExit || order.hedgeRole() == HedgeRole.HEDGE || order.hedgeRole() == HedgeRole.PLANNED_HEDGE) {
            return reason;
        }
        if (reason == RejectReason.NONE && !crossesNoOwnOrder()) {
            reason = RejectReason.SELF_TRADE;
        }
        if (reason == RejectReason.NONE
                && !checks.show(
                        Check.ORDER_RATE, 0, 0, scopeChecks.permits(Rate.ORDERS, order.shard(), order.strategyId))) {
            reason = RejectReason.ORDER_RATE;
        }
        return reason;
    }

    private RejectReason trading() {
        final Shard shard = order.shard();
        final TradingState state = scopes.narrowest(shard, order.strategyId);
        if (!checks.show(
                Check.TRADING_STATE, state.ordinal(), 1, state != TradingState.HALTED || exitRules.passesHalt(order))) {
            return RejectReason.HALTED;
        }
        if (!checks.flag(Check.GATEWAY, shard.account().isLeased())) {
            return RejectReason.NO_GATEWAY;
        }
        if (!checks.flag(Check.INSTRUMENT_OPEN, isOpen(shard.instrument()))) {
            return RejectReason.INSTRUMENT_CLOSED;
        }
        final boolean reduces = order.reduces();
        if (!checks.flag(
                Check.REDUCING,
                state == TradingState.ACTIVE || order.hedgeRole() == HedgeRole.HEDGE || passesReducing(reduces))) {
            return RejectReason.REDUCING;
        }
        if (shard.lacksLivePrices() && !checks.flag(Check.LIVE_PRICES, reduces)) {
            return RejectReason.PRICES_NOT_LIVE;
        }
        final RejectReason refusal = reduces ? RejectReason.NONE : entryChecks.check(order);
        if (refusal != RejectReason.NONE) {
            return refusal;
        }
        final boolean isUnowned = shard.owners().unowned().exists();
        final boolean mayLackFills =
                recovery.awaitsComparison(shard.account().accountId()) && levels.has(Behaviour.RECOVERED_OWNERS);
        if (mayLackFills && exitRules.isTarget(order)) {
            checks.flag(Check.OWNERS_KNOWN, false);
            return RejectReason.SHARD_IN_DOUBT;
        }
        if ((isUnowned || mayLackFills) && !checks.flag(Check.OWNERS_KNOWN, isManualOrClosing(mayLackFills))) {
            return isUnowned ? RejectReason.UNOWNED_POSITION : RejectReason.SHARD_IN_DOUBT;
        }
        if (!checks.show(Check.IN_DOUBT, shard.inDoubt(), 0, reduces || shard.inDoubt() == 0)) {
            return RejectReason.SHARD_IN_DOUBT;
        }
        return restoresBalance() ? RejectReason.NONE : budgetChecks.checkAttempt(order);
    }

    /** A strategy's entry is no reduction just because it offsets another owner. */
    private boolean passesReducing(boolean reduces) {
        return (order.strategyId != SyntheticOrder.NO_STRATEGY && levels.has(Behaviour.ATOMIC_HALT))
                ? order.reducesOwner()
                : reduces;
    }

    /** @param mayLackFills whether the position may be closed already, so that a limit order could open another */
    private boolean isManualOrClosing(boolean mayLackFills) {
        final boolean mayClose = !mayLackFills || ExitRules.isUrgent(order.terms());
        return order.strategyId == SyntheticOrder.NO_STRATEGY
                || (mayClose && order.lots <= exitRules.closableLots(order));
    }

    private boolean isOpen(Instrument instrument) {
        return instrument.status() == InstrumentStatus.TRADING
                && (instrument.expiryNs() == 0 || clock.wallNs() < instrument.expiryNs());
    }

    private RejectReason price() {
        final Shard shard = order.shard();
        final Book book = shard.book();
        final long ageNs = clock.nowNs() - book.updatedNs();
        final boolean isKnown = book.feedState() != FeedState.STALE && book.bidTicks() > 0;
        final long mostNs = shard.limit(RiskLimit.STALE_AFTER_NS);
        if (!checks.show(Check.BOOK_AGE_NS, ageNs, mostNs, (isKnown && ageNs <= mostNs) || order.isOperatorClose())) {
            return RejectReason.STALE_BOOK;
        }
        if (order.terms().type().isAtMarket()) {
            return RejectReason.NONE;
        }
        final long step = shard.instrument().priceStepTicks();
        final long ticks = order.priceTicks;
        if (!checks.show(Check.PRICE_STEP, ticks, step, ticks > 0 && ticks % step == 0)) {
            return RejectReason.PRICE_STEP;
        }
        final long twicePrice = Money.multiply(ticks, 2);
        final long worse = order.side().sign() * (twicePrice - book.twiceMidTicks());
        final long allowed = Money.multiplyDivide(book.twiceMidTicks(), shard.limit(RiskLimit.PRICE_COLLAR_PPM), PPM);
        final boolean isWithin = twicePrice != Money.OVERFLOW && allowed != Money.OVERFLOW && worse <= allowed;
        if (!checks.show(Check.PRICE_COLLAR, worse, allowed, isWithin)) {
            return RejectReason.PRICE_COLLAR;
        }
        final boolean isAccepted =
                venueFilters.isWithinBounds(book, ticks) && venueFilters.isWithinBand(book, order.side(), ticks);
        return checks.flag(Check.PRICE_BAND, isAccepted) ? RejectReason.NONE : RejectReason.PRICE_BAND;
    }

    private RejectReason notional() {
        final Shard shard = order.shard();
        final Instrument instrument = shard.instrument();
        final long notionalUnits = instrument.notionalUnits(order.valuedTicks(), order.lots);
        final long venueMost = venueFilters.maxNotionalUnits(order);
        final long own = shard.limit(RiskLimit.MAX_ORDER_NOTIONAL_UNITS);
        final long most = Math.min(venueMost, mayBeLarge() ? Math.max(own, notionalUnits) : own);
        final boolean fits = notionalUnits != Money.OVERFLOW && notionalUnits <= most;
        if (!checks.show(Check.MAX_NOTIONAL, notionalUnits, most, fits)) {
            return RejectReason.NOTIONAL_ABOVE_MAXIMUM;
        }
        final long least = mayBeSmall(instrument) ? 0 : venueFilters.minNotionalUnits(order);
        final long smallestUnits = instrument.notionalUnits(order.valuedTicks(), venueFilters.smallestLots(order));
        return checks.atLeast(Check.MIN_NOTIONAL, smallestUnits, least)
                ? RejectReason.NONE
                : RejectReason.NOTIONAL_BELOW_MINIMUM;
    }

    /** What only makes a position smaller was let in before, and may have become worth more since. */
    private boolean mayBeLarge() {
        return levels.has(Behaviour.CLOSING_AT_ANY_VALUE) && order.reduces();
    }

    /** What only closes a derivative's position has no least value at the venue. */
    private boolean mayBeSmall(Instrument instrument) {
        final boolean closes = order.terms().isReduceOnly()
                || order.reducesByRole
                || (order.terms().isImmediate() && order.reducesShard());
        return closes && !order.isOffsetExit() && !instrument.kind().isSpot() && levels.has(Behaviour.CLOSING_ORDERS);
    }

    /** Its slice was admitted together with it, so no limit on exposure applies again. */
    private boolean restoresBalance() {
        return order.hedgeRole() == HedgeRole.HEDGE && levels.has(Behaviour.HEDGED_TRADES);
    }

    /** Whether it would take an order of ours on the other side of the book; a post-only order takes none, and a slice displaces it. */
    private boolean crossesNoOwnOrder() {
        if (order.terms().isPostOnly() || order.hedgeRole() == HedgeRole.SLICE) {
            return true;
        }
        final Side side = order.side();
        final long ownTicks = order.shard().book().ownQuotes().bestTicks(side.opposite());
        final boolean crosses = ownTicks > 0 && side.sign() * (order.valuedTicks() - ownTicks) >= 0;
        return checks.show(Check.SELF_TRADE, order.valuedTicks(), ownTicks, !crosses);
    }

    private RejectReason position() {
        final Shard shard = order.shard();
        final Side side = order.side();
        if (order.terms().isReduceOnly() && !checks.flag(Check.REDUCE_ONLY, order.reduces())) {
            return RejectReason.REDUCE_ONLY;
        }
        final long held = side.sign() * shard.position().lots();
        final long reached = Money.add(held, shard.exposure().workingLots(side) + order.additionalLots());
        final boolean keepsSide = order.reducesByRole
                || (shard.positionSide().permits(side.sign() * reached) && !exitRules.exceedsHedgedShare(order));
        if (!checks.show(Check.POSITION_SIDE, reached, 0, keepsSide)) {
            return RejectReason.POSITION_SIDE;
        }
        if (order.isExit) {
            return RejectReason.NONE;
        }
        final long bookableLots = levels.has(Behaviour.LARGE_BALANCES)
                ? Long.MAX_VALUE / shard.instrument().unitsPerLot()
                : Long.MAX_VALUE;
        order.restoresBalance = restoresBalance();
        final long most =
                order.restoresBalance ? bookableLots : Math.min(shard.limit(RiskLimit.MAX_POSITION_LOTS), bookableLots);
        if (!checks.show(Check.POSITION, reached, most, reached != Money.OVERFLOW && reached <= most)) {
            return RejectReason.POSITION_LIMIT;
        }
        final RejectReason reason = scopeChecks.check(order);
        return reason == RejectReason.NONE && !order.restoresBalance ? budgetChecks.checkExposure(order) : reason;
    }
}
