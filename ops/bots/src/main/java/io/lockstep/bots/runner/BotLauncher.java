package io.lockstep.bots.runner;

import com.typesafe.config.ConfigException;
import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.codecs.Principals;
import io.lockstep.codecs.snapshot.Role;
import io.lockstep.edge.bots.Assignments;
import io.lockstep.edge.bots.BotPackage;
import io.lockstep.edge.model.Json;
import io.lockstep.history.download.HistorySettings;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.log.MemberFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts {@code lockstep bot run} for an assignment. Each bot has a folder with its package, unpacked code, log and process ID. */
final class BotLauncher {
    private static final Logger LOG = LoggerFactory.getLogger(BotLauncher.class);
    private static final String PID = "pid";

    private final RunnerConfig config;
    private final AssignmentSource source;
    private final BotJvm jvm = BotJvm.likeThisOne();

    /** @throws IOException if bots cannot run with these settings */
    BotLauncher(RunnerConfig config, AssignmentSource source) throws IOException {
        this.config = config;
        this.source = source;
        checkIsolation();
        final Principals principals = config.principals().read();
        if (!config.isListed() && principals.all().stream().noneMatch(each -> each.role() == Role.BOT)) {
            principals.require(config.principal());
        }
    }

    private void checkIsolation() throws IOException {
        if (!config.mayRunBesideGateway()) {
            KeyIsolation.requireNoGateway(RuntimeDirectory.parents());
        }
    }

    /** To be called while this process holds the data directory's lock. */
    void killOrphans() throws IOException {
        try (Stream<Path> folders =
                Files.list(Files.createDirectories(config.dataDir().resolve("bots")))) {
            for (final Path folder : folders.filter(Files::isDirectory).toList()) {
                ChildProcess.killOrphan(folder.resolve(PID));
            }
        }
    }

    Path folder(String bot) {
        return config.dataDir().resolve("bots").resolve(bot);
    }

    Child launch(Assignments.Bot bot, BotLog log) {
        return new ChildProcess(() -> prepare(bot), folder(bot.name()).resolve(PID), log);
    }

    /** The code is unpacked for every start, so that a bot always runs what was pushed. */
    private ProcessBuilder prepare(Assignments.Bot bot) throws IOException {
        checkIsolation();
        final Path folder = Files.createDirectories(folder(bot.name()));
        final BotPackage content = BotPackage.read(zip(bot, folder.resolve("package.zip")));
        final Path code = folder.resolve("code");
        IoUtil.delete(code.toFile(), true);
        content.unpack(code);
        final Path principals = folder.resolve("principal");
        Files.deleteIfExists(principals);
        Files.createFile(
                principals, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(
                principals,
                KeyIsolation.principalsFile(config.principals().read().requireForBot(bot.name(), config.principal())));

        final ProcessBuilder builder =
                new ProcessBuilder(command(bot, content.manifest(), principals)).directory(code.toFile());
        final Map<String, String> environment = builder.environment();
        environment.clear();
        environment.putAll(KeyIsolation.environment(System.getenv(), config.environment()));
        if (!config.python().isEmpty()) {
            environment.put("LOCKSTEP_PYTHON", config.python());
        }
        environment.computeIfPresent(
                "LOCKSTEP_PYTHON", (_, python) -> python.contains("/") ? absolute(python) : python);
        environment.putAll(jvm.environment());
        environment.compute(
                "LOCKSTEP_HISTORY",
                (_, given) ->
                        given == null ? config.dataDir().resolve("history").toString() : absolute(given));
        return builder;
    }

    /** A private file, because the proxy can have a password. Without it the bot still starts, since it may have positions to manage. */
    private Path writeHistorySettings(Path file) throws IOException {
        try {
            final String text =
                    HistorySettings.forWarmUp(null, config.file(), List.of()).connectionsFile();
            DurableFiles.replacePrivate(file, text.getBytes(StandardCharsets.UTF_8));
        } catch (IllegalArgumentException | ConfigException e) {
            LOG.warn(
                    "cannot read the network settings, so the warm-up uses the previous ones or only the cache: {}",
                    e.getMessage());
        }
        return file;
    }

    /** A bot has another working directory than its runner. */
    private static String absolute(String path) {
        return Path.of(path).toAbsolutePath().toString();
    }

    /** The cached package lets a bot restart while the edge is down. */
    private byte[] zip(Assignments.Bot bot, Path cache) throws IOException {
        final byte[] cached = Files.exists(cache) ? Files.readAllBytes(cache) : new byte[0];
        if (MemberFiles.digest(cached).equals(bot.digest())) {
            return cached;
        }
        final byte[] zip;
        try {
            zip = source.download(bot);
        } catch (IOException e) {
            throw new IOException("cannot download version " + bot.version() + ": " + e.getMessage(), e);
        }
        if (!MemberFiles.digest(zip).equals(bot.digest())) {
            throw new IOException(
                    "the download of version " + bot.version() + " does not have the digest from the log");
        }
        Files.write(cache, zip);
        return zip;
    }

    private List<String> command(Assignments.Bot bot, BotPackage.Manifest manifest, Path principals)
            throws IOException {
        final List<String> command = new ArrayList<>(jvm.command());
        command.addAll(List.of("run", "./" + manifest.entry(), "--name=" + bot.name(), "--keep-stopped"));
        manifest.params().forEach((name, value) -> command.add("--param=" + name + "=" + value));
        if (!config.isOffline() && !config.isSynthetic()) {
            final Path history = writeHistorySettings(folder(bot.name()).resolve("history.conf"));
            command.add(Files.exists(history) ? "--history-config=" + history : "--offline");
        }
        if (config.isOffline()) {
            command.add("--offline");
        }
        if (config.isSynthetic()) {
            command.add("--synthetic");
        }
        final long cell = config.cluster().cellIdentity();
        Stream.of(
                        "members="
                                + Json.MAPPER.writeValueAsString(
                                        config.cluster().members()),
                        "egress-host=" + config.cluster().egressHost(),
                        "cell-identity=" + (cell == CellIdentity.NONE ? "" : CellIdentity.format(cell)),
                        "strategies=" + absolute(config.strategies()),
                        "require-choices=" + config.isStrict(),
                        "principals=" + principals,
                        "principal=" + config.principal())
                .forEach(setting -> command.add("--set=" + setting));
        return command;
    }
}
