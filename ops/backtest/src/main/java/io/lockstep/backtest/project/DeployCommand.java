package io.lockstep.backtest.project;

import io.lockstep.codecs.Principals;
import io.lockstep.codecs.Release;
import io.lockstep.gatewayingress.command.CellApply;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.HistorySource;
import io.lockstep.gatewayingress.command.OperatorConfig;
import io.lockstep.gatewayingress.command.OperatorDesk;
import io.lockstep.history.command.CacheOption;
import io.lockstep.process.deployment.Project;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.MemberFiles;
import io.lockstep.strategies.StrategyJar;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./lockstep strategy deploy}. */
@Command(
        name = "deploy",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Checks a jar and uploads it to every member of a running cell. Needs the role OPERATOR.",
            "With --cell it then applies the cell file: new strategies are warmed up from history and started, and running"
                    + " portfolio strategies are upgraded."
        },
        footer = {
            "",
            "Exit codes: 0 done, 1 the jar or a member failed, 2 invalid options, or the cell file was not applied."
        })
final class DeployCommand implements Callable<Integer> {
    @Parameters(paramLabel = "FILE.jar", description = "A jar with strategies.")
    private Path jar = Path.of("");

    @Option(
            names = "--cell",
            paramLabel = "FILE",
            description = "The cell file to apply once all members have the jar.")
    private @Nullable Path cell;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The settings that differ from ops/config/operator.conf.")
    private @Nullable Path config;

    @Option(names = "--set", paramLabel = "PATH=VALUE", description = "Changes one of those settings; may be repeated.")
    private List<String> settings = new ArrayList<>();

    @Option(
            names = "--offline",
            description = "Warm up from the history cache as it is, without downloading what it lacks.")
    private boolean isOffline;

    @Mixin
    private final CacheOption cache = new CacheOption();

    @Option(
            names = "--history-config",
            paramLabel = "FILE",
            description = "The settings that differ from ops/config/history.conf.")
    private @Nullable Path historyConfig;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        final OperatorConfig operator;
        final CellConfig cellConfig;
        try {
            operator = OperatorConfig.load(Project.settingsFile(config), settings);
            cellConfig = cell == null ? null : CellConfig.load(cell, List.of());
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        final HistorySource history = new CachedWarmUp.Cache()
                .open(cache.folder(), historyConfig, Project.settingsFile(config), !isOffline, this::warn);
        StrategyJar.admit(jar, this::warn);
        if (Files.size(jar) > MemberFiles.MAX_BYTES) {
            throw new IOException(jar + " is larger than " + (MemberFiles.MAX_BYTES >> 20)
                    + " MiB: leave libraries and data out of it");
        }
        final PrintWriter out = spec.commandLine().getOut();
        if (!upload(operator, out)) {
            warn("not every member has the jar, so no strategy was changed: correct the errors, and deploy again");
            return 1;
        }
        if (cellConfig == null) {
            out.println("All members have the jar. To start or upgrade its strategies, repeat this with --cell FILE.");
        } else {

            try (OperatorDesk desk = new OperatorDesk(operator)) {
                out.println(new CellApply(desk, cellConfig, operator.timeoutNs(), history).apply());
            }
        }
        out.flush();
        return 0;
    }

    private boolean upload(OperatorConfig operator, PrintWriter out) throws IOException {
        final Principals.Principal principal = operator.principals().read().require(operator.principal());
        final ClusterAddress cluster = operator.cluster();
        final byte[] content = Files.readAllBytes(jar);
        boolean isEverywhere = true;
        for (int id = 0; id < cluster.members().size(); id++) {
            try {
                out.println("member " + id + ": stored "
                        + MemberFiles.text(MemberFiles.send(
                                cluster.status(id),
                                MemberFiles.STRATEGY_JARS,
                                cluster.cellIdentity(),
                                principal,
                                content)));
                out.flush();
            } catch (IOException e) {
                warn("member " + id + ": " + e.getMessage());
                isEverywhere = false;
            }
        }
        return isEverywhere;
    }

    private void warn(String text) {
        spec.commandLine().getErr().println(spec.qualifiedName() + ": " + text);
    }
}
