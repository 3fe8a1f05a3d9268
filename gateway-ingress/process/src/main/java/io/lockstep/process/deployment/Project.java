package io.lockstep.process.deployment;

import com.typesafe.config.Config;
import io.lockstep.process.HostPort;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The deployment that a command acts on: that of {@code --config}, or else of the working directory. Every command finds its cell here. */
public record Project(Path file) {
    /** The launcher sets it to {@code $LOCKSTEP_CONFIG}, or to the lockstep.conf that it has found. */
    private static final String DEFAULT_FILE_PROPERTY = "lockstep.config";

    /** The file that the launcher has found, unread; null if there is none. */
    public static @Nullable Path defaultFile() {
        final String found = System.getProperty(DEFAULT_FILE_PROPERTY, "");
        return found.isEmpty() ? null : Path.of(found);
    }

    /** The given file, which need not be a deployment, or else the project's; null if there is neither. */
    public static @Nullable Path settingsFile(@Nullable Path given) {
        return given != null ? given : SettingsFile.ifDeployment(defaultFile());
    }

    /** Empty unless the file is a deployment. */
    public static Optional<Project> find(@Nullable Path given) {
        return Optional.ofNullable(SettingsFile.ifDeployment(given == null ? defaultFile() : given))
                .map(Project::new);
    }

    public static Project require(@Nullable Path given) {
        final Path found = settingsFile(given);
        if (found == null && defaultFile() != null) {
            throw new IllegalArgumentException(
                    defaultFile()
                            + " has no section deployment, so there is no deployment file. Move it away and run lockstep init, or name one with --config FILE");
        } else if (found == null) {
            throw new IllegalArgumentException("there is no deployment file. Create lockstep.conf with lockstep init,"
                    + " or name one with --config FILE or LOCKSTEP_CONFIG");
        }
        return new Project(found);
    }

    public List<Deployment> cells() {
        return Firm.load(file).cells();
    }

    /** @throws IllegalArgumentException if the file has several */
    public Deployment cell() {
        return Deployment.load(file);
    }

    /** The edge's settings, without reading a secret. */
    public Config edgeSettings() {
        final Deployment home = Firm.load(FirmFile.withoutCell(file)).home();
        final Config own = ConfigFiles.loadPartly("edge", home.file());
        final Config explicit = SettingsFile.read(home.file()).forSection("edge");
        final Predicate<String> isExplicit = path -> ConfigFiles.isSet(explicit, "edge." + path);
        // A command needs no egress-host, whose derivation can wait for DNS.
        final Config derived =
                new DerivedSettings(home, own, isExplicit.or("egress-host"::equals)).of("edge", ProcessKind.EDGE);
        Config settings = own;
        for (final String path : List.of("host", "port", "people")) {
            if (derived.hasPath(path) && !isExplicit.test(path)) {
                settings = settings.withValue(path, derived.getValue(path));
            }
        }
        return settings;
    }

    /** Where this machine reaches the edge, without a final slash. */
    public String edgeUrl() {
        final Config edge = edgeSettings();
        final String host = edge.getString("host");
        final String address = (List.of("0.0.0.0", "::").contains(host) ? "localhost" : HostPort.bracketed(host)) + ":"
                + edge.getInt("port");
        if (edge.getString("certificate").isEmpty()) {
            return "http://" + address;
        }
        return edge.getString("public-url").isEmpty()
                ? "https://" + address
                : edge.getString("public-url").replaceFirst("/$", "");
    }

    /** For a command that would otherwise read or change whichever cell responds at the file's addresses. */
    public void requireOwnPorts() {
        cells().forEach(Project::requireOwnPorts);
    }

    public static void requireOwnPorts(Deployment cell) {
        conflict(cell).ifPresent(text -> {
            throw new IllegalArgumentException(text);
        });
    }

    /** The problem and its remedy, if another cell runs on this cell's ports. */
    public static Optional<String> conflict(Deployment cell) {
        return PortConflict.find(cell, false).map(found -> found.problem() + ". To run this cell, " + found.remedy());
    }
}
