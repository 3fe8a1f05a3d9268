package io.lockstep.archivetools.cli;

import io.lockstep.archivetools.log.DamagedLogException;
import io.lockstep.archivetools.text.LineOutput;
import io.lockstep.codecs.FileErrors;
import io.lockstep.strategies.MissingStrategyError;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.Objects;
import picocli.CommandLine.Model.CommandSpec;

/** Runs a command that reads a log. Exit codes: 0 success, 1 the log is damaged, 2 it cannot be read, or the query has no result. */
public final class CommandRunner {
    /** The command's work. */
    public interface Action {
        void print(LineOutput out) throws IOException;
    }

    private CommandRunner() {}

    public static int run(CommandSpec command, Action action) {
        final PrintWriter err = command.commandLine().getErr();
        final String name = command.qualifiedName();
        try {
            action.print(new LineOutput(command.commandLine().getOut()));
            return 0;
        } catch (LineOutput.ClosedException e) {
            return 0;
        } catch (DamagedLogException e) {
            err.println(name + ": " + e.getMessage()
                    + ". Another member may have an intact copy: select it with --member N, or"
                    + " compare all with lockstep archive verify");
            return 1;
        } catch (IOException e) {
            err.println(name + ": " + FileErrors.text(e));
            return 2;
        } catch (UncheckedIOException e) {
            err.println(name + ": " + FileErrors.text(Objects.requireNonNull(e.getCause())));
            return 2;
        } catch (IllegalArgumentException | MissingStrategyError e) {
            err.println(name + ": " + e.getMessage());
            return 2;
        } finally {
            Progress.end();
            command.commandLine().getOut().flush();
        }
    }
}
