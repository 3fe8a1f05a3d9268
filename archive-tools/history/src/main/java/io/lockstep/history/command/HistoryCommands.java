package io.lockstep.history.command;

import io.lockstep.history.download.Clock;
import io.lockstep.marketfiles.command.DataCommands;
import java.util.List;

/** Adds the commands of the history cache to {@code ./lockstep data}. */
public final class HistoryCommands implements DataCommands {
    @Override
    public List<Object> commands() {
        return List.of(
                new DownloadCommand(Clock.SYSTEM),
                new ListCommand(),
                new ImportCommand(),
                new ExportCommand(),
                new PairsCommand());
    }
}
