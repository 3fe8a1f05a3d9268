package io.lockstep.simulation.stops;

import io.lockstep.codecs.log.BotDecisionDecoder;
import io.lockstep.codecs.log.IntentKind;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.log.StrategyCommandDecoder;
import io.lockstep.simulation.stops.Verdicts.Duty;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.Exemption;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.VirtualTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Checks {@link Checker#FINISHED}: an accepted close finishes or alerts, and a closed trade stays closed. */
final class CloseRules {
    private static final Duty FINISH = new Duty(Checker.FINISHED, 3 * VirtualTime.SECOND, "does not finish");
    private static final Duty ALERT = new Duty(Checker.FINISHED, 4 * VirtualTime.SECOND, "is delayed without an alert");
    private static final Duty LEAVE =
            new Duty(Checker.FINISHED, 2 * VirtualTime.SECOND, "stays, although its trade was closed");

    /** Any reduction of the position counts towards it. */
    private static final class Close {
        final String command;
        final Holding holding;
        final int side;
        final LongSupplier heldLots;
        long lastLots;
        long leftLots;

        Close(String command, Holding holding, int side, LongSupplier heldLots, long lots) {
            this.command = command;
            this.holding = holding;
            this.side = side;
            this.heldLots = heldLots;
            lastLots = heldLots.getAsLong();
            leftLots = Math.min(lots, lastLots);
        }

        @Override
        public String toString() {
            return command + " of " + holding;
        }
    }

    private final CellRecord cell;
    private final List<Close> closes = new ArrayList<>();
    private final Map<Holding, Integer> sides = new HashMap<>();

    /** The entries that were open when their trade ended. */
    private final Set<Order> additions = new HashSet<>();

    /** For owners whose targets are in the log: the side of a trade that has ended since the last one, or 0. */
    private final Map<Holding, Integer> endedSides = new HashMap<>();

    /** The owners whose own orders have filled since the last review. */
    private final Set<Holding> traders = new HashSet<>();

    CloseRules(CellRecord cell) {
        this.cell = cell;
    }

    void onRequest(Order order) {
        if (order.isShardClose() && cell.checksOutcomes()) {
            closes.add(new Close(
                    "close --shard",
                    order.holding,
                    order.side,
                    () -> order.holding.shard.against(order.side),
                    order.requestedLots));
        }
    }

    void onClose(Holding holding, long lots) {
        begin("close", holding, lots);
    }

    /** A later command replaces an exit. */
    void onCommand(StrategyCommandDecoder command) {
        closes.removeIf(each -> each.holding.owner == command.strategyId() && each.command.equals("exit"));
        if (command.action() == StrategyAction.FORCE_EXIT
                || (command.action() == StrategyAction.GRACEFUL_EXIT
                        && !cell.setup.patientStrategies().contains(command.strategyId()))) {
            cell.holdings()
                    .filter(each -> each.owner == command.strategyId())
                    .forEach(each -> begin("exit", each, Math.abs(each.lots())));
        }
    }

    private void begin(String command, Holding holding, long lots) {
        final int side = holding.exitSide();
        if (cell.checksOutcomes() && holding.shard.inSteps(lots) > 0) {
            closes.removeIf(each -> each.holding == holding && each.command.equals(command));
            closes.add(new Close(command, holding, side, () -> holding.against(side), lots));
            if (lots >= holding.shard.inSteps(holding.against(side))) {
                end(holding, -side);
            }
        }
    }

    /** An operator has cancelled or amended an order that may be closing this position. */
    void onCancel(Holding holding) {
        closes.removeIf(each -> each.holding == holding);
    }

    void onDecision(BotDecisionDecoder decision) {
        decision.intents().forEach(intent -> {
            if (intent.kind() == IntentKind.TARGET_LOTS) {
                onTarget(intent.shardId(), decision.strategyId());
            }
        });
    }

    void onTarget(int shardId, int owner) {
        endedSides.put(cell.shards.get(shardId).holding(owner), 0);
    }

    /** An addition's late fill is closed too, unless a portfolio may have set a new target since. */
    void onFill(@Nullable Order order, long lots) {
        if (order == null) {
            return;
        }
        final Holding holding = order.holding;
        traders.add(holding);
        if (additions.contains(order) && (!holding.isPortfolio || endedSides.getOrDefault(holding, 0) == order.side)) {
            closes.add(new Close(
                    "the close of a late fill", holding, -order.side, () -> holding.against(-order.side), lots));
        }
    }

    void review(ShardRecord shard, List<UserView.Position> listed) {
        closes.removeIf(each -> each.holding.shard == shard && isFinished(each, listed));
        for (Holding holding : shard.holdings) {
            final int side = Long.signum(shard.inSteps(holding.lots()));
            final int before = Objects.requireNonNullElse(sides.put(holding, side), 0);
            if (!traders.remove(holding) && before != 0 && side == 0 && !holding.isOperator()) {
                end(holding, before);
            }
            if (side != 0 && closes.stream().noneMatch(each -> each.holding == holding)) {
                endedSides.replace(holding, 0);
            }
            holding.orders.stream().filter(CloseRules::isEntry).forEach(this::reviewEntry);
        }
    }

    private void end(Holding holding, int side) {
        endedSides.replace(holding, side);
        holding.orders.stream()
                .filter(each -> isEntry(each)
                        && each.side == side
                        && !(holding.isOperator() && holding.shard.isSpot && side < 0))
                .forEach(additions::add);
    }

    private static boolean isEntry(Order order) {
        return order.isOpenEntry() && !order.isExit();
    }

    private void reviewEntry(Order entry) {
        if (!additions.contains(entry)
                && endedSides.getOrDefault(entry.holding, 0) == entry.side
                && entry.heldLots() == 0) {
            cell.verdicts.fail(Checker.FINISHED, entry + " opens a closed trade again, without a new target");
        } else if (additions.contains(entry) && !entry.awaitsVenue()) {
            cell.verdicts.owe(entry, LEAVE, entry.holding.shard.hasGateway ? Set.of() : Set.of(Exemption.NO_GATEWAY));
        }
    }

    private boolean isFinished(Close close, List<UserView.Position> listed) {
        final ShardRecord shard = close.holding.shard;
        final long heldLots = close.heldLots.getAsLong();
        close.leftLots -= Math.max(0, close.lastLots - heldLots);
        close.lastLots = heldLots;
        final long certainLots = close.leftLots - Math.ceilDiv(shard.dustUnits, TradedWorld.UNITS_PER_LOT);
        if (shard.inSteps(close.leftLots) <= 0 || shard.isBelowMinimum(close.side, certainLots, shard.bidTicks)) {
            return true;
        }
        cell.verdicts.owe(close, FINISH, new ExitRules(cell).causes(close.holding, close.side, close.leftLots));
        if (listed.stream().noneMatch(UserView.Position::hasAlert)
                && shard.orders().noneMatch(each -> each.side == close.side && each.isDue() && each.liveLots > 0)) {
            cell.verdicts.owe(close, ALERT, Set.of());
        }
        return false;
    }
}
