package io.lockstep.cell.deploy.up;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigRenderOptions;
import io.lockstep.cell.deploy.Shell;
import io.lockstep.cell.deploy.trading.PrivateFiles;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.python.Python;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The systemd service of a bot runner. It has a user of its own, and sees neither the home directories nor the deployment's files, so it
 * gets its settings on the command line and its principals as a credential.
 */
record RunnerUnit(Deployment deployment, DeployedProcess runner) {
    private static final List<String> SETTINGS = List.of(
            "members",
            "egress-host",
            "cell-identity",
            "http-host",
            "http-port",
            "offline",
            "synthetic",
            "strict",
            "environment");
    private static final String PRINT_PATHS =
            "import sys; print(sys.executable, sys.prefix, sys.base_prefix, *filter(None, sys.path), sep='\\n')";

    /** The lines of the section Service that differ from those of other processes. */
    String directives(Shell shell) throws IOException {
        final Config config = ConfigFiles.load("runner", deployment.file(), List.of("id=" + runner.id()));
        if (!Files.isRegularFile(Path.of(config.getString("principals")))) {
            throw new IOException("under systemd, runner.principals must be a file with the bots' principals, but is "
                    + config.getString("principals"));
        }
        final List<String> python = pythonPaths(config, shell);
        final String state = SystemdUnits.name(deployment, runner).replace(".service", "");
        final List<String> arguments = new ArrayList<>(
                List.of("bot", "runner", "--config=/dev/null", "--id=" + runner.id(), "--set=data-dir=."));
        python.stream().limit(1).forEach(interpreter -> arguments.add("--set=python=" + interpreter));
        SETTINGS.forEach(path -> arguments.add("--set=" + path + "="
                + (config.getValue(path) instanceof ConfigList list
                        ? list.render(ConfigRenderOptions.concise())
                        : config.getString(path))));
        final Stream<String> visible = Stream.concat(
                        python.stream().skip(1),
                        Stream.of(System.getProperty("lockstep.home", ""), System.getProperty("java.home")))
                .filter(path -> path.matches("/(home|root)/.+"));
        return """
    DynamicUser=yes
    StateDirectory=%1$s
    WorkingDirectory=%%S/%1$s
    Environment=HOME=%%S/%1$s LOCKSTEP_NO_BUILD=1
    LoadCredential=bots:%2$s
    ExecStart=%3$s --set=principals=%%d/bots
    ProtectHome=tmpfs
    BindReadOnlyPaths=%4$s
    InaccessiblePaths=%5$s""".formatted(
                        state,
                        config.getString("principals").replace("%", "%%"),
                        SystemdUnits.commandLine(Launcher.lockstep(arguments)),
                        optionalPaths(visible),
                        optionalPaths(PrivateFiles.of(deployment).stream().map(Path::toString)));
    }

    /** The interpreter, then its directories. Empty without Python, which a cell of Java strategies does not need. */
    private static List<String> pythonPaths(Config config, Shell shell) {
        try {
            return shell.require(List.of(
                            config.getString("python").isEmpty() ? Python.interpreter() : config.getString("python"),
                            "-c",
                            PRINT_PATHS))
                    .lines()
                    .toList();
        } catch (IOException _) {
            return List.of();
        }
    }

    private static String optionalPaths(Stream<String> paths) {
        return paths.distinct().map(path -> SystemdUnits.quote("-" + path)).collect(Collectors.joining(" "));
    }
}
