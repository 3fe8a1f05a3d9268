package io.lockstep.process.deployment;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lockstep.codecs.CellIdentity;
import io.lockstep.process.HostPort;
import io.lockstep.process.NotThereYetException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The settings of one process that follow from a deployment. They replace defaults, and never an explicit setting. */
public final class DerivedSettings {
    private static final Duration DNS_TIMEOUT = Duration.ofSeconds(60);
    private static final String OPERATOR = "operator";

    private final Deployment deployment;
    private final Config settings;
    private final Predicate<String> isExplicit;
    private final Map<String, Object> derived = new HashMap<>();

    /**
     * @param settings the process's settings without the derived ones
     * @param isExplicit whether the user has set a path
     */
    public DerivedSettings(Deployment deployment, Config settings, Predicate<String> isExplicit) {
        this.deployment = deployment;
        this.settings = settings;
        this.isExplicit = isExplicit;
    }

    /** @param kind null for a command, or a process that deployments do not list */
    public Config of(String section, @Nullable ProcessKind kind) {
        if (kind == null && !settings.hasPath("members")) {
            return ConfigFactory.empty();
        }
        deriveCommon(section);
        if (kind == ProcessKind.RISK && deployment.all(kind).isEmpty()) {
            usePrincipal(kind.label() + "-" + settings.getInt("id"));
        } else if (kind != null) {
            select(kind).ifPresent(this::deriveFor);
        } else if (section.equals(OPERATOR)) {
            deriveOperator();
        }
        if (settings.hasPath("egress-host") && !isExplicit.test("egress-host") && !derived.containsKey("egress-host")) {
            derived.put("egress-host", egressHost(kind != null));
        }
        if (kind == ProcessKind.VENUE) {
            derived.putAll(markets().paperVenue());
        } else if (kind == ProcessKind.CONNECT
                && derived.containsKey("http-port")
                && deployment.all(kind).size() > 1) {
            derived.put("notify.instances", deployment.addresses(kind));
        }
        derived.keySet().removeIf(path -> !settings.hasPath(path));
        return ConfigFactory.parseMap(derived, deployment.file().toString());
    }

    private void deriveCommon(String section) {
        derived.put("members", deployment.addresses(ProcessKind.MEMBER));
        derived.put("backup", String.join("", deployment.addresses(ProcessKind.BACKUP)));
        derived.put("backup-dir", deployment.dataDir().resolve("backup").toString());
        derived.put("cell-identity", CellIdentity.format(deployment.cellIdentity()));
        derived.put("create-before", Objects.toString(deployment.createBefore(), ""));
        derived.put("principals", deployment.secrets());
        derived.put("strategies", deployment.strategies());
        derived.put("zookeeper", deployment.zookeeper());
        final boolean isStrict = Deployment.isStrict(deployment.file());
        List.of("strict", "require-choices", "require-units").forEach(path -> derived.put(path, isStrict));
        derived.put("oidc.role-lifetime", isStrict ? "30d" : "0");
        derived.put("data-dir", deployment.dataDir().resolve(section).toString());
    }

    /** Empty for an unlisted connector, calc process or runner, which can run anywhere. */
    private Optional<DeployedProcess> select(ProcessKind kind) {
        final List<DeployedProcess> listed = deployment.all(kind);
        if (kind == ProcessKind.EDGE) {
            return Optional.of(listed.isEmpty() ? unlistedEdge() : listed.getFirst());
        }
        if (kind.isIdentifiedByAddress()) {
            return listed.stream()
                    .filter(process ->
                            !isExplicit.test("http-port") || process.status().port() == settings.getInt("http-port"))
                    .filter(process -> listed.size() == 1 || process.isLocal())
                    .findFirst();
        }
        if (kind == ProcessKind.RUNNER) {
            return settings.getInt("id") == 0 ? Optional.empty() : Optional.of(selectById(kind, listed));
        }
        return kind.hasIdOption()
                ? Optional.of(selectById(kind, listed))
                : listed.stream().findFirst();
    }

    private DeployedProcess unlistedEdge() {
        return new DeployedProcess(
                ProcessKind.EDGE, 0, new HostPort(settings.getString("host"), settings.getInt("port")));
    }

    private DeployedProcess selectById(ProcessKind kind, List<DeployedProcess> listed) {
        final String idPath = kind == ProcessKind.FEED ? "source-id" : "id";
        final List<Integer> ids = listed.stream().map(DeployedProcess::id).toList();
        final String where =
                "deployment." + kind.label() + (kind == ProcessKind.RISK ? "" : "s") + " in " + deployment.file();
        if (isExplicit.test(idPath)) {
            final int id = settings.getInt(idPath);
            if (!ids.contains(id)) {
                throw new IllegalArgumentException(where + " has the ids " + ids + ", but not " + id
                        + ". Use one of them, or add the " + kind.label());
            }
            return listed.get(ids.indexOf(id));
        }
        final List<DeployedProcess> candidates = listed.size() == 1
                ? listed
                : listed.stream().filter(DeployedProcess::isLocal).toList();
        if (candidates.size() != 1) {
            throw new IllegalArgumentException(where + " has " + candidates.size() + " entries for this machine"
                    + (ids.isEmpty() ? ": add one" : ": choose one of the ids " + ids + " with --id"));
        }
        derived.put(idPath, candidates.getFirst().id());
        return candidates.getFirst();
    }

    private void deriveFor(DeployedProcess process) {
        derived.put("data-dir", deployment.dataDirOf(process).toString());
        derived.put("http-host", process.host());
        derived.put("http-port", process.status().port());
        switch (process.kind()) {
            case FEED -> deriveFeed(process);
            case RUNNER -> deriveRunner();
            case GATEWAY -> deriveGateway(process);
            case VENUE -> {
                derived.put("host", process.host());
                derived.put("port", process.address().port());
            }
            case EDGE -> deriveEdge(process);
            case RISK -> usePrincipal(process.name());
            case CONNECT -> derived.put("notify.gateways", gatewayAddresses());
            case MEMBER, BACKUP, OFFSITE, CALC -> {}
        }
    }

    /** ZooKeeper may be there only for service discovery, so a gateway must be able to start trading without it. */
    private void deriveGateway(DeployedProcess gateway) {
        deriveVenueClient(gateway, "venue-url");
        derived.putAll(markets().gateway());
        final List<DeployedProcess> gateways = deployment.all(ProcessKind.GATEWAY);
        if (gateways.size() == 1) {
            derived.remove("zookeeper");
        }
        derived.put("election.preferred", gateway.equals(gateways.getFirst()));
        final Mode mode = deployment.mode();
        if (mode != null) {
            final String environment = settings.getString("venue-environment");
            if (isExplicit.test("venue-environment") && !environment.equals(mode.name())) {
                throw new IllegalArgumentException("venue-environment is " + environment + ", but deployment.mode is "
                        + mode.label() + ". Change the mode with lockstep go-live, which starts a new log");
            }
            derived.put("venue-environment", mode.name());
        }
    }

    private DerivedMarkets markets() {
        return new DerivedMarkets(deployment, settings, isExplicit);
    }

    private void deriveFeed(DeployedProcess feed) {
        deriveVenueClient(feed, "source");
        derived.putAll(markets().feed());
    }

    private void deriveRunner() {
        deployment
                .secretsDirectory()
                .ifPresent(directory -> derived.put(
                        "principals", directory.resolve(Deployment.BOT_SECRETS).toString()));
        derived.put("beside-gateway", deployment.mode() == Mode.PAPER);
        derived.put("synthetic", deployment.isSynthetic());
    }

    private void deriveVenueClient(DeployedProcess process, String venuePath) {
        usePrincipal(process.name());
        deployment.addresses(ProcessKind.VENUE).forEach(venue -> derived.put(venuePath, "http://" + venue));
    }

    private List<String> gatewayAddresses() {
        return deployment.all(ProcessKind.GATEWAY).stream()
                .map(gateway -> gateway.status().toString())
                .toList();
    }

    private void deriveEdge(DeployedProcess edge) {
        derived.put("gateways", gatewayAddresses());
        if (!settings.getString("certificate").isEmpty()) {
            derived.put("host", edge.host());
        }
        derived.put("port", edge.address().port());
        if (deployment.mode() == Mode.LIVE) {
            derived.put("mode", Mode.LIVE.name());
        }
        derived.put("people", deployment.dataDirOf(edge).resolve("people").toString());
        derived.put("data-dir", deployment.dataDir().toString());
    }

    /** A person's own machine has only their secret file, which then needs no setting. */
    private void deriveOperator() {
        final List<String> present = deployment.secretsDirectory().stream()
                .map(directory -> directory.toFile().list((_, name) -> name.startsWith(OPERATOR)))
                .filter(Objects::nonNull)
                .flatMap(Arrays::stream)
                .toList();
        usePrincipal(present.size() == 1 ? present.getFirst() : OPERATOR);
    }

    private void usePrincipal(String byDefault) {
        final String name = isExplicit.test("principal") ? settings.getString("principal") : byDefault;
        derived.put("principal", name);
        deployment
                .secretsDirectory()
                .ifPresent(directory ->
                        derived.put("principals", directory.resolve(name).toString()));
    }

    /** @param isService a service waits for DNS. A command must not, because {@code kill} also works without the cluster */
    private String egressHost(boolean isService) {
        final List<String> members = deployment.all(ProcessKind.MEMBER).stream()
                .map(DeployedProcess::host)
                .toList();
        final long deadlineNs = System.nanoTime() + DNS_TIMEOUT.toNanos();
        Optional<String> address = LocalHost.addressTowards(members);
        while (address.isEmpty() && isService) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IllegalArgumentException(
                        "none of the members' hosts " + members
                                + " resolves and has a route from this machine. Check the network, or set egress-host. A WireGuard tunnel starts with lockstep up",
                        new NotThereYetException("no DNS response or route", null));
            }
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            address = LocalHost.addressTowards(members);
        }
        return address.orElseGet(() -> settings.getString("egress-host"));
    }
}
