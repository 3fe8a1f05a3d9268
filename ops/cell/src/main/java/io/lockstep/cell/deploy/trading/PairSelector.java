package io.lockstep.cell.deploy.trading;

import io.lockstep.backtest.project.CachedWarmUp;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.gatewayingress.command.OperatorConfig;
import io.lockstep.gatewayingress.command.OperatorDesk;
import io.lockstep.gatewayingress.command.PortfolioLegs;
import io.lockstep.gatewayingress.feed.AppliedFile;
import io.lockstep.history.RecentCandles;
import io.lockstep.history.download.Clock;
import io.lockstep.history.download.HistorySettings;
import io.lockstep.history.pairs.PairRule;
import io.lockstep.history.pairs.PairScanner;
import io.lockstep.process.VenueExposure;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ExchangeList;
import io.lockstep.process.deployment.ExchangeNetwork;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.status.StatusClient;
import io.lockstep.process.status.StatusJson;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the pair lists of a deployment, as an operator. The machine of the first feed selects, and the others follow the log, so that
 * their feeds publish the same pairs.
 */
public final class PairSelector {
    private static final Logger LOG = LoggerFactory.getLogger(PairSelector.class);
    private static final long POLL_SECONDS = 2;
    private static final long RETRY_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long FIRST_RETRY_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long RECOVERY_POLL_NS = TimeUnit.SECONDS.toNanos(15);
    /** For the gateway to report the fills and orders of a recovered shard. */
    private static final long RECONCILIATION_NS = TimeUnit.SECONDS.toNanos(90);

    private final Deployment deployment;
    private final AppliedFile applied;
    private final boolean selects;
    private final Map<AppliedPairList, Long> dueNs = new ConcurrentHashMap<>();
    private final Map<AppliedPairList, Long> retryNs = new ConcurrentHashMap<>();
    private final Set<AppliedPairList> updating = ConcurrentHashMap.newKeySet();

    /** By exchange, so that one's outage or rate limit delays no other's lists. */
    private final Map<String, Executor> threads = new HashMap<>();

    private PairSelector(Deployment deployment) {
        this.deployment = deployment;
        applied = new AppliedFile(deployment.file());
        selects = deployment.all(ProcessKind.FEED).getFirst().isLocal();
    }

    /** Whether a process is this machine's first feed, in a deployment that can have pair lists. */
    public static boolean runsWith(Deployment deployment, DeployedProcess process) {
        return deployment.local().stream()
                        .filter(each -> each.kind() == ProcessKind.FEED)
                        .limit(1)
                        .anyMatch(process::equals)
                && !ExchangeList.of(deployment).isEmpty();
    }

    /** On a daemon thread, if it runs with one of this JVM's processes. */
    public static void start(Deployment deployment, List<DeployedProcess> processes) {
        if (processes.stream().anyMatch(process -> runsWith(deployment, process))) {
            final var _ = Executors.newSingleThreadScheduledExecutor(
                            Thread.ofPlatform().daemon().name("pair-lists").factory())
                    .scheduleWithFixedDelay(
                            new PairSelector(deployment)::poll, POLL_SECONDS, POLL_SECONDS, TimeUnit.SECONDS);
        }
    }

    private void poll() {
        try {
            final var _ = applied.settings();
            final List<AppliedPairList> lists = AppliedPairList.read(deployment.file());
            dueNs.keySet().retainAll(lists);
            retryNs.keySet().retainAll(lists);
            for (final AppliedPairList list : lists) {
                if (!updating.contains(list)
                        && System.nanoTime() - dueNs.getOrDefault(list, System.nanoTime() - RETRY_NS) >= 0) {
                    submit(list);
                }
            }
        } catch (RuntimeException e) {
            LOG.warn("cannot read the pair lists, so their last selections stay: {}", e.getMessage());
        }
    }

    private void submit(AppliedPairList list) {
        final Executor thread = threads.computeIfAbsent(
                list.exchange(CellConfig.load(deployment.file(), List.of())),
                exchange -> Executors.newSingleThreadExecutor(Thread.ofPlatform()
                        .daemon()
                        .name("pair-lists-" + exchange)
                        .factory()));
        updating.add(list);
        thread.execute(() -> {
            final long pauseNs = update(list);
            dueNs.put(list, System.nanoTime() + pauseNs);
            updating.remove(list);
        });
    }

    /** Returns the time until the next update. */
    private long update(AppliedPairList list) {
        try {
            final PairRule rule = PairRule.parse(list.rule());
            final long intervalNs = TimeUnit.MILLISECONDS.toNanos(rule.intervalMs());
            final List<VenueExposure.Account> exposure = selects ? exposure() : List.of();
            final long waitNs = withCell(commands -> prepare(commands, list, exposure));
            if (waitNs > 0) {
                return selects ? waitNs : Math.min(intervalNs, waitNs);
            }
            select(list, rule);
            retryNs.remove(list);
            return intervalNs;
        } catch (IOException | RuntimeException e) {
            LOG.warn("{}: the pair list has failed, so its last selection stays: {}", list.strategy(), e.getMessage());
            return retryNs.merge(list, 2 * FIRST_RETRY_NS, (last, _) -> Math.min(RETRY_NS, 2 * last));
        }
    }

    /** Returns 0 if this machine is to select now, and otherwise the time to wait. */
    private long prepare(Commands commands, AppliedPairList list, List<VenueExposure.Account> exposure)
            throws IOException {
        final SelectionUpdate update = new SelectionUpdate(deployment, commands, LOG::info);
        final PortfolioLegs portfolios = new PortfolioLegs(commands);
        update.follow();
        if (!selects) {
            return RETRY_NS;
        } else if (portfolios.find(list.strategy()) == null) {
            return FIRST_RETRY_NS;
        } else if (update.recover(list, exposure)) {
            return RECONCILIATION_NS;
        }
        // A selection could drop a shard whose fills are not booked yet.
        return portfolios.mayBeLost() ? RECOVERY_POLL_NS : 0;
    }

    /** The latest findings of the gateways that respond. */
    private List<VenueExposure.Account> exposure() {
        try (StatusClient http = new StatusClient(Duration.ofSeconds(3))) {
            return http
                    .pages(
                            deployment.all(ProcessKind.GATEWAY).stream()
                                    .map(DeployedProcess::status)
                                    .toList(),
                            VenueExposure.ROUTE)
                    .stream()
                    .flatMap(page -> StatusJson.read(page, VenueExposure.class).stream())
                    .flatMap(each -> each.accounts().stream())
                    .filter(VenueExposure.Account::leased)
                    .toList();
        }
    }

    private void select(AppliedPairList list, PairRule rule) throws IOException {
        final String name = list.exchange(CellConfig.load(deployment.file(), List.of()));
        final String exchange = confirmed(() -> ExchangeList.of(deployment).source(name));
        final HistorySettings ofFeed = confirmed(() -> settings(deployment));
        final boolean isTestnet = confirmed(() -> ExchangeNetwork.followsTestnet(deployment.file()));
        // A testnet has little history and no meaningful volume, so it only limits the choice.
        final HistorySettings settings = (isTestnet
                        ? ofFeed.withHostsOf(confirmed(() -> HistorySettings.load(null, deployment.file(), List.of())))
                        : ofFeed)
                .at(exchange);
        final PairScanner scanner = new PairScanner(settings, exchange, Clock.SYSTEM, LOG::warn);
        final PairRule.Selection selection = isTestnet
                ? scanner.selectListedAt(new PairScanner(ofFeed, exchange, Clock.SYSTEM, LOG::warn), rule)
                : scanner.select(rule);
        final boolean isOffline = confirmed(() -> ConfigFiles.loadPartly("runner", deployment.file()))
                .getBoolean("offline");
        final CachedWarmUp history =
                new CachedWarmUp(new RecentCandles(settings, isOffline, Clock.SYSTEM, LOG::warn), LOG::warn);
        if (!AppliedPairList.read(deployment.file()).contains(list)) {
            return; // it was replaced during the scan, perhaps by a list on another thread
        }
        withCell(commands -> {
            new SelectionUpdate(deployment, commands, LOG::info).apply(list, rule, selection, history);
            return true;
        });
    }

    private <T> T confirmed(Supplier<T> loader) {
        return applied.settings().inPlaceOf(deployment.file(), loader);
    }

    /** With the feed's proxy and record of bans. A service can write only to its data directory. */
    static HistorySettings settings(Deployment deployment) {
        final int feedId = deployment.all(ProcessKind.FEED).getFirst().id();
        final List<String> overrides = new ArrayList<>();
        if (System.getenv("LOCKSTEP_HISTORY") == null) {
            overrides.add("cache=" + deployment.dataDir().resolve("history"));
        }
        return HistorySettings.load(null, overrides)
                .connectingAs(ConfigFiles.load("feed", deployment.file(), List.of("source-id=" + feedId)));
    }

    @FunctionalInterface
    private interface Task<T> {
        T run(Commands commands) throws IOException;
    }

    /** A session lives only while it is polled, so none is kept during a scan. */
    private <T> T withCell(Task<T> task) throws IOException {
        final OperatorConfig operator = OperatorConfig.load(deployment.file(), List.of());
        try (OperatorDesk desk = new OperatorDesk(operator)) {
            return task.run(new Commands(desk, operator.timeoutNs()));
        }
    }
}
