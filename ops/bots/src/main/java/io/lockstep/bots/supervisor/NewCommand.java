package io.lockstep.bots.supervisor;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./lockstep bot new}. */
@Command(name = "new", mixinStandardHelpOptions = true, description = "Creates a folder with a working bot.")
public final class NewCommand implements Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Parameters(paramLabel = "FOLDER", description = "The new folder. Its name becomes the bot's name.")
    private Path folder = Path.of(".");

    @Override
    public Integer call() throws IOException {
        final Path file = folder.resolve(BotSources.USUAL_ENTRY);
        final String name = BotSources.name(folder);
        if (!name.matches("[a-z0-9][a-z0-9-]{0,31}") || folder.toString().endsWith(".py")) {
            throw new ParameterException(
                    spec.commandLine(),
                    "the folder's name must have up to 32 ASCII letters, digits and hyphens, such as my-bot, but is \""
                            + folder + '"');
        } else if (Files.exists(file) || Files.isRegularFile(folder)) {
            throw new ParameterException(
                    spec.commandLine(),
                    (Files.exists(file) ? file : folder) + " already exists: choose another folder");
        }
        Files.createDirectories(folder);
        try (InputStream template = Objects.requireNonNull(NewCommand.class.getResourceAsStream("bot.py.txt"))) {
            Files.copy(template, file);
        }
        spec.commandLine().getOut().printf("""
                Created %1$s. Next:

                    lockstep data sample candles
                    lockstep backtest --bot %1$s --source candles
                    lockstep demo --bot %1$s
                    lockstep init --bot %2$s --exchange binance && lockstep up

                To add it to another cell through the API:

                    lockstep bot push %2$s && lockstep bot start %3$s
                """, file, folder, name).flush();
        return 0;
    }
}
