package io.lockstep.simulation.hedge;

import io.lockstep.codecs.log.InstrumentStatus;
import io.lockstep.commands.AssignPosition;
import io.lockstep.commands.CloseTrade;
import io.lockstep.commands.ControlStrategy;
import io.lockstep.commands.HaltEntries;
import io.lockstep.commands.HaltTrading;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.SetLeverage;
import io.lockstep.commands.SetLimit;
import io.lockstep.commands.SetStop;
import io.lockstep.commands.SetTradingState;
import io.lockstep.simulation.month.StrictExchange;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.RiskScopes;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.engine.strategy.StrategyAction;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.engine.venue.LeverageRequest;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.faults.Fault;
import java.math.BigDecimal;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;

/** Begins and ends the events of a hedge world. */
final class Incidents {
    private static final String OWNER = "strategy=" + HedgeOwners.OWNER;

    private final HedgeCell cell;
    private final HedgeChecker checker;
    private final SplittableRandom random;
    private List<UnsafeBuffer> backup = List.of();

    Incidents(HedgeCell cell, HedgeChecker checker, SplittableRandom random) {
        this.cell = cell;
        this.checker = checker;
        this.random = random;
    }

    /** Only while no event lasts, so that a restore brings none back. */
    void backUp() {
        if (cell.first.events.isEmpty() && cell.second.events.isEmpty()) {
            backup = cell.log.backUp();
        }
    }

    /** The ledger does not show whose position an outside trade reduces, so the market maker's leg has none. */
    boolean isPossible(HedgeEvent event, Leg leg) {
        final boolean holds = Math.abs(leg.units()) > 2 * checker.toleratedUnits();
        return !leg.has(event)
                && switch (event) {
                    case LIQUIDATION -> holds && leg.rules.leverage() > 0;
                    case DELEVERAGING -> holds && !leg.rules.hasMaker() && !leg.rules.isSpot();
                    case OUTSIDE_TRADE -> holds && !leg.rules.hasMaker();
                    case CLOSE, ASSIGN, STOP_LOSS -> holds && leg.isBooked();
                    case WITHDRAWAL -> leg.rules.isSpot() || !leg.rules.hasMaker();
                    case STRATEGY_FAULT -> !HedgeOwners.isIncluded(cell.plan);
                    case RESTORE -> !cell.first.has(HedgeEvent.KILL) && !cell.second.has(HedgeEvent.KILL);
                    default -> true;
                };
    }

    /** Returns the action that ends the event. */
    Runnable begin(HedgeEvent event, Leg leg) {
        final String shard = "shard=" + leg.id;
        return switch (event) {
            case OUTAGE, LOST_RESPONSES, FEED_DOWN, THIN_BOOK, TREND -> () -> {};
            case MAINTENANCE -> toggle(isOn -> leg.exchange.event("maintenance=" + (isOn ? "on" : "off")));
            case GATEWAY_DOWN -> {
                leg.gateways.kill();
                yield () -> leg.gateways.start(random.nextBoolean());
            }
            case PROTOCOL_FAULTS -> toggle(isOn -> setFaults(leg, isOn));
            case REJECTIONS -> toggle(isOn -> setClosed(leg.exchange.listing(0), isOn));
            case WITHDRAWAL -> withdraw(leg);
            case POSITION_LIMIT -> limit("GROSS_EXPOSURE_UNITS account=" + leg.id, random.nextInt(100, 2_000));
            case ORDER_RATE -> {
                cell.attempt(SetLimit.class, "limit=WINDOW_NS value=10s account=" + leg.id);
                yield limit("ORDERS_PER_WINDOW account=" + leg.id, 1);
            }
            case LOSS_LIMIT -> limit("DRAWDOWN_UNITS " + (random.nextBoolean() ? OWNER : shard), 1);
            case KILL -> command(HaltTrading.class, "account=" + leg.id);
            case HALT -> command(HaltEntries.class, random.nextBoolean() ? "" : shard);
            case LIQUIDATION, DELEVERAGING, OUTSIDE_TRADE -> reduceAtVenue(event, leg);
            case CLOSE, ASSIGN, STOP_LOSS -> reduceByCommand(event, leg);
            case PAUSE -> control(StrategyAction.PAUSE);
            case STOP -> control(StrategyAction.STOP);
            case EXIT -> control(StrategyAction.GRACEFUL_EXIT);
            case FORCED_EXIT -> control(StrategyAction.FORCE_EXIT);
            case STRATEGY_FAULT ->
                toggle(isOn -> {
                    HedgeOwners.set(cell, HedgeOwners.OWNER, "faults", isOn ? "1" : "0");
                    resume();
                });
            case FAILOVER -> {
                cell.log.failOver(random.nextLong(4 * VirtualTime.SECOND));
                yield () -> {};
            }
            case RESTORE -> {
                checker.onDisturbance(true);
                checker.onResume();
                cell.restore(backup);
                yield () -> {};
            }
        };
    }

    private static Runnable toggle(Consumer<Boolean> setter) {
        setter.accept(true);
        return () -> setter.accept(false);
    }

    private Runnable command(Class<? extends OperatorCommand> type, String arguments) {
        cell.attempt(type, arguments);
        return () -> {};
    }

    private Runnable limit(String limit, int value) {
        return toggle(isOn -> cell.attempt(SetLimit.class, "limit=" + limit + (isOn ? " value=" + value : " remove")));
    }

    private static void setFaults(Leg leg, boolean areOn) {
        for (Fault fault : Fault.values()) {
            final int ppm = switch (fault.chance()) {
                case ORDER_REQUEST, EVENT -> 30_000;
                case ORDER -> 200_000;
                default -> 0;
            };
            leg.faults.rate(fault, areOn ? ppm : 0);
        }
    }

    private static void setClosed(Listing listing, boolean isClosed) {
        listing.change(listing.rules()
                .withTerms(listing.rules()
                        .terms()
                        .withStatus(isClosed ? InstrumentStatus.CLOSED : InstrumentStatus.TRADING)));
    }

    /** Leaves little more than the open orders and the margin need. */
    private Runnable withdraw(Leg leg) {
        final PaperAccount account = leg.exchange.account();
        final long freeUnits = leg.rules.isSpot()
                ? account.balance(Market.SPOT, "USDT") - account.lockedUnits("USDT")
                : leg.exchange.venue.margins().margin(account, "USDT").availableUnits();
        final BigDecimal amount = BigDecimal.valueOf(freeUnits / StrictExchange.COIN
                - random.nextInt(20, 400)
                - (leg.rules.isSpot() ? 0 : Math.max(0, leg.unrealisedUnits(cell.ticks())) / StrictExchange.COIN));
        return toggle(isOn -> leg.exchange.transfer("USDT", isOn ? amount.negate() : amount, true));
    }

    private Runnable reduceAtVenue(HedgeEvent event, Leg leg) {
        final StrictExchange exchange = leg.exchange;
        switch (event) {
            case DELEVERAGING -> exchange.event("deleverage=" + (random.nextBoolean() ? "1" : "0.4"), 0);
            case OUTSIDE_TRADE -> exchange.trade(0, leg.amount(leg.toStep(-leg.units() / random.nextInt(1, 3))));
            default -> {
                final long ticks = cell.ticks() * leg.rules.multiple();
                exchange.venue.backtestControls().revalue(exchange.listing(0), leg.units() > 0 ? ticks / 2 : 2 * ticks);
                exchange.venue.backtestControls().checkMargins(exchange.listing(0));
                exchange.venue.backtestControls().revalue(exchange.listing(0), ticks);
            }
        }
        return () -> {};
    }

    private Runnable reduceByCommand(HedgeEvent event, Leg leg) {
        final String shard = "shard=" + leg.id;
        checker.onDisturbance(true);
        switch (event) {
            case CLOSE ->
                cell.attempt(CloseTrade.class, shard + " owner=pair" + (random.nextBoolean() ? "" : " quantity=50%"));
            case ASSIGN -> cell.attempt(AssignPosition.class, shard + " from=pair to=unassigned");
            default ->
                cell.attempt(
                        SetStop.class,
                        shard + " owner=pair price="
                                + BigDecimal.valueOf(
                                        (cell.ticks() - 15L * Long.signum(leg.units())) * leg.rules.multiple(), 2));
        }
        return () -> {};
    }

    /** Returns the action that runs the strategy again. */
    Runnable control(StrategyAction action) {
        if (action == StrategyAction.FORCE_EXIT) {
            checker.onDisturbance(true);
        }
        if (action != StrategyAction.PAUSE && action != StrategyAction.STOP) {
            checker.onResume();
        }
        cell.attempt(ControlStrategy.class, OWNER + " action=" + action);
        return this::resume;
    }

    void resume() {

        if (cell.isStopped()) {
            control(StrategyAction.START);
        } else if (cell.owner().state() == StrategyState.PAUSED || cell.hasPauseAlert()) {
            control(StrategyAction.RESUME);
        }
    }

    /** Applies the manual's remedy for each reported obstacle that outlasts its event. */
    void removeObstacles() {
        final HedgedPosition position = cell.first.shard().owners().hedge(HedgeOwners.OWNER);
        final RejectReason obstacle = position == null ? RejectReason.NONE : position.obstacle();
        if (obstacle == RejectReason.SHARED_BACKSTOP || obstacle == RejectReason.LIQUIDATION_DISTANCE) {
            checker.onDisturbance(true);
            cell.legs.forEach(leg -> cell.attempt(CloseTrade.class, "owner=unassigned shard=" + leg.id));
            control(StrategyAction.GRACEFUL_EXIT);
        }
        for (Leg leg : cell.legs) {
            final LeverageRequest request = leg.shard().leverageRequest();
            if (request.exists() && !request.isPending() && request.code() != 0) {
                cell.attempt(
                        SetLeverage.class,
                        "shard=" + leg.id + " mode=" + request.mode() + " leverage=" + request.leverage());
            }
        }
    }

    /** Ends the halts whose events are over. */
    void liftHalts() {
        final RiskScopes scopes = cell.log.state().scopes();
        if (cell.legs.stream()
                .noneMatch(leg ->
                        leg.has(HedgeEvent.HALT) || leg.has(HedgeEvent.LOSS_LIMIT) || leg.has(HedgeEvent.RESTORE))) {
            lift(scopes.total(), "");
            lift(scopes.get(Scope.STRATEGY, HedgeOwners.OWNER), OWNER);
            cell.legs.forEach(leg -> lift(leg.shard().scope(), "shard=" + leg.id));
        }
        cell.legs.stream()
                .filter(leg -> !leg.has(HedgeEvent.KILL))
                .forEach(leg -> lift(scopes.get(Scope.ACCOUNT, leg.id), "account=" + leg.id));
    }

    private void lift(RiskScope scope, String name) {
        if (scope.state() != TradingState.ACTIVE) {
            cell.attempt(SetTradingState.class, "state=ACTIVE " + name);
        }
    }
}
