package io.lockstep.process.deployment;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigUtil;
import io.lockstep.codecs.CellIdentity;
import io.lockstep.process.CellOrigin;
import io.lockstep.process.HostPort;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The section {@code deployment} of a settings file, which {@code ops/config/deployment.conf} documents. Paths are absolute.
 *
 * @param createBefore null if the cell already exists
 * @param secrets a directory, or a secret reference
 * @param firmName of the whole file; the same as the name if the file has only this cell
 * @param firmDataDir for the processes that serve all cells
 * @param mode null if the gateway's settings decide
 * @param processes in the order in which they start
 */
public record Deployment(
        Path file,
        String name,
        long cellIdentity,
        @Nullable Instant createBefore,
        Path dataDir,
        String secrets,
        String strategies,
        String zookeeper,
        String firmName,
        Path firmDataDir,
        @Nullable Mode mode,
        boolean isCompact,
        List<DeployedProcess> processes) {
    /** Beside the deployment file. {@code apply} writes it, with the instruments, shards and strategies of the section {@code trading}. */
    public static final String DERIVED_FILE = "derived.conf";

    public static final String SECTION = "deployment";

    /** The name of the JVM that several processes of a compact deployment share, and the command that starts it. */
    public static final String SHARED = "shared";

    /** The file in the secrets directory with the principal of each bot. */
    public static final String BOT_SECRETS = "bots";

    /** A gateway's source id is ten times its id, and that of operators is 200. */
    private static final int MAX_GATEWAY_ID = 19;

    private static final int MAX_FEED_ID = 9;
    private static final int MAX_RISK_ID = 3;
    private static final int MAX_RUNNER_ID = 9;
    private static final int MAX_PORT = 65_535;
    private static final Pattern SECRET_REFERENCE = Pattern.compile("(file|env|vault):.*");

    public Deployment {
        if (!name.matches("[a-z0-9][a-z0-9-]{0,62}")) {
            throw new IllegalArgumentException(
                    "deployment.name must be 1 to 63 lower-case letters, digits and hyphens, but is \"" + name + "\"");
        }
        final long members = processes.stream()
                .filter(process -> process.kind() == ProcessKind.MEMBER)
                .count();
        if (members % 2 == 0) {
            throw new IllegalArgumentException(
                    "deployment.members must list an odd number of addresses, usually 3, but lists " + members);
        }
        requireDistinctPorts(processes);
    }

    /** @throws RuntimeException that names the invalid setting */
    public static Deployment load(Path file) {
        final SettingsFile parsed = SettingsFile.read(file);
        if (!parsed.cells().isEmpty()) {
            throw new IllegalArgumentException(
                    file + " describes the cells " + String.join(", ", parsed.cells()) + ". Choose one, as in --config "
                            + FirmFile.withCell(file, parsed.cells().getFirst()));
        } else if (!parsed.isDeployment()) {
            throw new IllegalArgumentException(
                    file + " has no section \"deployment\". Create a deployment file with lockstep init");
        }
        final Config config = ConfigFiles.load(SECTION, file, List.of());
        final Path absolute = file.toAbsolutePath().normalize();
        final boolean isOneOfSeveral = FirmFile.cellOf(file) != null;
        final Config firm = isOneOfSeveral ? ConfigFiles.load(SECTION, FirmFile.withoutCell(file), List.of()) : config;
        final Path firmDataDir =
                absolute.resolveSibling(firm.getString("data-dir")).normalize();
        final Path configured =
                absolute.resolveSibling(config.getString("data-dir")).normalize();
        final Path dataDir =
                isOneOfSeveral && !hasOwnDataDir(file) ? firmDataDir.resolve(config.getString("name")) : configured;
        final String secrets = config.getString("secrets");
        final String strategies = config.getString("strategies");
        final Mode mode = Mode.parse(config.getString("mode"));
        return new Deployment(
                absolute,
                config.getString("name"),
                CellIdentity.parse(config.getString("cell-identity")),
                parseCreateBefore(config.getString("create-before")),
                dataDir,
                SECRET_REFERENCE.matcher(secrets).matches()
                        ? secrets
                        : absolute.resolveSibling(secrets).toString(),
                (strategies.isEmpty() ? firmDataDir.resolve("strategies") : absolute.resolveSibling(strategies))
                        .toString(),
                config.getString("zookeeper"),
                firm.getString("name"),
                firmDataDir,
                mode,
                config.getBoolean("compact"),
                processes(config, mode));
    }

    /** Whether a settings file is a deployment with {@code strict = true}. */
    public static boolean isStrict(@Nullable Path file) {
        return file != null
                && SettingsFile.read(file).isDeployment()
                && ConfigFiles.loadPartly(SECTION, file).getBoolean("strict");
    }

    /** Whether it is a dry run on generated prices. */
    public boolean isSynthetic() {
        return new PriceSource(this).isSynthetic();
    }

    /** Describes a mode for this deployment. */
    public String banner(Mode shown) {
        return shown.banner() + (isSynthetic() ? " on synthetic prices" : "");
    }

    private static boolean hasOwnDataDir(Path cell) {
        final String path = ConfigUtil.joinPath(FirmFile.CELLS, FirmFile.cellOf(cell), SECTION, "data-dir");
        return SettingsFile.read(FirmFile.withoutCell(cell))
                .content()
                .resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true))
                .hasPath(path);
    }

    /** Null for an empty text. */
    public static @Nullable Instant parseCreateBefore(String text) {
        try {
            return text.isEmpty() ? null : Instant.parse(text);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(
                    "create-before must be a time such as \"2030-01-31T12:00:00Z\", but is \"" + text + "\"", e);
        }
    }

    private static List<DeployedProcess> processes(Config config, @Nullable Mode mode) {
        final List<DeployedProcess> all = new ArrayList<>();
        all.addAll(listed(config, "members", ProcessKind.MEMBER, 0));
        if (mode == null || mode == Mode.PAPER) {
            all.addAll(single(config, "paper-venue", ProcessKind.VENUE));
        }
        all.addAll(numbered(config, "feeds", ProcessKind.FEED, MAX_FEED_ID));
        all.addAll(numbered(config, "gateways", ProcessKind.GATEWAY, MAX_GATEWAY_ID));
        all.addAll(single(config, "backup", ProcessKind.BACKUP));
        all.addAll(single(config, "offsite", ProcessKind.OFFSITE));
        all.addAll(single(config, "edge", ProcessKind.EDGE));
        all.addAll(numbered(config, "risk", ProcessKind.RISK, MAX_RISK_ID));
        all.addAll(listed(config, "connectors", ProcessKind.CONNECT, 1));
        all.addAll(listed(config, "calc", ProcessKind.CALC, 1));
        all.addAll(numbered(config, "runners", ProcessKind.RUNNER, MAX_RUNNER_ID));
        return List.copyOf(all);
    }

    private static List<DeployedProcess> listed(Config config, String path, ProcessKind kind, int firstId) {
        final List<String> addresses = config.getStringList(path);
        return IntStream.range(0, addresses.size())
                .mapToObj(index -> parse(path, kind, firstId + index, addresses.get(index)))
                .toList();
    }

    private static List<DeployedProcess> single(Config config, String path, ProcessKind kind) {
        final String address = config.getString(path);
        return address.isEmpty() ? List.of() : List.of(parse(path, kind, 0, address));
    }

    private static List<DeployedProcess> numbered(Config config, String path, ProcessKind kind, int maxId) {
        final List<DeployedProcess> all = new ArrayList<>();
        config.getObject(path).forEach((id, address) -> {
            if (!id.matches("[1-9][0-9]?") || Integer.parseInt(id) > maxId) {
                throw new IllegalArgumentException(
                        "the ids in deployment." + path + " must be 1 to " + maxId + ", but one is \"" + id + "\"");
            }
            all.add(parse(path + "." + id, kind, Integer.parseInt(id), String.valueOf(address.unwrapped())));
        });
        all.sort(Comparator.comparingInt(DeployedProcess::id));
        return all;
    }

    private static DeployedProcess parse(String path, ProcessKind kind, int id, String text) {
        final String setting = SECTION + "." + path;
        final DeployedProcess process = new DeployedProcess(kind, id, HostPort.parse(setting, text));
        if (process.address().port() == 0 || process.ports().getLast() > MAX_PORT) {
            throw new IllegalArgumentException(setting + " is " + text + ", but all ports of " + process.name()
                    + " must be between 1 and " + MAX_PORT);
        }
        if (process.host().equals("0.0.0.0") || process.host().equals("[::]")) {
            throw new IllegalArgumentException(setting + " is " + text
                    + ", but must be the address at which other processes reach " + process.name());
        }
        return process;
    }

    private static void requireDistinctPorts(List<DeployedProcess> processes) {
        final Map<HostPort, DeployedProcess> users = new HashMap<>();
        for (final DeployedProcess process : processes) {
            for (final int port : process.ports()) {
                final HostPort address = new HostPort(process.host(), port);
                final DeployedProcess other = users.put(address, process);
                if (other != null) {
                    throw new IllegalArgumentException(other.name() + " and " + process.name() + " both use " + address
                            + ": move one of them. Members and the backup use ten ports each");
                }
            }
        }
    }

    public List<DeployedProcess> all(ProcessKind kind) {
        return processes.stream().filter(process -> process.kind() == kind).toList();
    }

    /** The processes whose host is this machine. */
    public List<DeployedProcess> local() {
        return processes.stream().filter(DeployedProcess::isLocal).toList();
    }

    /** Whether a process runs in its machine's shared JVM. Exchange keys and bots stay out of it. */
    public boolean isShared(DeployedProcess process) {
        return isCompact
                && FirmFile.cellOf(file) == null
                && switch (process.kind()) {
                    case VENUE, FEED, EDGE -> true;
                    case MEMBER -> all(ProcessKind.MEMBER).size() == 1;
                    default -> false;
                };
    }

    /** The name of the operating system's process that runs a process. */
    public String serviceOf(DeployedProcess process) {
        return isShared(process) ? SHARED : process.name();
    }

    /** The mode, or else the gateways' setting. Null if only their machines can resolve that. */
    public @Nullable Mode environment() {
        try {
            return mode != null
                    ? mode
                    : ConfigFiles.loadPartly("gateway", file).getEnum(Mode.class, "venue-environment");
        } catch (ConfigException _) {
            return null;
        }
    }

    public List<String> hosts() {
        return processes.stream().map(DeployedProcess::host).distinct().toList();
    }

    /** Empty if the secrets are given by a reference. */
    public Optional<Path> secretsDirectory() {
        return SECRET_REFERENCE.matcher(secrets).matches() ? Optional.empty() : Optional.of(Path.of(secrets));
    }

    /** The directory that a process writes to. */
    public Path dataDirOf(DeployedProcess process) {
        return (process.kind().isFirmWide() ? firmDataDir : dataDir)
                .resolve(process.kind() == ProcessKind.MEMBER ? "node-" + process.id() : process.name());
    }

    /** A process's name among all cells of its file. */
    public String qualifiedName(DeployedProcess process) {
        return FirmFile.cellOf(file) == null || process.kind().isFirmWide()
                ? process.name()
                : name + "-" + process.name();
    }

    /** The value of a process's {@code --config} option. */
    public Path fileOf(DeployedProcess process) {
        return process.kind().isFirmWide() ? FirmFile.withoutCell(file) : file;
    }

    /** The subcommand that runs a process, and its options. */
    public List<String> arguments(DeployedProcess process) {
        final List<String> arguments =
                new ArrayList<>(List.of(process.kind().command().split(" ")));
        arguments.addAll(List.of("--config", fileOf(process).toString()));
        arguments.addAll(
                switch (process.kind()) {
                    case MEMBER, FEED, GATEWAY, RISK, RUNNER -> List.of("--id", Integer.toString(process.id()));
                    case BACKUP ->
                        List.of("--follow", "--to", dataDirOf(process).toString());
                    case CONNECT, CALC ->
                        List.of("--set", "http-port=" + process.status().port());
                    case VENUE, OFFSITE, EDGE -> List.<String>of();
                });
        return arguments;
    }

    public List<String> addresses(ProcessKind kind) {
        return all(kind).stream().map(process -> process.address().toString()).toList();
    }

    public CellOrigin origin() {
        return new CellOrigin(
                CellIdentity.format(cellIdentity), FirmFile.withoutCell(file).toString());
    }

    /** Whether Python code of this kind of process runs beside a gateway with real keys, and the settings do not accept that. */
    public boolean exposesKeysTo(ProcessKind kind) {
        return environment() != Mode.PAPER
                && local().stream().map(DeployedProcess::kind).toList().containsAll(List.of(ProcessKind.GATEWAY, kind))
                && !ConfigFiles.loadPartly(kind.section(), file).getBoolean("beside-gateway");
    }
}
