package io.lockstep.simulation.month;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.commands.ControlStrategy;
import io.lockstep.commands.DefineStrategy;
import io.lockstep.commands.SetParameter;
import io.lockstep.commands.SetTradingState;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.statemachine.engine.strategy.StrategyAction;
import io.lockstep.venue.faults.FaultPlan;
import java.util.List;

/** A month's hedged position. Its first leg shares the account that has the events, and its second is a perpetual at the next exchange. */
final class MonthHedge {
    static final int FIRST = MonthWorld.SYMBOLS - 1;
    private static final int SECOND = MonthWorld.SYMBOLS;
    private static final String NAME = "pair";
    /** Two lots of 0.001: each leg rounds once. */
    private static final long TOLERATED_UNITS = StrictExchange.COIN / 500;

    private final MonthCell cell;
    private final StrictExchange other;
    private int targetCoins;

    MonthHedge(MonthCell cell) {
        this.cell = cell;
        final List<String> names = VenueRegistry.names();
        final int index =
                names.indexOf(VenueRegistry.exchange(cell.exchange.market).name());
        final Venue market = TradedWorld.markets(VenueRegistry.named(names.get((index + 1) % names.size())))
                .get(1);
        other = new StrictExchange(
                cell.time,
                List.of(StrictExchange.rules(market, SECOND, StrictExchange.coin(FIRST))),
                StrictExchange.FEES,
                0,
                FaultPlan.none());
    }

    void start() {
        cell.addShard(FIRST);
        cell.addExchange(other);
        cell.command(new DefineStrategy("1", NAME, "manual", Integer.toString(FIRST), Integer.toString(SECOND)));
        cell.command(new SetParameter(NAME, "slices", "2"));
        cell.command(new SetParameter(NAME, "makerForNs", "0s"));
        cell.command(new SetParameter(NAME, "cooldownNs", "5s"));
        cell.command(new ControlStrategy(NAME, StrategyAction.START));
    }

    /** The first slice is in flight when the day's event begins. */
    void resize() {
        targetCoins = targetCoins % 3 + 1;
        cell.command(new SetParameter(NAME, "targetLots", Integer.toString(targetCoins)));
        cell.publishPrices();
        cell.tick();
    }

    void deleverage() {
        verify();
        other.event("deleverage=0.5", 0);
        cell.await(60, "the first leg's reduction after auto-deleveraging", this::isBalanced);
        cell.command(SetTradingState.class, "state=ACTIVE shard=" + SECOND);
    }

    void verify() {
        cell.await(
                120,
                "a balanced hedged position at its target",
                () -> isBalanced()
                        && Math.abs(cell.exchange.heldUnits(FIRST) - targetCoins * StrictExchange.COIN)
                                <= TOLERATED_UNITS);
    }

    private boolean isBalanced() {
        return Math.abs(cell.exchange.heldUnits(FIRST) + other.heldUnits(0)) <= TOLERATED_UNITS;
    }
}
