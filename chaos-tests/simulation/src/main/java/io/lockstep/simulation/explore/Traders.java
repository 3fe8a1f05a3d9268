package io.lockstep.simulation.explore;

import io.lockstep.commands.ClosePosition;
import io.lockstep.commands.CloseTrade;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.PlaceOrder;
import io.lockstep.commands.SetStop;
import io.lockstep.commands.json.RecordBinder;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Sends the requests of the operator and the strategy, and records those that are accepted. */
final class Traders {
    private static final String SHARD = "0";
    private static final long MAX_LOTS = 3;
    private static final long ORDER_LOTS = 2;
    private static final int MAX_MANUAL_STOPS = 2;
    private static final Map<Action, OperatorCommand> COMMANDS = Map.of(
            Action.BUY, order("BUY", ORDER_LOTS, Map.of()),
            Action.SELL, order("SELL", 1, Map.of()),
            Action.STOP, order("SELL", ORDER_LOTS, Map.of("stop", Prices.STOP)),
            Action.BRACKET,
                    order(
                            "BUY",
                            ORDER_LOTS,
                            Map.of(
                                    "price",
                                    Prices.ENTRY,
                                    "bracketTakeProfit",
                                    Prices.TARGET,
                                    "bracketStop",
                                    Prices.STOP)),
            Action.OTO, order("BUY", ORDER_LOTS, Map.of("price", Prices.ENTRY, "otoStop", Prices.STOP)),
            Action.OCO, order("SELL", ORDER_LOTS, Map.of("price", Prices.TARGET, "ocoStop", Prices.STOP)),
            Action.SET_STOP, new SetStop(SHARD, null, Long.toString(Prices.STOP)),
            Action.CLOSE_PART, new CloseTrade(SHARD, null, "1", false),
            Action.CLOSE_SHARD, new ClosePosition(SHARD, false));

    private final Setup setup;
    private final TinyCell cell;
    private final Positions positions;

    Traders(Setup setup, TinyCell cell, Positions positions) {
        this.setup = setup;
        this.cell = cell;
        this.positions = positions;
    }

    private static PlaceOrder order(String side, long lots, Map<String, Long> prices) {
        final StringBuilder json =
                new StringBuilder("{\"shard\":" + SHARD + ",\"side\":\"" + side + "\",\"quantity\":" + lots);
        prices.forEach((field, ticks) -> json.append(",\"" + field + "\":" + ticks));
        return RecordBinder.read(PlaceOrder.class, (json + "}").getBytes(StandardCharsets.UTF_8));
    }

    /** Whether the request has something to act on, and keeps its owner within three lots and two stops. */
    boolean isApplicable(Action request, Restriction restriction) {
        final Owner manual = positions.manualOwner();
        final Owner strategy = positions.strategy;
        final boolean isActive = restriction == Restriction.NONE;
        final boolean mayAddStop = manual.exits.size() < MAX_MANUAL_STOPS && positions.operator.lots() >= 0;
        final boolean isStrategyIdle =
                isActive && positions.enteringLots(strategy) == 0 && !strategy.has(exit -> !exit.isStop);
        return switch (request) {
            case BUY, BRACKET, OTO ->
                isActive
                        && positions.operator.held(1) + positions.enteringLots(positions.operator) + ORDER_LOTS
                                <= MAX_LOTS;
            case SELL -> isActive && positions.netLots() > 0;
            case STOP ->
                mayAddStop
                        && !positions.hasExit(exit -> exit.excessLots > 0)
                        && (isActive || manual.lots() >= ORDER_LOTS);
            case OCO -> mayAddStop && manual.lots() >= ORDER_LOTS && !manual.has(exit -> exit.hasTarget);
            case SET_STOP -> manual.covered(1, exit -> exit.minLots) < manual.lots();
            case CLOSE_PART -> manual.lots() != 0;
            case CLOSE_SHARD -> positions.netLots() != 0 && !positions.isShardCloseDue();
            case STRATEGY_LONG -> isStrategyIdle && strategy.lots() == 0;
            case STRATEGY_SHORT -> isStrategyIdle && strategy.lots() == 0 && !setup.isSpot();
            case STRATEGY_CLOSE -> isStrategyIdle && strategy.lots() != 0;
            default -> throw new IllegalArgumentException(request + " is not a request");
        };
    }

    /** Returns whether the request was accepted. */
    boolean send(Action request) {
        final OperatorCommand command = COMMANDS.get(request);
        if (command == null) {
            return request == Action.STRATEGY_CLOSE
                    ? closeByStrategy()
                    : enterByStrategy(request == Action.STRATEGY_LONG ? ORDER_LOTS : -1);
        }
        if (!cell.command(command)) {
            return false;
        }
        final long orderId = cell.responses.firstOrderId;
        final Owner manual = positions.manualOwner();
        switch (request) {
            case BUY -> positions.onPlainOrder(orderId, ORDER_LOTS);
            case SELL -> positions.onPlainOrder(orderId, -1);
            case BRACKET, OTO -> positions.onEntry(positions.operator, orderId, ORDER_LOTS, request == Action.BRACKET);
            case STOP, OCO -> positions.onManualStop(orderId, ORDER_LOTS, request == Action.OCO);
            case SET_STOP -> {
                final Exit stop = Exit.stop(1, manual.lots() - manual.covered(1, exit -> exit.minLots));
                stop.maxLots = manual.lots();
                positions.onTradeCommand(stop, cell.responses.outputs);
            }
            case CLOSE_PART -> {
                positions.onTradeCommand(Exit.close(Long.signum(manual.lots()), 1), cell.responses.outputs);
                if (Math.abs(manual.lots()) == 1) {
                    positions.onTradeEnded(manual);
                }
            }
            case CLOSE_SHARD -> positions.onShardClose(orderId);
            default -> throw new IllegalArgumentException(request + " is not a command");
        }
        return true;
    }

    private boolean enterByStrategy(long signedLots) {
        cell.strategy.enter(signedLots);
        positions.onEntry(positions.strategy, 0, signedLots, !setup.hasPortfolio());
        return cell.quote(Prices.START);
    }

    private boolean closeByStrategy() {
        cell.strategy.closeOneLot();
        positions.strategy.exits.add(Exit.close(Long.signum(positions.strategy.lots()), 1));
        positions.strategy.exits.getLast().isStrategyClose = true;
        return cell.quote(Prices.START);
    }
}
