package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.Release;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Requests a correction. */
@Command(
        name = "correct",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Corrects a wallet or a position in the ledger. Needs a second person.",
        footer = {
            "",
            "Examples:",
            "  correct --account 0 500 USDT --reason 'deposit 8f3a'",
            "  correct --shard 1 -0.01 --price 60000 --reason 'closed on the website'",
            "",
            LedgerCommands.RUNBOOK
        })
@SuppressWarnings("NullAway.Init")
final class CorrectCommand implements Callable<Integer> {
    @ParentCommand
    private CommandMain parent;

    @Spec
    private CommandSpec spec;

    @Option(names = "--account", paramLabel = "N", description = "The wallet's account, by its number in cell.conf.")
    private @Nullable Integer account;

    @Option(
            names = "--shard",
            paramLabel = "SHARD",
            description = "The position's shard, by name or number. It must be halted.")
    private @Nullable String shard;

    @Option(
            names = "--price",
            paramLabel = "PRICE",
            description = "A position is corrected as if by a fill at this price.")
    private @Nullable String price;

    @Option(
            names = "--reason",
            required = true,
            paramLabel = "TEXT",
            description = "Why; recorded in the log. At most 160 bytes.")
    private String reason;

    @Parameters(
            index = "0",
            paramLabel = "AMOUNT",
            description = "Venue less ledger: positive adds to the ledger, negative subtracts.")
    private String amount;

    @Parameters(index = "1", arity = "0..1", paramLabel = "ASSET", description = "The wallet's asset.")
    private @Nullable String asset;

    @Override
    public Integer call() {
        if (account != null && asset != null && shard == null && price == null) {
            final int accountId = account;
            final String wallet = asset;
            return parent.run((desk, commands) ->
                    new LedgerCommands(desk, commands).correctWallet(accountId, amount, wallet, reason));
        }
        if (shard != null && price != null && account == null && asset == null) {
            final String name = shard;
            final String at = price;
            return parent.run(
                    (desk, commands) -> new LedgerCommands(desk, commands).correctPosition(name, amount, at, reason));
        }
        throw new ParameterException(
                spec.commandLine(), "Give --account and ASSET for a wallet, or --shard and --price for a position.");
    }
}
