package io.lockstep.process.discovery;

import com.typesafe.config.Config;
import io.lockstep.codecs.Release;
import io.lockstep.process.HostPort;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.Firm;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.ProcessKind;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The kinds of process that register, and how each one's entry follows from its settings. */
public enum ServiceKind {
    MEMBER("node"),
    FEED("feed"),
    GATEWAY("gateway"),
    EDGE("edge"),
    CONNECT("connect"),
    CALC("calc"),
    RUNNER("runner"),
    RISK("risk");

    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "[::]");

    private final String section;

    ServiceKind(String section) {
        this.section = section;
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether one process serves all cells of a deployment file. */
    public boolean isFirmWide() {
        return this == EDGE || this == RISK;
    }

    /** The directory that the process writes to. Empty if it has none, or its settings have become invalid. */
    public Optional<Path> dataDir(@Nullable Path file, List<String> overrides) {
        try {
            return Optional.of(
                    Path.of(ConfigFiles.load(section, file, overrides).getString("data-dir")));
        } catch (RuntimeException _) {
            return Optional.empty();
        }
    }

    /** @param overrides the process's {@code --set} options */
    RegisteredProcess describe(Deployment deployment, List<String> overrides) {
        final Config config = ConfigFiles.load(section, deployment.file(), overrides);
        final List<String> members = config.getStringList("members");
        final HostPort address = address(config, members);
        return new RegisteredProcess(
                processName(deployment, config),
                label(),
                address.host(),
                address.port(),
                url(config, address),
                Release.VERSION,
                ProcessClock.epochMs(),
                config.getString("cell-identity"),
                members,
                FirmFile.cellOf(deployment.file()) == null
                        ? null
                        : Firm.load(FirmFile.withoutCell(deployment.file())).directory());
    }

    private HostPort address(Config config, List<String> members) {
        if (this == MEMBER) {
            final int id = config.getInt("id");
            return new DeployedProcess(ProcessKind.MEMBER, id, HostPort.parse("members", members.get(id))).status();
        }
        return new HostPort(
                HostPort.bracketed(config.getString("egress-host")),
                config.getInt(this == EDGE ? "port" : "http-port"));
    }

    private String url(Config config, HostPort address) {
        if (this == EDGE && !config.getString("public-url").isEmpty()) {
            return config.getString("public-url");
        }
        final boolean hasTls = this == EDGE && !config.getString("certificate").isEmpty();
        final String listening = HostPort.bracketed(config.getString(this == EDGE ? "host" : "http-host"));
        return (hasTls ? "https://" : "http://")
                + (WILDCARDS.contains(listening) ? address : new HostPort(listening, address.port()));
    }

    private String processName(Deployment deployment, Config config) {
        final String id = switch (this) {
            case MEMBER, GATEWAY, RISK -> config.getString("id");
            case FEED -> config.getString("source-id");
            case RUNNER -> config.getString("name");
            case CONNECT, CALC -> listedId(deployment, config.getInt("http-port"));
            case EDGE -> "";
        };
        return id.isEmpty() ? label() : label() + "-" + id;
    }

    private String listedId(Deployment deployment, int port) {
        return deployment.all(ProcessKind.valueOf(name())).stream()
                .filter(process -> process.status().port() == port && process.isLocal())
                .map(process -> Integer.toString(process.id()))
                .findFirst()
                .orElse("");
    }
}
