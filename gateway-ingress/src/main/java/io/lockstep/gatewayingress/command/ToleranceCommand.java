package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.Release;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Sets a tolerance. */
@Command(
        name = "tolerance",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = "Sets how much one wallet may differ from the venue. Raising it needs a second person.",
        footer = {"", LedgerCommands.RUNBOOK})
@SuppressWarnings("NullAway.Init")
final class ToleranceCommand implements Callable<Integer> {
    @ParentCommand
    private CommandMain parent;

    @Option(
            names = "--account",
            required = true,
            paramLabel = "N",
            description = "The wallet's account, by its number in cell.conf.")
    private int account;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Why; required for raising it.")
    private @Nullable String reason;

    @Parameters(index = "0", paramLabel = "AMOUNT", description = "In the asset; 0 permits only rounding.")
    private String amount;

    @Parameters(index = "1", paramLabel = "ASSET", description = "The wallet's asset.")
    private String asset;

    @Override
    public Integer call() {
        return parent.run(
                (desk, commands) -> new LedgerCommands(desk, commands).setTolerance(account, amount, asset, reason));
    }
}
