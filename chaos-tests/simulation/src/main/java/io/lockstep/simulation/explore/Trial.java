package io.lockstep.simulation.explore;

import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.commands.HaltTrading;
import io.lockstep.commands.SetTradingState;
import io.lockstep.statemachine.engine.order.NotSentCause;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.risk.TradingState;
import java.util.List;
import java.util.Queue;

/** Runs one sequence on a new cell and venue, and acts as the gateway between them. A violated rule throws a {@link Verdict}. */
final class Trial implements TinyVenue.Reports {
    /** The time within which a promise must be fulfilled while the venue responds. It exceeds the longest pause between a stop's attempts. */
    private static final int DEADLINE_SECONDS = 10;

    private static final int REJECTION_CODE = -2010;
    private static final long MAX_OUTSIDE_LOTS = 3;

    private final Setup setup;
    private final TinyCell cell;
    private final TinyVenue venue;
    private final Positions positions;
    private final Traders traders;
    private final Rules rules;
    private Restriction restriction = Restriction.NONE;
    private boolean isDelayed;

    Trial(Setup setup, int level) {
        this.setup = setup;
        cell = new TinyCell(setup, level);
        venue = new TinyVenue(setup, this);
        positions = new Positions(setup);
        traders = new Traders(setup, cell, positions);
        rules = new Rules(setup, positions, venue);
    }

    void transcribe(List<String> lines) {
        cell.transcribe(lines);
    }

    String describePositions() {
        final List<OwnedPosition> listed = cell.positions();
        return "expected: operator " + positions.operator.lots() + ", strategy " + positions.strategy.lots()
                + "; listed: operator " + Rules.listedLots(listed, false) + ", strategy "
                + Rules.listedLots(listed, true);
    }

    boolean isApplicable(Action action) {
        final boolean hasRestingEntry = venue.restingLots(VenueOrder.Type.LIMIT, 1) > positions.strategy.held(-1);
        return switch (action) {
            case TOUCH_ENTRY -> hasRestingEntry;
            case TOUCH_TARGET ->
                venue.restingLots(VenueOrder.Type.LIMIT, -1) > 0
                        || positions.hasExit(exit -> exit.hasTarget && exit.direction > 0 && !exit.isTargetReached);
            case DIP -> positions.hasExit(exit -> exit.direction > 0 && !exit.isTriggered);
            case GAP -> venue.restingLots(VenueOrder.Type.BACKSTOP, -1) > 0;
            case OUTSIDE_SALE ->
                setup.isSpot()
                        ? venue.unlockedLots() > 0 && (positions.netLots() > 0 || positions.hasExit(_ -> true))
                        : positions.netLots() > 0;
            case HALT, KILL, KILL_FILE ->
                restriction == Restriction.NONE
                        && (positions.hasExit(_ -> true) || hasRestingEntry || venue.hasRequests());
            case RESUME -> restriction != Restriction.NONE;
            case DELAY -> !isDelayed;
            case RESPOND -> venue.hasRequests();
            default -> traders.isApplicable(action, restriction);
        };
    }

    /** Returns false if the action was rejected; the trial cannot continue then. */
    boolean perform(Action action) {
        switch (action) {
            case TOUCH_ENTRY -> visit(Prices.ENTRY);
            case TOUCH_TARGET -> visit(Prices.TARGET);
            case DIP -> visit(Prices.BELOW_STOP);
            case GAP -> visit(Prices.BELOW_BACKSTOP);
            case OUTSIDE_SALE ->
                venue.tradeOutside(setup.isSpot() ? -Math.min(MAX_OUTSIDE_LOTS, venue.unlockedLots()) : -1);
            case HALT -> restrict(Restriction.HALT);
            case KILL -> restrict(Restriction.KILL);
            case KILL_FILE -> restrict(Restriction.KILL_FILE);
            case RESUME -> resume();
            case DELAY, RESPOND -> isDelayed = action == Action.DELAY;
            default -> {
                if (!traders.send(action)) {
                    return false;
                }
            }
        }
        settle();
        return true;
    }

    /** The price crosses the stops of long positions, the venue responds, and a kill ends. Then it crosses those of short positions. */
    void finish() {
        movePrice(Prices.BELOW_STOP);
        isDelayed = false;
        settle();
        if (restriction.suspendsExits()) {
            resume();
            settle();
        }
        movePrice(Prices.ABOVE_SHORT_STOP);
        settle();
    }

    private void restrict(Restriction next) {
        restriction = next;
        positions.onRestriction(next);
        if (next == Restriction.HALT) {
            cell.closeGate();
        } else if (next == Restriction.KILL) {
            Verdict.require(cell.command(new HaltTrading(null, null, null, false)), "rule 7: kill was rejected");
        } else {
            venue.cancelLimitOrders();
            cell.renewLease(true);
        }
    }

    private void resume() {
        if (restriction == Restriction.KILL_FILE) {
            cell.renewLease(false);
        } else {
            final String shard = restriction == Restriction.HALT ? "0" : null;
            Verdict.require(
                    cell.command(new SetTradingState(TradingState.ACTIVE, shard, null, null)),
                    "rule 7: unkill was rejected");
        }
        restriction = Restriction.NONE;
    }

    private void visit(long priceTicks) {
        movePrice(priceTicks);
        if (!isDelayed) {
            venue.respond();
        }
        movePrice(Prices.START);
    }

    private void movePrice(long priceTicks) {
        if (priceTicks >= Prices.TARGET) {
            final boolean mustFill = !isDelayed && !restriction.suspendsExits();
            positions.operator.onTargetPrice(mustFill);
            positions.strategy.onTargetPrice(mustFill);
        }
        venue.movePrice(priceTicks);
        publishPrice();
        venue.triggerBackstops();
    }

    private void publishPrice() {
        triggerStops();
        cell.publish(venue.priceTicks());
        relay();
    }

    private void triggerStops() {
        for (Owner owner : List.of(positions.operator, positions.strategy)) {
            owner.onPrice(venue.priceTicks(), positions.enteringLots(owner) > 0, restriction == Restriction.KILL_FILE);
        }
    }

    /** Unless the venue delays its responses, lets at least a second pass, and waits until every promise is fulfilled. */
    private void settle() {
        relay();
        if (isDelayed) {
            return;
        }
        venue.respond();
        for (int seconds = 1; ; seconds++) {
            cell.advanceOneSecond();
            cell.renewLease(restriction == Restriction.KILL_FILE);
            publishPrice();
            venue.respond();
            final String outstanding = rules.outstanding(restriction);
            if (outstanding == null) {
                break;
            }
            Verdict.require(seconds < DEADLINE_SECONDS, outstanding);
        }
        if (restriction.suspendsExits()) {
            rules.checkAlerts(cell.positions(), restriction);
        } else {
            positions.onSettled();
        }
    }

    private void relay() {
        final Queue<Responses.Output> outputs = cell.responses.outputs;
        if (outputs.isEmpty()) {
            return;
        }
        final List<Responses.Output> batch = List.copyOf(outputs);
        outputs.clear();
        // An order's status names its owner, but follows its request.
        for (Responses.Output output : batch) {
            if (output instanceof Responses.OrderStatus status) {
                positions.onOrderStatus(status);
            }
        }
        for (Responses.Output output : batch) {
            if (output instanceof Responses.Place place) {
                send(place.order());
            } else if (output instanceof Responses.Cancel cancel) {
                venue.cancel(cancel.orderId(), cancel.attempt());
            }
        }
        relay();
    }

    private void send(VenueOrder order) {
        rules.checkSent(order, restriction);
        if (restriction == Restriction.KILL_FILE && order.type != VenueOrder.Type.BACKSTOP) {
            cell.report(order, ExecutionKind.NOT_SENT, NotSentCause.KILL_FILE.code());
        } else {
            venue.place(order);
        }
    }

    @Override
    public void onStatus(VenueOrder order, ExecutionKind kind) {
        if (kind == ExecutionKind.REJECTED && order.type == VenueOrder.Type.MARKET && !setup.hasPortfolio()) {
            positions.strategy.waiveStrategyCloses();
        }
        cell.report(order, kind, kind == ExecutionKind.REJECTED ? REJECTION_CODE : 0);
        relay();
    }

    @Override
    public void onFill(VenueOrder order, long lots, long priceTicks) {
        cell.reportFill(order, lots, priceTicks);
        final List<OwnedPosition> listed = cell.positions();
        positions.onFill(order, lots, listed);
        rules.checkOwners(listed);
        if (priceTicks == venue.priceTicks()) {
            triggerStops();
        }
        relay();
    }
}
