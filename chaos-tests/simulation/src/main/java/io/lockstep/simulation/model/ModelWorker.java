package io.lockstep.simulation.model;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.ExecutionKind;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.RequestState;
import io.lockstep.statemachine.engine.order.TimeInForce;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The life of an order: its attempts one after the other, and what it does to the others of its list. */
final class ModelWorker {
    private final ModelWorld world;

    private final ModelRisk risk;

    private final ModelRetries retries;
    final ModelReductions reductions;

    ModelWorker(ModelWorld world, ModelRisk risk) {
        this.world = world;
        this.risk = risk;
        reductions = new ModelReductions(world);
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
        if (partner != null) {
            end(partner, RejectReason.LIST_ENDED);
        }
        order.triggered = true;
        checkAndStart(order);
    }

    void checkAndStart(ModelOrder order) {
        order.waits = order.partner != null && order.partner.reserved() > 0;
        if (order.waits || retires(order)) {
            return;
        }
        final RejectReason reason = risk.checkStart(order);
        if (reason != RejectReason.NONE) {
            ended(order, OrderState.CANCELLED, reason);
        } else {
            order.reason = RejectReason.NONE;
            start(order);
        }
    }

    /** Before an attempt: an order from before a loss of records ends, and a reduction is limited to its position. Returns whether it ended. */
    boolean retires(ModelOrder order) {
        if (order.id <= world.lostOrderIds) {
            end(order, RejectReason.NONE);
        } else if (order.isReduction) {
            final long lots = Math.min(reductions.closable(order), reductions.freeFor(order));
            final long rounded = lots - lots % ModelReductions.step(order.shard);
            if (lots < order.leaves() && rounded <= 0) {
                end(order, RejectReason.REDUCE_ONLY);
            } else if (lots < order.leaves()) {
                order.quantity = order.filled() + rounded;
            }
        }
        return order.hasEnded();
    }

    /** A market order that closes is sent in parts, and cancels our orders that it would trade with. */
    private long prepare(ModelOrder order, long lots) {
        final ModelRisk.Wish wish =
                new ModelRisk.Wish(order.shard, order.strategy, order.leg, order.price, lots, order.reserved(), order);
        if (!reductions.closesAtMarket(wish)) {
            return lots;
        }
        final long part = reductions.part(wish).lots();
        world.open.values().stream()
                .filter(other -> other.aim != ModelOrder.Aim.END && wish.hits(other))
                .forEach(other -> end(other, RejectReason.SELF_TRADE));
        return part;
    }

    /** Reductions may ask for no more than there is to close, the oldest first. An operator's closes of the shard are counted apart. */
    void trimReductions() {
        final Map<List<Object>, Long> claimed = new HashMap<>();
        for (ModelOrder order : List.copyOf(world.open.values())) {
            if (order.isReduction && order.reserved() > 0 && order.aim != ModelOrder.Aim.END) {
                final List<Object> position =
                        List.of(order.shard, order.strategy, order.leg.side(), order.reducesAnyOwner());
                final long free = world.closable(order.shard, order.strategy, order.leg.side())
                        - claimed.getOrDefault(position, 0L);
                final long rounded = order.isAtMarket() ? free - free % ModelReductions.step(order.shard) : free;
                final long kept = rounded - rounded % order.shard.instrument.rules.quantityStepLots();
                if (order.wantedLeft() > Math.max(0, free) && kept <= 0) {
                    end(order, RejectReason.REDUCE_ONLY);
                    continue;
                } else if (order.wantedLeft() > Math.max(0, free)) {
                    resize(order, order.filled() + kept);
                }
                claimed.merge(position, Math.max(0, order.wantedLeft()), Long::sum);
            }
        }
    }

    /** What it was to do later is due. */
    void alarm(ModelOrder order) {
        if (order.pauses) {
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
        order.started = true;
        order.beginAttempt(prepare(order, lots), world.nowNs);
        order.shard.account.requests++;
        if (order.shard.account.withheld != null) {
            order.shard.account.withheld.add(order.id);
        }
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

        if (event != ExecutionKind.CANCEL_REJECTED) {
            goOn(order);
        }
    }

    /** Something of it has changed: what comes next. */
    void goOn(ModelOrder order) {
        if (order.hasEnded()) {
            order.state = order.leaves() <= 0 ? OrderState.FILLED : order.state;
            return;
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

        } else if (!wasToChange && retries.applyTo(order)) {
            retries.pause(order);
        } else {
            nextOrEnd(order, wasToChange);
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

        if (!isChanged && !isRetry && order.attemptState != OrderState.FILLED) {
            ended(order, order.attemptState, ModelRetries.cause(order));
            return;
        }
        order.retriesLeft -= isRetry ? 1 : 0;
        if (retires(order)) {
            return;
        }
        final RejectReason reason = risk.checkAttempt(order, order.nextPart());
        if (reason == RejectReason.NONE) {
            place(order, order.nextPart());
        } else {
            ended(order, OrderState.CANCELLED, reason);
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

        final ModelOrder partner = open(order.partner);
        if (partner != null && partner.waits) {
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

        final ModelOrder partner = open(order.partner);
        if (partner == null) {
            return;
        }
        if (order.aim != ModelOrder.Aim.END) {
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
