package io.lockstep.gatewayingress.command;

import io.lockstep.commands.AmendOrder;
import io.lockstep.commands.CancelAll;
import io.lockstep.commands.CancelOrder;
import io.lockstep.commands.ClosePosition;
import io.lockstep.commands.CloseTrade;
import io.lockstep.commands.InvalidCommandException;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.PlaceOrder;
import io.lockstep.commands.SetStop;
import io.lockstep.commands.validation.CommandValidator;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.TriggerBy;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands that place, amend and cancel orders. */
@SuppressWarnings("NullAway.Init")
final class OrderCommands {
    private OrderCommands() {}

    @Command(
            name = "submit",
            description =
                    "Submits an order, subject to the risk checks. Without --price and --type it is a market order.")
    static final class Submit extends Subcommand.Binding {
        @Option(
                names = "--shard",
                required = true,
                paramLabel = "SHARD",
                description = "The pair, such as BTCUSDT, or a shard's name or number.")
        String shard;

        @Parameters(index = "0", paramLabel = "SIDE", description = "${COMPLETION-CANDIDATES}")
        Side side;

        @Parameters(
                index = "1",
                paramLabel = "QUANTITY",
                description = "In the base asset, or in contracts for OKX derivatives.")
        String quantity;

        @Option(
                names = "--type",
                paramLabel = "TYPE",
                description =
                        "Expected order type: ${COMPLETION-CANDIDATES}. The order is not sent if the other options"
                                + " describe another type, for example because --price is missing.")
        @Nullable
        OrderType type;

        @Option(
                names = "--price",
                paramLabel = "PRICE",
                description = "Limit price in the quote asset. Without it: a market order.")
        @Nullable
        String price;

        @Option(
                names = "--stop",
                paramLabel = "PRICE",
                description = "Stop: wait until the price has risen (BUY) or fallen (SELL) to this.")
        @Nullable
        String stop;

        @Option(
                names = "--take-profit",
                paramLabel = "PRICE",
                description = "Take-profit: wait until the price has fallen (BUY) or risen (SELL) to this.")
        @Nullable
        String takeProfit;

        @Option(
                names = "--trail-ppm",
                paramLabel = "PPM",
                description = "Trailing stop: distance from the best price so far, such as 0.5%% or 5000 (ppm).")
        @Nullable
        String trail;

        @Option(
                names = "--trigger-by",
                paramLabel = "LAST|MARK|QUOTE",
                description =
                        "Which price triggers it: the last trade's, the mark price, or the best quote (default: LAST).")
        @Nullable
        TriggerBy triggerBy;

        @Option(names = "--ioc", description = "Immediate or cancel.")
        boolean ioc;

        @Option(names = "--fok", description = "Fill or kill.")
        boolean fok;

        @Option(
                names = "--for-seconds",
                paramLabel = "SECONDS",
                description = "Good till date: cancel the order after this time, such as 90 (seconds) or 5min.")
        @Nullable
        String lifetime;

        @Option(names = "--post-only", description = "Reject it if it would trade at once.")
        boolean postOnly;

        @Option(names = "--reduce-only", description = "Only reduce the position, never through zero.")
        boolean reduceOnly;

        @Option(names = "--show", paramLabel = "QUANTITY", description = "Iceberg: show only this quantity at a time.")
        @Nullable
        String show;

        @Option(
                names = "--twap-seconds",
                paramLabel = "SECONDS",
                description = "TWAP: spread the order over this time, such as 90 (seconds) or 5min, in --slices parts.")
        @Nullable
        String twap;

        @Option(names = "--slices", paramLabel = "N", description = "Parts for --twap-seconds (default: 10).")
        @Nullable
        Integer slices;

        @Option(
                names = "--retries",
                paramLabel = "N",
                description = "Further attempts for what was not filled (default: 0).")
        @Nullable
        Integer retries;

        @Option(
                names = "--bracket-take-profit",
                paramLabel = "PRICE",
                description = "Bracket: limit price of the exit that takes the profit. Needs --bracket-stop.")
        @Nullable
        String bracketTakeProfit;

        @Option(
                names = "--bracket-stop",
                paramLabel = "PRICE",
                description = "Bracket: trigger price of the stop-loss exit.")
        @Nullable
        String bracketStop;

        @Option(
                names = "--oco-stop",
                paramLabel = "PRICE",
                description = "One-cancels-other: trigger price of a stop order paired with this limit order.")
        @Nullable
        String ocoStop;

        @Option(
                names = "--oto-price",
                paramLabel = "PRICE",
                description =
                        "One-triggers-other: limit price of an opposite order that is placed once this one has filled.")
        @Nullable
        String otoPrice;

        @Option(
                names = "--oto-stop",
                paramLabel = "PRICE",
                description = "One-triggers-other: trigger price of that opposite order.")
        @Nullable
        String otoStop;

        @Override
        OperatorCommand bind() {
            final PlaceOrder order = new PlaceOrder(
                    shard,
                    side,
                    type,
                    quantity,
                    price,
                    stop,
                    takeProfit,
                    trail,
                    triggerBy,
                    timeInForce(),
                    lifetime,
                    postOnly,
                    reduceOnly,
                    show,
                    twap,
                    twap == null || slices == null
                            ? null
                            : slices.toString(), // released scripts may pass --slices without a TWAP
                    retries == null ? null : retries.toString(),
                    bracketTakeProfit,
                    bracketStop,
                    ocoStop,
                    otoPrice,
                    otoStop);
            try {
                CommandValidator.checkUsage(order, Commands.CONVENTIONS);
            } catch (InvalidCommandException e) {
                throw usageError(e.explanation());
            }
            return order;
        }

        private PlaceOrder.@Nullable Lifetime timeInForce() {
            if (ioc && fok) {
                throw usageError("--ioc cannot be combined with --fok. Remove one of the two.");
            } else if (fok) {
                return PlaceOrder.Lifetime.FOK;
            }
            return ioc ? PlaceOrder.Lifetime.IOC : null;
        }
    }

    @Command(name = "amend", description = "Amends an open order. An order at the venue is cancelled and replaced.")
    static final class Amend extends Subcommand.Binding {
        @Parameters(index = "0", paramLabel = "ORDER", description = "Its ID.")
        long order;

        @Option(
                names = "--shard",
                required = true,
                paramLabel = "SHARD",
                description = "The order's shard, by name or number.")
        String shard;

        @Option(names = "--price", paramLabel = "PRICE", description = "In the quote asset.")
        @Nullable
        String price;

        @Option(
                names = "--quantity",
                paramLabel = "QUANTITY",
                description = "In the base asset, including what was filled.")
        @Nullable
        String quantity;

        @Option(
                names = "--trigger",
                paramLabel = "PRICE",
                description = "New trigger price of a stop or take-profit order.")
        @Nullable
        String trigger;

        @Override
        OperatorCommand bind() {
            return new AmendOrder(order, shard, price, quantity, trigger);
        }
    }

    @Command(
            name = "close",
            description =
                    "Closes a position with reduce-only market orders, split to fit the order size limit. A hedged position closes both legs. Running strategies may open it again.")
    static final class Close extends Subcommand {
        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "PAIR",
                description = "Such as BTCUSDT. If several markets have it, add the exchange: okx:BTC/USDT:USDT.")
        @Nullable
        String pair;

        @Option(
                names = "--shard",
                paramLabel = "SHARD",
                description = "The same as PAIR; also a shard's name or number.")
        @Nullable
        String shardOption;

        @Option(names = "--force", description = "Close it even if the market data is stale, at an unknown price.")
        boolean force;

        @Option(
                names = "--owner",
                paramLabel = "OWNER",
                description = "Close only the trade of this strategy or bot, or unassigned.")
        @Nullable
        String owner;

        @Option(
                names = "--quantity",
                paramLabel = "QUANTITY",
                description = "Close only a part of the trade, such as 0.5 or 50%%. The default owner is unassigned.")
        @Nullable
        String quantity;

        @Override
        public Integer call() {
            final String shard = pair == null ? shardOption : pair;
            if (shard == null || (pair != null && shardOption != null)) {
                throw usageError("Name one pair to close, as in: lockstep close BTCUSDT");
            }
            return parent.close(
                    owner == null && quantity == null
                            ? new ClosePosition(shard, force)
                            : new CloseTrade(shard, owner, quantity, force));
        }
    }

    @Command(name = "set-stop", description = "Sets or moves the stop-loss of a trade.")
    static final class StopLoss extends Subcommand.Binding {
        @Option(
                names = "--shard",
                required = true,
                paramLabel = "SHARD",
                description = "The pair, such as BTCUSDT, or a shard's name or number.")
        String shard;

        @Option(
                names = "--owner",
                paramLabel = "OWNER",
                description =
                        "A strategy or bot (default: unassigned, the operator's position, or else the only one of a tick strategy).")
        @Nullable
        String owner;

        @Parameters(index = "0", paramLabel = "PRICE", description = "Trigger price in the quote asset.")
        String price;

        @Override
        OperatorCommand bind() {
            return new SetStop(shard, owner, price);
        }
    }

    @Command(name = "cancel", description = "Cancels an order.")
    static final class Cancel extends Subcommand.Binding {
        @Parameters(index = "0", paramLabel = "ORDER", description = "Its ID.")
        long order;

        @Override
        OperatorCommand bind() {
            return new CancelOrder(order);
        }
    }

    @Command(name = "cancel-all", description = "Cancels all open orders, or those of one account, shard or strategy.")
    static final class CancelScope extends Subcommand {
        @ArgGroup
        ScopeOptions scope = new ScopeOptions();

        @Option(names = "--keep-exits", description = "Keep the stops and take-profits of open positions.")
        boolean keepExits;

        @Option(
                names = "--with-exits",
                description = "Cancel them too. This is the default, unless the setting require-choices is on.")
        boolean withExits;

        @Override
        public Integer call() {
            if (keepExits && withExits) {
                throw usageError("--keep-exits and --with-exits exclude each other. Use one.");
            }
            final CancelAll cancel = new CancelAll(scope.shard, scope.account, scope.strategy, keepExits);
            return parent.dispatch(
                    Routing.of(cancel),
                    call -> keepExits || withExits || !call.requiresChoices()
                            ? parent.run(call, commands -> execute(commands, cancel))
                            : call.fail(
                                    2,
                                    new IllegalArgumentException(
                                            "nothing was cancelled: add --keep-exits to keep the stops of open positions, or --with-exits to remove them")));
        }

        private static String execute(Commands commands, CancelAll cancel) throws IOException {
            final String summary = commands.execute(cancel);
            PositionReport.warnOfUnprotected(commands, cancel);
            return summary;
        }
    }
}
