package io.lockstep.gatewayingress.command;

import io.lockstep.commands.CorrectLedger;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.SetTolerance;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands that list and correct the ledger. */
@SuppressWarnings("NullAway.Init")
final class LedgerCommands {
    private LedgerCommands() {}

    @Command(
            name = "ledger",
            description =
                    "Lists wallets and derivative positions with their difference from the venue, their tolerances, and pending corrections.",
            footer = {"", "Runbook: ops/runbooks/ledger-difference.md"})
    static final class Show extends Subcommand {
        @Option(names = "--json", description = "Print one JSON object, for scripts.")
        boolean isJson;

        @Override
        public Integer call() {
            return parent.run(Routing.ONE_CELL, commands -> {
                final LedgerReport report = commands.query(cell -> new LedgerReport(cell.directory(), cell.ledger()));
                return isJson ? report.json() : report.text();
            });
        }
    }

    @Command(
            name = "correct",
            description = "Corrects a wallet or a position in the ledger. Needs four-eyes approval.",
            footer = {
                "",
                "Examples:",
                "  correct --account binance-spot 500 USDT --reason 'deposit 8f3a'",
                "  correct --shard BTC/USDT:USDT -0.01 --price 60000 --reason 'closed on the website'",
                "",
                "Runbook: ops/runbooks/ledger-difference.md"
            })
    static final class Correct extends Subcommand.Binding {
        @Option(
                names = "--account",
                paramLabel = "ACCOUNT",
                converter = AccountConverter.class,
                description = "The wallet's account: " + AccountConverter.FORMS)
        @Nullable
        String account;

        @Option(
                names = "--shard",
                paramLabel = "SHARD",
                description = "The position's shard, by name or number. It must be halted.")
        @Nullable
        String shard;

        @Option(
                names = "--price",
                paramLabel = "PRICE",
                description = "A position is corrected as if by a fill at this price.")
        @Nullable
        String price;

        @Option(
                names = "--reason",
                required = true,
                paramLabel = "TEXT",
                description = "Why; recorded in the log. At most 160 bytes.")
        String reason;

        @Parameters(
                index = "0",
                paramLabel = "AMOUNT",
                description = "Venue less ledger: positive adds to the ledger, negative subtracts.")
        String amount;

        @Parameters(index = "1", arity = "0..1", paramLabel = "ASSET", description = "The wallet's asset.")
        @Nullable
        String asset;

        @Override
        OperatorCommand bind() {
            final boolean isWallet = account != null && asset != null && shard == null && price == null;
            final boolean isPosition = shard != null && price != null && account == null && asset == null;
            if (!isWallet && !isPosition) {
                throw usageError("Give --account and ASSET for a wallet, or --shard and --price for a position.");
            }
            return new CorrectLedger(account, asset, shard, price, amount, reason);
        }
    }

    @Command(
            name = "tolerance",
            description = "Sets how much one wallet may differ from the venue. Raising it needs four-eyes approval.",
            footer = {"", "Runbook: ops/runbooks/ledger-difference.md"})
    static final class Tolerance extends Subcommand.Binding {
        @Option(
                names = "--account",
                required = true,
                paramLabel = "ACCOUNT",
                converter = AccountConverter.class,
                description = "The wallet's account: " + AccountConverter.FORMS)
        String account;

        @Option(names = "--reason", paramLabel = "TEXT", description = "Why; required for raising it.")
        @Nullable
        String reason;

        @Parameters(index = "0", paramLabel = "AMOUNT", description = "In the asset; 0 permits only rounding.")
        String amount;

        @Parameters(index = "1", paramLabel = "ASSET", description = "The wallet's asset.")
        String asset;

        @Override
        OperatorCommand bind() {
            return new SetTolerance(account, asset, amount, reason);
        }
    }
}
