package io.lockstep.gatewayegress;

import com.typesafe.config.Config;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayingress.feed.AppliedFile;
import io.lockstep.gatewayingress.feed.ChangedFile;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.process.net.Route;
import io.lockstep.process.secrets.SecretWatch;
import io.lockstep.process.status.ProcessInfo;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the accounts that are added to the deployment file while a gateway runs. The file and their keys are read in the background. */
final class AddedAccounts implements AutoCloseable {
    /** @param config the settings that list the account */
    record Added(GatewayConfig config, GatewayConfig.Account account, SecretWatch<VenueKey> key, Route route) {
        static Added read(GatewayConfig config, GatewayConfig.Account account, KeyRotation keys) throws IOException {
            final Route route = config.route().to(config.hosts(account));
            return new Added(config, account, keys.watch(account), route);
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(AddedAccounts.class);
    private static final String SECTION = "gateway";
    private static final String ACCOUNTS = "accounts";
    private static final long INTERVAL_SECONDS = 2;

    private final GatewayConfig running;
    private final Supplier<GatewayConfig> latest;
    private final KeyRotation keys;
    private final Set<Integer> ids = new HashSet<>();
    private final Queue<Added> found = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("gateway-file").factory());
    private String problem = "";

    AddedAccounts(GatewayConfig running, Supplier<GatewayConfig> latest, KeyRotation keys) {
        this.running = running;
        this.latest = latest;
        this.keys = keys;
        running.accounts().forEach(account -> ids.add(account.id()));
    }

    /** The settings that {@code apply} has confirmed. */
    static Supplier<GatewayConfig> following(Path file, List<String> settings) {
        final Config atStart = ConfigFiles.loadPartly(SECTION, file);
        final Supplier<GatewayConfig> applied = AppliedFile.of(file, () -> GatewayConfig.load(file, settings));
        final Supplier<Config> saved = new ChangedFile<>(FirmFile.withoutCell(file), () -> reportSaved(file, atStart));
        return () -> {
            final var _ = saved.get();
            return applied.get();
        };
    }

    /** An edit that only adds accounts needs no restart, so doctor and the preview of {@code apply} must not advise one. */
    private static Config reportSaved(Path file, Config atStart) {
        final Config saved = ConfigFiles.loadPartly(SECTION, file);
        if (atStart.isResolved()
                && saved.isResolved()
                && atStart.withoutPath(ACCOUNTS).equals(saved.withoutPath(ACCOUNTS))
                && saved.getList(ACCOUNTS).containsAll(atStart.getList(ACCOUNTS))) {
            ProcessInfo.reloaded(SECTION, SettingsFile.read(file).checksums());
        }
        return saved;
    }

    void start() {
        final var _ = timer.scheduleWithFixedDelay(this::check, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    void check() {
        try {
            final GatewayConfig next = latest.get();
            for (final GatewayConfig.Account account : next.accounts()) {
                if (!ids.contains(account.id()) && isSameGateway(next) && keepsAllAccounts(next)) {
                    found.add(Added.read(next, account, keys));
                    ids.add(account.id());
                    LOG.info("opening the new account {} at {}", account.id(), account.venue());
                }
            }
            problem = "";
        } catch (IOException | RuntimeException e) {
            if (!problem.equals(e.toString())) {
                LOG.warn("the gateway continues with its current accounts: {}", e.getMessage());
            }
            problem = e.toString();
        }
    }

    /** After go-live, the file has the accounts of another cell. */
    private boolean isSameGateway(GatewayConfig next) {
        return next.environment() == running.environment()
                && next.id() == running.id()
                && next.cell() == running.cell()
                && next.cluster().cellIdentity() == running.cluster().cellIdentity()
                && next.killFile().equals(running.killFile());
    }

    /** A renumbered account would otherwise be open twice. */
    private boolean keepsAllAccounts(GatewayConfig next) {
        return next.accounts().stream().map(GatewayConfig.Account::id).toList().containsAll(ids);
    }

    @Nullable
    Added poll() {
        return found.poll();
    }

    @Override
    public void close() {
        timer.shutdownNow();
        found.forEach(each -> each.key().close());
    }
}
