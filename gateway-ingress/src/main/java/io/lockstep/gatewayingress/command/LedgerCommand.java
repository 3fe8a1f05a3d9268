package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.Release;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Lists the ledger. */
@Command(
        name = "ledger",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description =
                "Lists wallets and derivative positions with their difference from the venue, their tolerances, and pending corrections.",
        footer = {"", LedgerCommands.RUNBOOK})
@SuppressWarnings("NullAway.Init")
final class LedgerCommand implements Callable<Integer> {
    @ParentCommand
    private CommandMain parent;

    @Option(names = "--json", description = "Print one JSON object, for scripts.")
    private boolean isJson;

    @Override
    public Integer call() {
        return parent.run((desk, commands) -> {
            final LedgerReport report = new LedgerCommands(desk, commands).report();
            return isJson ? report.json() : report.text();
        });
    }
}
