package io.lockstep.simulation.model;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.ExecutionKind;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.RequestState;
import io.lockstep.statemachine.engine.order.TimeInForce;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import org.jspecify.annotations.Nullable;

/** The life of an order: its attempts one after the other, and what it does to the others of its list. */
final class ModelWorker {
    private final ModelWorld world;
    private static final long TRY_AGAIN_NS = 1_000_000_000;

    private final ModelRisk risk;
    private final ModelBrackets brackets;
    private final ModelStops stops;
    private final ModelRetries retries;
    final ModelExits exits;

    ModelWorker(ModelWorld world, ModelRisk risk) {
        this.world = world;
        this.risk = risk;
        exits = new ModelExits(world, this);
        brackets = new ModelBrackets(world, this);
        stops = new ModelStops(world, this);
        retries = new ModelRetries(world, risk, this);
    }

    /** A new order whose terms were checked. */
    void begin(ModelOrder order, boolean held) {
        order.held = held;
        if (order.leg.timeInForce() == TimeInForce.GTD) {
            order.expiry = world.schedule(order.leg.expires(), Alarm.Kind.ORDER_EXPIRES, order.id);
        }
        if (!held && order.triggered) {
            start(order);
        }
    }

    void release(ModelOrder order) {
        order.held = false;
        if (order.triggered) {
            checkAndStart(order);
        }
    }

    /** Its price has come; while its partner may still fill it waits for that to leave the book. */
    void trigger(ModelOrder order) {
        final ModelOrder partner = open(order.partner);
        final ModelOrder kept =
                partner != null && !partner.triggered && exits.survives(partner, order) ? partner : null;
        if (ModelBrackets.isExit(order)) {
            ModelBrackets.others(order).stream()
                    .filter(other -> other != kept)
                    .forEach(other -> end(other, RejectReason.LIST_ENDED));
            order.waits = ModelBrackets.others(order).stream().anyMatch(other -> other != kept);
        } else if (partner != null && kept == null) {
            end(partner, RejectReason.LIST_ENDED);
            order.waits = !partner.hasEnded();
        }
        order.triggered = true;
        if (!order.waits) {
            checkAndStart(order);
        }
    }

    void checkAndStart(ModelOrder order) {
        if (exits.retires(order)) {
            return;
        }
        order.waits = false;
        world.unschedule(order.slice);
        order.slice = null;
        final boolean persists = exits.persists(order);
        if (persists) {
            exits.fit(order);
        }
        if (!persists && ModelBrackets.isExit(order)) {
            brackets.fit(order);
        } else if (stops.isReliedOn(order)) {
            stops.fit(order);
        }
        if (stops.closes(order) && stops.mustWait(order)) {
            order.waits = true;
            return;
        }
        final RejectReason reason = risk.checkStart(order);
        if (reason != RejectReason.NONE) {
            refuse(order, reason);
        } else {
            order.reason = RejectReason.NONE;
            start(order);
        }
    }

    private void refuse(ModelOrder order, RejectReason reason) {
        if (exits.outlasts(order, reason) || stops.mayPass(order, reason)) {
            order.started = false;
            final boolean displaces =
                    exits.persists(order) && exits.displace(order.shard, order.strategy, order.leg, order.leaves());
            tryLater(
                    order, displaces ? RejectReason.REDUCE_ONLY : reason, displaces ? TRY_AGAIN_NS / 10 : TRY_AGAIN_NS);
        } else {
            ended(order, OrderState.CANCELLED, reason);
        }
    }

    private void tryLater(ModelOrder order, RejectReason reason, long pauseNs) {
        order.waits = true;
        order.started = false;
        order.state = OrderState.WAITING;
        order.reason = reason;
        world.unschedule(order.slice);
        order.slice = world.schedule(world.nowNs + pauseNs, Alarm.Kind.SLICE, order.id);
    }

    /** What it was to do later is due. */
    void alarm(ModelOrder order) {
        if (order.waits) {
            checkAndStart(order);
        } else if (order.pauses) {
            retries.resume(order);
        } else if (order.aim != ModelOrder.Aim.END) {
            slice(order);
        }
    }

    private void start(ModelOrder order) {
        order.started = true;
        if (order.leg.algorithm() == Algorithm.TWAP) {
            slice(order);
        } else {
            place(order, order.nextPart());
        }
    }

    /** The next slice is due; one whose predecessor is still on its way is made up for by those behind it. */
    private void slice(ModelOrder order) {
        final long share = order.nextSlice();
        order.slice = null;
        order.slicesLeft--;
        if (order.slicesLeft > 0) {
            final long interval = order.leg.duration() / order.leg.slices();
            order.slice = world.schedule(world.nowNs + interval, Alarm.Kind.SLICE, order.id);
        }
        if (order.isLive()) {
            return;
        }
        final RejectReason reason = share == 0 ? RejectReason.QUANTITY_BELOW_MINIMUM : risk.checkAttempt(order, share);
        if (reason == RejectReason.NONE) {
            place(order, share);
        } else if (order.slice == null) {
            ended(order, OrderState.EXPIRED, reason);
        }
    }

    void place(ModelOrder order, long lots) {
        order.started = true; // a fill that is told late may end the wait for another try
        order.beginAttempt(exits.prepare(order, lots), world.nowNs);
        order.shard.account.requests++;
        world.count(RiskLimit.ORDERS_PER_WINDOW, order.shard, order.strategy);
    }

    /** It is to end as soon as nothing of it is at the venue. */
    void end(ModelOrder order, RejectReason reason) {
        if (order.hasEnded()) {
            return;
        }
        if (order.aim == ModelOrder.Aim.END) {
            askToCancel(order);
            return;
        }
        order.aim = ModelOrder.Aim.END;
        order.reason = reason;
        if (order.isLive()) {
            askToCancel(order);
        } else {
            ended(order, order.expired ? OrderState.EXPIRED : OrderState.CANCELLED, reason);
        }
    }

    /** It is to have another price and quantity: at once, or when its attempt is off the book. */
    void change(ModelOrder order, long price, long quantity) {
        if (order.isLive()) {
            order.aim = ModelOrder.Aim.CHANGE;
            order.aimPrice = price;
            order.aimQuantity = quantity;
            askToCancel(order);
        } else {
            order.price = price;
            order.quantity = quantity;
        }
    }

    /** What the venue has, or may have, it is asked to cancel, where it is to go and nobody asks already. */
    void askToCancel(ModelOrder order) {
        final boolean mayBeThere = switch (order.attemptState) {
            case WORKING, PARTIALLY_FILLED, IN_DOUBT -> true;
            default -> false;
        };
        if (mayBeThere && order.aim != ModelOrder.Aim.FILL && order.cancel != RequestState.PENDING) {
            order.cancel = RequestState.PENDING;
            order.shard.account.requests++;
        }
    }

    /** Its attempt has entered a state. */
    void enter(ModelOrder order, OrderState next, ExecutionKind event) {
        order.attemptState = next;
        if (order.place == RequestState.PENDING || order.place == RequestState.IN_DOUBT) {
            order.place = switch (event) {
                case ACCEPTED, FILL, CANCELLED, EXPIRED -> RequestState.DONE;
                case REJECTED -> RequestState.REFUSED;
                case NOT_SENT, ABSENT -> RequestState.NOT_SENT;
                case IN_DOUBT -> RequestState.IN_DOUBT;
                case CANCEL_REJECTED -> order.place;
            };
        }
        if (order.cancel == RequestState.PENDING && !order.isLive()) {
            order.cancel = RequestState.DONE;
        } else if (order.cancel == RequestState.PENDING && event == ExecutionKind.CANCEL_REJECTED) {
            order.cancel = RequestState.REFUSED;
        }
        final boolean makesRoom = !order.isLive() && ModelBrackets.isExit(order);
        if (event != ExecutionKind.CANCEL_REJECTED) {
            goOn(order);
        }
        if (makesRoom) {
            exits.startCloses(order.shard);
        }
    }

    /** Something of it has changed: what comes next. */
    void goOn(ModelOrder order) {
        if (order.hasEnded()) {
            order.state = order.leaves() <= 0 ? OrderState.FILLED : order.state;
            return;
        }
        if (order.waits) {
            world.unschedule(order.slice);
            order.waits = false;
        }
        retries.interrupt(order);
        if (order.isLive()) {
            order.takeBackExcess();
            final boolean isPart = order.attemptState == OrderState.WORKING && !order.fills.isEmpty();
            order.state = isPart ? OrderState.PARTIALLY_FILLED : order.attemptState;
            askToCancel(order);
            return;
        }
        final boolean wasToChange = order.aim == ModelOrder.Aim.CHANGE;
        if (wasToChange) {
            order.aim = ModelOrder.Aim.FILL;
            order.price = order.aimPrice;
            order.quantity = order.aimQuantity;
        }
        if (order.leaves() <= 0) {
            ended(order, OrderState.FILLED, RejectReason.NONE);
        } else if (order.aim == ModelOrder.Aim.END) {
            ended(order, order.expired ? OrderState.EXPIRED : OrderState.CANCELLED, order.reason);
        } else if (order.leg.algorithm() == Algorithm.TWAP
                && (wasToChange || order.attemptState != OrderState.REJECTED)) {
            awaitSlice(order);
        } else if (!wasToChange && exits.restsAgain(order)) {
            tryLater(order, RejectReason.NONE, TRY_AGAIN_NS);
        } else if (!wasToChange && retries.applyTo(order) && !stops.isReliedOn(order)) {
            retries.pause(order);
        } else {
            nextOrEnd(order, wasToChange || (order.attemptFilled > 0 && order.started && exits.isResent(order)));
        }
    }

    private void awaitSlice(ModelOrder order) {
        if (order.slice == null) {
            ended(order, OrderState.EXPIRED, RejectReason.NONE);
        } else {
            order.state = OrderState.WAITING;
        }
    }

    private void nextOrEnd(ModelOrder order, boolean isChanged) {
        final boolean isRetry = !isChanged
                && (order.attemptState == OrderState.EXPIRED || order.attemptState == OrderState.NOT_SENT)
                && order.retriesLeft > 0;
        if (!isChanged
                && !isRetry
                && (order.retriesLeft > 0 || exits.isResent(order) || order.attemptState == OrderState.NOT_SENT)
                && stops.isReliedOn(order)
                && order.attemptState != OrderState.FILLED) {
            order.retriesLeft = Math.max(0, order.retriesLeft - 1);
            tryLater(order, RejectReason.NONE, TRY_AGAIN_NS);
            return;
        }
        if (!isChanged && !isRetry && order.attemptState != OrderState.FILLED) {
            ended(order, order.attemptState, ModelRetries.cause(order));
            return;
        }
        order.retriesLeft -= isRetry ? 1 : 0;
        if (exits.retires(order)) {
            return;
        }
        final RejectReason reason =
                exits.wouldOversell(order) ? RejectReason.REDUCE_ONLY : risk.checkAttempt(order, order.nextPart());
        if (reason == RejectReason.NONE) {
            place(order, order.nextPart());
        } else {
            refuse(order, reason);
        }
    }

    void ended(ModelOrder order, OrderState state, RejectReason reason) {
        world.unschedule(order.expiry);
        world.unschedule(order.slice);
        order.held = false;
        order.waits = false;
        order.state = state;
        order.reason = reason;
        world.moveToEnded(order);
        tellList(order);
    }

    private void tellList(ModelOrder order) {
        if (order.list == ListKind.BRACKET) {
            brackets.ended(order);
            return;
        }
        final ModelOrder partner = open(order.partner);
        if (partner != null
                && order.state == OrderState.FILLED
                && order.aim != ModelOrder.Aim.END
                && !exits.survives(partner, order)) {
            end(partner, RejectReason.LIST_ENDED);
        } else if (partner != null && partner.waits) {
            checkAndStart(partner);
        }
        final ModelOrder child = open(order.child);
        if (child != null && child.held) {
            parentEnded(order, child);
        }
        final ModelOrder parent = open(order.parent);
        if (parent != null && !order.fills.isEmpty()) {
            end(parent, RejectReason.LIST_ENDED);
        }
    }

    private void parentEnded(ModelOrder parent, ModelOrder child) {
        if (parent.fills.isEmpty()) {
            end(child, RejectReason.LIST_ENDED);
        } else {
            child.quantity = Math.min(child.quantity, parent.filled());
            release(child);
        }
    }

    /** More of it was filled: what that means for the others of its list. */
    void tellListOfFill(ModelOrder order, long lots) {
        if (order.list == ListKind.BRACKET) {
            brackets.filled(order, lots);
            return;
        }
        final ModelOrder partner = open(order.partner);
        if (partner == null) {
            return;
        }
        if (order.list == ListKind.OCO && order.aim != ModelOrder.Aim.END && !exits.survives(partner, order, lots)) {
            end(partner, RejectReason.LIST_ENDED);
        } else {
            resize(partner, partner.wanted() - lots);
        }
    }

    void resize(ModelOrder order, long quantity) {
        if (order.hasEnded() || order.aim == ModelOrder.Aim.END) {
            return;
        }
        if (quantity <= order.filled()) {
            end(order, RejectReason.LIST_ENDED);
        } else {
            change(order, order.aim == ModelOrder.Aim.CHANGE ? order.aimPrice : order.price, quantity);
        }
    }

    private @Nullable ModelOrder open(@Nullable ModelOrder order) {
        return order == null || order.hasEnded() ? null : order;
    }
}
