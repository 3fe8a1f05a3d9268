package io.lockstep.cell.deploy.up;

import io.lockstep.cell.deploy.DeploymentCommand;
import io.lockstep.cell.deploy.trading.PairSelector;
import io.lockstep.clusternode.NodeMain;
import io.lockstep.codecs.Release;
import io.lockstep.edge.EdgeMain;
import io.lockstep.gatewayingress.feed.FeedMain;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.venue.VenueMain;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code ./lockstep shared}. */
@Command(
        name = "lockstep shared",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description =
                "Runs this machine's paper venue, feed and edge in one JVM, with the member if the cell has only one. lockstep up starts it if deployment.compact is true. Otherwise, with trading.exchange, it runs only the feed and the pair lists.",
        footer = {
            "",
            "Exit codes: 0 stopped on request (143 or 130 by a signal), 2 invalid settings, 3 stopped by an error (see the log)."
        })
public final class SharedMain extends DeploymentCommand {
    private static final int INVALID_SETTINGS = 2;
    private static final int FAILED = 3;

    public static void main(String[] args) {
        System.exit(new CommandLine(new SharedMain()).execute(args));
    }

    @Override
    protected int run() {
        final Deployment deployment = deployment();
        final List<DeployedProcess> processes = deployment.local().stream()
                .filter(new Launcher(deployment)::startsAsShared)
                .toList();
        if (processes.isEmpty()) {
            throw new IllegalArgumentException(
                    "no process of this machine is shared: see compact in ops/config/deployment.conf");
        }
        final CompletableFuture<Integer> exit = new CompletableFuture<>();
        for (final DeployedProcess process : processes) {
            Thread.ofPlatform()
                    .daemon()
                    .name(process.name())
                    .uncaughtExceptionHandler((_, error) -> {
                        LoggerFactory.getLogger(SharedMain.class).error("{} failed", process.name(), error);
                        exit.complete(FAILED);
                    })
                    .start(() -> {
                        final int code = new CommandLine(command(process))
                                .execute(deployment.arguments(process).stream()
                                        .skip(1)
                                        .toArray(String[]::new));
                        if (code == INVALID_SETTINGS
                                && process.kind()
                                        != ProcessKind.MEMBER) { // the dashboard's settings must not stop the engine
                            print(process.name()
                                    + " did not start: correct its settings, then run lockstep process restart "
                                    + process.name());
                        } else {
                            exit.complete(code);
                        }
                    });
        }
        PairSelector.start(deployment, processes);
        return exit.join();
    }

    private static Object command(DeployedProcess process) {
        return switch (process.kind()) {
            case MEMBER -> new NodeMain();
            case VENUE -> new VenueMain();
            case FEED -> new FeedMain();
            case EDGE -> new EdgeMain();
            default -> throw new IllegalStateException(process.name() + " cannot share a JVM");
        };
    }
}
