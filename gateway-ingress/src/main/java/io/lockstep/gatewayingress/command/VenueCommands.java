package io.lockstep.gatewayingress.command;

import io.lockstep.commands.AcceptBalances;
import io.lockstep.commands.AdoptHolding;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.SetLeverage;
import io.lockstep.commands.cell.Directory;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.venue.MarginStatus;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands that set leverage at the venue, accept its balances, or adopt a holding. */
@SuppressWarnings("NullAway.Init")
final class VenueCommands {
    private VenueCommands() {}

    @Command(
            name = "leverage",
            description =
                    "Sets a shard's margin mode and leverage at the venue, and waits for the result. Raising the leverage, or leaving isolated margin, needs four-eyes approval.",
            footer = {"", "Example: leverage --shard BTC/USDT:USDT ISOLATED 3"})
    static final class Leverage extends Subcommand {
        @Option(
                names = "--shard",
                required = true,
                paramLabel = "SHARD",
                description = "The pair, such as BTCUSDT, or a shard's name or number.")
        String shard;

        @Option(names = "--release", description = "Withdraw the request, and accept the venue's settings.")
        boolean release;

        @Parameters(index = "0", arity = "0..1", paramLabel = "MODE", description = "${COMPLETION-CANDIDATES}")
        @Nullable
        MarginMode mode;

        @Parameters(index = "1", arity = "0..1", paramLabel = "LEVERAGE", description = "From 1 to 1000.")
        @Nullable
        String leverage;

        @Override
        public Integer call() {
            final SetLeverage command = new SetLeverage(shard, mode, leverage, release);
            return parent.run(Routing.of(command), commands -> {
                final String summary = commands.execute(command);
                return release
                        ? summary
                        : confirm(commands, commands.directory().shard(shard));
            });
        }

        private static String confirm(Commands commands, Directory.Shard shard) throws IOException {
            final long deadlineNs = System.nanoTime() + commands.timeoutNs();
            MarginStatus status = commands.query(cell -> cell.margin(shard));
            while (status.isPending() && System.nanoTime() - deadlineNs < 0) {
                LockSupport.parkNanos(ClusterQueries.RETRY_NS);
                status = commands.query(cell -> cell.margin(shard));
            }
            if (status.isPending() || status.differs()) {
                throw new IOException(shard.name() + ": " + status.text()
                        + ". No entry is sent meanwhile. Check the gateway's log, or use --release");
            }
            return shard.name() + ": the venue confirms " + status.text();
        }
    }

    @Command(
            name = "accept-balances",
            description =
                    "Books an account's wallet differences, and resumes the shards that they have halted. Needs four-eyes approval.",
            footer = {"", "Runbook: ops/runbooks/ledger-difference.md"})
    static final class Accept extends Subcommand.Binding {
        @Option(
                names = "--account",
                required = true,
                paramLabel = "ACCOUNT",
                converter = AccountConverter.class,
                description = "The account: " + AccountConverter.FORMS)
        String account;

        @Option(
                names = "--reason",
                required = true,
                paramLabel = "TEXT",
                description = "Why; recorded in the log. At most 160 bytes.")
        String reason;

        @Override
        OperatorCommand bind() {
            return new AcceptBalances(account, reason);
        }
    }

    @Command(
            name = "adopt",
            description =
                    "Gives unowned coins, or a position that only the venue has, to a strategy. Needs four-eyes approval.",
            footer = {"", "Example: adopt --shard BTCUSDT --to my-trend 0.5 --price 58000 --stop 55000"})
    static final class Adopt extends Subcommand.Binding {
        @Option(
                names = "--shard",
                required = true,
                paramLabel = "SHARD",
                description = "The pair, such as BTCUSDT, or a shard's name or number.")
        String shard;

        @Option(
                names = "--to",
                required = true,
                paramLabel = "OWNER",
                description = "A strategy or bot, or unassigned.")
        String to;

        @Option(names = "--price", required = true, paramLabel = "PRICE", description = "The entry price.")
        String price;

        @Option(names = "--stop", paramLabel = "PRICE", description = "The price of its stop-loss.")
        @Nullable
        String stop;

        @Parameters(paramLabel = "QUANTITY", description = "Negative for a short position.")
        String quantity;

        @Override
        OperatorCommand bind() {
            return new AdoptHolding(shard, to, quantity, price, stop);
        }
    }
}
