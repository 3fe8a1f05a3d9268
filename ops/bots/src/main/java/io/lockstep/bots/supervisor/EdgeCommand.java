package io.lockstep.bots.supervisor;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.lockstep.edge.bots.BotInfo;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.people.LocalKey;
import io.lockstep.process.deployment.Project;
import io.lockstep.process.net.Route;
import io.lockstep.process.net.Trust;
import io.lockstep.process.secrets.Secret;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A subcommand that uses the edge's API. */
@Command(
        mixinStandardHelpOptions = true,
        footer = {"", "Exit codes: 0 success, 1 rejected or failed, 2 invalid options."})
public abstract class EdgeCommand implements Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Option(
            names = "--edge",
            paramLabel = "URL",
            defaultValue = "${env:LOCKSTEP_URL}",
            description =
                    "The edge (default: the variable LOCKSTEP_URL, the edge of lockstep.conf, or http://127.0.0.1:20130).")
    private @Nullable String url;

    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            description =
                    "A file with your API key (default: the variable LOCKSTEP_API_KEY). The folder of a running cell needs none.")
    private @Nullable Path keyFile;

    @Option(
            names = "--ca-file",
            paramLabel = "FILE",
            description = "A PEM file with the authority of the edge's certificate.")
    private @Nullable Path caFile;

    protected abstract void execute(EdgeClient edge) throws IOException;

    @Override
    public Integer call() {
        int exitCode = 2;
        try {
            final EdgeClient edge = connect();
            exitCode = 1;
            execute(edge);
            return 0;
        } catch (IOException e) {
            warn(String.valueOf(e.getMessage()));
            return exitCode;
        } catch (ConfigException | IllegalArgumentException e) {
            warn(String.valueOf(e.getMessage()));
            return 2;
        }
    }

    /** The value of {@code --config}, if the command has that option. */
    protected @Nullable Path configFile() {
        return null;
    }

    protected LocalKey localKey() {
        return LocalKey.BOTS;
    }

    /** The project's key is sent only to the project's edge. */
    private EdgeClient connect() throws IOException {
        final Secret given = keyFile == null ? new Secret.InVariable("LOCKSTEP_API_KEY") : new Secret.InFile(keyFile);
        final boolean hasKey = keyFile != null
                || !System.getenv().getOrDefault("LOCKSTEP_API_KEY", "").isEmpty();
        final Project project = url == null ? project(hasKey) : null;
        if (project == null) {
            return new EdgeClient(
                    url == null ? "http://127.0.0.1:20130" : url, given, Route.ofEnvironment(Trust.of(caFile), true));
        }
        project.requireOwnPorts();
        final Config edge = project.edgeSettings();
        final Path local = localKey().file(project.file().resolveSibling(edge.getString("people")));
        if (!hasKey && !Files.isReadable(local)) {
            throw new IOException(
                    "no API key: cannot read " + local + ", which the edge creates. Start the cell with lockstep up."
                            + " On another machine or as another user, set LOCKSTEP_API_KEY");
        }
        final Path certificate = project.file().resolveSibling(edge.getString("certificate"));
        final Path trusted = caFile == null && Files.isRegularFile(certificate) && Files.isReadable(certificate)
                ? certificate
                : caFile;
        return new EdgeClient(
                project.edgeUrl(),
                hasKey ? given : new Secret.InFile(local),
                Route.ofEnvironment(Trust.of(trusted), true));
    }

    /** A developer with a key need not be able to read the machine's deployment file. */
    private @Nullable Project project(boolean hasKey) {
        try {
            return Project.find(configFile()).orElse(null);
        } catch (ConfigException e) {
            if (hasKey) {
                return null;
            }
            throw e;
        }
    }

    protected void print(String line) {
        final PrintWriter out = spec.commandLine().getOut();
        out.println(line);
        out.flush();
    }

    protected void warn(String message) {
        spec.commandLine().getErr().println(spec.qualifiedName() + ": " + message);
        spec.commandLine().getErr().flush();
    }

    /** Sends a command, and prints its warning. */
    void send(EdgeClient edge, String method, String path, byte[] body) throws IOException {
        final JsonNode result = edge.command(method, path, body);
        if (result.has("warning")) {
            warn(result.get("warning").asText());
        }
    }

    static List<BotInfo> bots(EdgeClient edge) throws IOException {
        return List.of(Json.MAPPER.treeToValue(edge.get("/v1/bots").path("data"), BotInfo[].class));
    }

    static BotInfo bot(EdgeClient edge, String name) throws IOException {
        final List<BotInfo> bots = bots(edge);
        return bots.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IOException("there is no bot named \"" + name + "\": the bots are "
                        + bots.stream().map(BotInfo::name).toList()));
    }
}
