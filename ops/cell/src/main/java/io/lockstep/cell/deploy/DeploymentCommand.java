package io.lockstep.cell.deploy;

import com.typesafe.config.ConfigException;
import io.lockstep.codecs.FileErrors;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.Project;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A command that works on a deployment file. Invalid settings end it with exit code 2, and other errors with 1. */
@SuppressWarnings("NullAway.Init")
public abstract class DeploymentCommand implements Callable<Integer> {
    @Option(
            names = "--config",
            paramLabel = "FILE",
            description =
                    "The deployment file (default: $LOCKSTEP_CONFIG, ./lockstep.conf or /etc/lockstep/lockstep.conf).")
    private @Nullable Path file;

    @Spec
    private CommandSpec spec;

    /** @return the exit code */
    protected abstract int run() throws IOException;

    @Override
    public final Integer call() {
        try {
            return run();
        } catch (ConfigException | IllegalArgumentException e) {
            spec.commandLine().getErr().println(spec.name() + ": " + e.getMessage());
            return 2;
        } catch (IOException e) {
            spec.commandLine().getErr().println(spec.name() + ": " + FileErrors.text(e));
            return 1;
        }
    }

    /** For a command that works on one cell. */
    protected final Deployment deployment() {
        return Project.require(file).cell();
    }

    protected final List<Deployment> cells() {
        return Project.require(file).cells();
    }

    /** For a file that has appeared since the launcher looked for one. */
    protected final void defaultTo(Path created) {
        file = file == null ? created : file;
    }

    /** Whether the reader has gone, as after {@code | head}. */
    protected final boolean isOutputClosed() {
        return spec.commandLine().getOut().checkError() || System.out.checkError();
    }

    protected final void print(String line) {
        spec.commandLine().getOut().println(line);
    }
}
