package io.lockstep.cell.deploy.up;

import com.typesafe.config.ConfigException;
import io.lockstep.cell.deploy.DeploymentCommand;
import io.lockstep.codecs.Release;
import io.lockstep.edge.RunningEdge;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.deployment.Project;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ./lockstep sign-in}. */
@Command(
        name = "lockstep sign-in",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description =
                "Prints a link that signs a user in to the dashboard, once and within 24 hours. Run it on the edge's machine, as the edge's user or with sudo. Nothing is restarted.",
        footer = {
            "",
            "Exit codes: 0 done, 1 the edge is not running here or has no such user, 2 invalid options or settings."
        })
public final class SignInMain extends DeploymentCommand {

    private static final String FIRST_USER = "operator";

    @Parameters(
            arity = "0..1",
            paramLabel = "USER",
            description = "The dashboard's user, such as admin (default: operator).")
    private String user = FIRST_USER;

    public static void main(String[] args) {
        System.exit(new CommandLine(new SignInMain()).execute(args));
    }

    @Override
    protected int run() throws IOException {
        final List<Deployment> cells = cells();
        final Deployment cell = cells.stream()
                .filter(each -> !each.all(ProcessKind.EDGE).isEmpty())
                .findFirst()
                .orElse(cells.getFirst());
        try {
            print(edge(cell).invite(user));
        } catch (AccessDeniedException e) {
            throw new IOException(
                    "the edge runs as another user, who owns " + e.getFile() + ": repeat the command with sudo", e);
        }
        return 0;
    }

    /** What {@code up} shows: a link only while the first user has no password. */
    static String welcome(Deployment cell) {
        try {
            final RunningEdge edge = edge(cell);
            return edge.needsLink(FIRST_USER)
                    ? edge.invite(FIRST_USER) + "\nFor a new link, run lockstep sign-in"
                    : "dashboard: " + edge.url() + "/";
        } catch (IOException | ConfigException | IllegalArgumentException _) {
            return "For a link to the dashboard, run lockstep sign-in on "
                    + cell.all(ProcessKind.EDGE).getFirst().host();
        }
    }

    private static RunningEdge edge(Deployment cell) throws IOException {
        final List<DeployedProcess> listed = cell.all(ProcessKind.EDGE);
        if (!listed.isEmpty() && !listed.getFirst().isLocal()) {
            throw new IOException("the edge runs on " + listed.getFirst().host() + ": run lockstep sign-in there");
        }
        final Path users = cell.file()
                .resolveSibling(new Project(cell.file()).edgeSettings().getString("people"));
        return RunningEdge.find(users)
                .orElseThrow(
                        () -> new IOException(
                                listed.isEmpty()
                                        ? "the deployment has no dashboard: set deployment.edge, and run lockstep up"
                                        : "the edge is not running: start it with lockstep up. If it still runs an older release, run lockstep upgrade"));
    }
}
