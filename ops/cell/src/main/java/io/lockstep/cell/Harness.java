package io.lockstep.cell;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lockstep.cell.deploy.SafeDefaults;
import io.lockstep.cell.deploy.SafeDefaults.Setting;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.commands.SetLimit;
import io.lockstep.commands.SetShardLimits;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.process.deployment.ConfigFiles;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Every deviation of a demo, test, drill or simulation from the settings and limits that {@code init} writes. A harness has its parent's
 * deviations and its own. Addresses, keys, the market, the strategies and injected faults are its workload, and are not listed.
 */
@SuppressWarnings("ImmutableEnumChecker") // the lists are unmodifiable
public enum Harness {
    /** No deviation. */
    INIT,

    /** Every {@link Cell}. */
    LOCAL(
            INIT,
            new Setting("deployment.announce", "false", "An emergency kill on this machine must find only real cells."),
            new Setting("gateway.absence-margin", "1s", "The paper venue needs no more, so a takeover ends sooner.")),

    /** The default of a {@link Cell.Plan}. */
    TWO_OPERATORS(
            LOCAL,
            off("cell.single-operator", "A second operator approves, as after init without a strategy."),
            new Setting(
                    "node",
                    "{ durability = replicated, mtu = 1408 }",
                    "Three members share one disk, and may continue an earlier demo's log.")),

    /**
     * None of {@link SafeDefaults}. Older releases reject those settings, their cells run without them, and benchmark results must be
     * comparable between releases.
     */
    OLD_DEFAULTS(LOCAL),

    DEMO(
            TWO_OPERATORS,
            new Setting(
                    "deployment.strict",
                    "false",
                    "Scripts for earlier demos omit order types and units, and copy the data."),
            off("cell.max-exposure", "--capital is only a balance: the strategies may use any leverage."),
            off("trading.limits.max-position-notional", "It would override --limit max-position.")),

    /** The demo without a choice of strategies. It also limits the drawdown, for which there is no setting. */
    DEFAULT_DEMO(DEMO, new Setting("cell.daily-loss", "500", "Its strategies use a small part of the wallet.")),

    /** The demo with a cell file that has other quote assets than USDT. */
    OTHER_ASSETS_DEMO(
            DEMO, off("cell.daily-loss", "The wallet is in USDT, and a loss limit needs one settlement asset.")),

    PAIR_DEMO(
            DEMO,
            new Setting("venue.spot-buy-fee-in-base", "false", "Its report shows both legs closed, without dust.")),

    UPKEEP(
            LOCAL,
            off("cell.daily-loss", "Its market makers pay fees at high speed, for hours."),
            new Setting("node.log-term-length", "256K", "A segment cannot be shorter than a term."),
            new Setting("node.segment-length", "1M", "Segments must fill within seconds."),
            new Setting("node.snapshots.every", "2s", "Faults must coincide with snapshots."),
            new Setting(
                    "node.session-timeout",
                    "1500ms",
                    "A snapshot renews all sessions, so dead ones must end between two."),
            new Setting("node.retain", "{ days = 0, snapshots = 3 }", "The log must be purged during the run.")),

    /** The cell of the container scenarios, the upgrade test and a release's sample. */
    REFERENCE(
            INIT,
            new Setting("deployment.announce", "false", "An emergency kill on this machine must find only real cells."),
            new Setting("deployment.compact", "false", "A fault must strike the feed, the edge or the venue alone."),
            new Setting("runner.offline", "true", "The paper venue has no history to download.")),

    UPGRADED_REFERENCE(
            REFERENCE,
            new Setting("feed.source-id", "1", "In 0.5.0, pair lists fail without it on a machine with two feeds.")),

    /** The scenario old-age, whose members also get a directory for cold storage. */
    AGING_REFERENCE(
            REFERENCE,
            new Setting("node.log-term-length", "64K", "A segment cannot be shorter than a term."),
            new Setting("node.segment-length", "64K", "Segments must fill within seconds."),
            new Setting(
                    "node.snapshots.every",
                    "4s",
                    "Faults must coincide with snapshots, and dead sessions end between two."),
            new Setting("node.retain", "{ days = 0, snapshots = 2 }", "The log must be purged during the run.")),

    /** The container test of CI. */
    SMALL_REFERENCE(
            REFERENCE,
            new Setting(
                    "node.session-timeout", "8s", "On two slow cores, a starting JVM delays the gateway for seconds."),
            new Setting("operator.timeout", "60s", "A command must connect while the other JVMs still warm up.")),

    /** The power cuts among the long tests. */
    BUSY_REFERENCE(
            REFERENCE,
            new Setting(
                    "node",
                    "{ election-timeout = 2s, leader-heartbeat-timeout = 4s, startup-canvass-timeout = 8s, session-timeout = 8s }",
                    "The members pause for long while three JVMs start on two cores.")),

    /** The test that loses whole machines. */
    RENTED_REFERENCE(
            BUSY_REFERENCE,
            new Setting("operator.timeout", "60s", "Commands must outlast the start of three machines on two cores.")),

    FIRM_CHAOS(
            INIT,
            new Setting(
                    "risk.limits",
                    "{ assets { BTC = 3000, ETH = 3000 }, venues { " + VenueRegistry.DEFAULT.name() + " = 5000 } }",
                    "The market makers must reach the firm's limits."),
            new Setting(
                    "venue.spot-buy-fee-in-base",
                    "false",
                    "After that fee, a maker holds too little to sell, and its budget allows no second purchase.")),

    RECOVERY_DRILL(
            INIT,
            new Setting("node.session-timeout", "10s", "A dozen JVMs start at once on two cores."),
            new Setting("operator.timeout", "60s", "Commands must outlast the members' restarts."),
            new Setting(
                    "cell.btc",
                    "{ stale-after = 60s, place-within = 10s }",
                    "The market is slow, and each order is sent once.")),

    /** Month worlds. No simulated world has a real feed or archive, so their settings have no effect. */
    SIMULATION(INIT, off("cell.single-operator", "Every world has a second operator, whose approvals it tests.")),

    /** The position worlds whose seed does not vary the settings. */
    POSITION_WORLD(
            SIMULATION,
            new Setting(
                    "deployment.strict", "false", "Strategies without their own capital must compete for one wallet."),
            new Setting(
                    "trading.limits",
                    "{ max-order-notional = 10000000000, max-position-notional = \"\", price-collar-ppm = 50000, max-orders = 1000, window = 10ms }",
                    "Shard limits begin wide, and random commands tighten them."),
            new Setting("trading.limits.place-within", "1s", "Short faults must make orders miss their deadlines."),
            new Setting(
                    "gateway",
                    "{ dead-man-switch = 6s, open-orders-every = 10s }",
                    "Both must act within a world's few minutes."),
            new Setting(
                    "gateway.foreign-orders",
                    "HALT",
                    "An own order that is taken for a foreign one must not go unnoticed.")),

    /** All other worlds. They also cover older cells, and a recorded seed must keep its world. */
    VARIED_WORLD(
            POSITION_WORLD,
            off("cell.backstop", "The seed selects whether there are backstops, and their distance."),
            off("cell.backstop-owners", "Random commands set it."),
            off("cell.max-exposure", "Random commands set it."),
            off("cell.daily-loss", "Random commands set it."),
            off("cell.resume-next-day", "The world ends before midnight."),
            new Setting(
                    "venue.spot-buy-fee-in-base",
                    "false",
                    "The seed turns it on in a third of the worlds with positions."),
            new Setting(
                    "venue.check-spot-balances",
                    "false",
                    "Only worlds with positions have small wallets, and turn it on."),
            new Setting(
                    "venue.restrictions",
                    "{ bybit-late-rejections = false, bybit-last-page-cursor = false }",
                    "The additional messages would change the recorded seeds' worlds."));

    private final List<Setting> deviations;

    Harness() {
        deviations = List.of();
    }

    Harness(Harness parent, Setting... own) {
        deviations = Stream.concat(parent.deviations.stream(), Stream.of(own)).toList();
    }

    private static Setting off(String limit, String reason) {
        return new Setting(limit, "\"\"", reason);
    }

    /** The deviations in HOCON, to be appended to a file that {@code init} has written. */
    public String text() {
        return SafeDefaults.text(deviations);
    }

    /** The deviations in one section, each {@code path=value}. */
    public List<String> deviations(String section) {
        return overrides(ConfigFactory.parseString(text()), section);
    }

    /** The settings of a process's section, each {@code path=value}. */
    public List<String> settings(String section) {
        return overrides(settings(List.of()), section);
    }

    /** A process's section, with the built-in defaults. */
    public Config section(String name) {
        return ConfigFiles.load(name, null, settings(name));
    }

    public boolean isStrict() {
        return settings("deployment").contains("strict=true");
    }

    /** The settings of all sections, with the cell's limits for a wallet in the quote asset. */
    Config settings(BigDecimal wallet) {
        return settings(SafeDefaults.cellLimits(wallet, BigDecimal.ONE)).withoutPath("trading");
    }

    /** The limits of the whole cell, by setting. */
    public Map<String, SetLimit> cellLimits(BigDecimal wallet) {
        return CellConfig.load(null, overrides(settings(wallet), "cell")).limits();
    }

    /** The limits of a shard that no cell file defines, as for a strategy without a fixed stake. */
    public CellConfig.Limits pairLimits(BigDecimal wallet) {
        final Config settings = settings(SafeDefaults.pairLimits(wallet, wallet, BigDecimal.ONE));
        return CellConfig.shardLimits(ConfigFactory.parseMap(
                        Map.of("max-order", SetShardLimits.UNLIMITED, "max-position", SetShardLimits.UNLIMITED))
                .withFallback(ConfigFiles.load("trading", null, overrides(settings, "trading"))
                        .getConfig("limits")));
    }

    /** The opening balance of a paper account in USDT. */
    public static BigDecimal wallet(List<String> venueSettings) {
        return new BigDecimal(ConfigFiles.load("venue", null, venueSettings).getString("balances.USDT"));
    }

    private Config settings(List<Setting> limits) {
        return ConfigFactory.parseString((this == OLD_DEFAULTS
                        ? ""
                        : SafeDefaults.text() + SafeDefaults.text(SafeDefaults.NEW_LOG) + SafeDefaults.text(limits))
                + text());
    }

    private static List<String> overrides(Config config, String section) {
        return config.withOnlyPath(section).entrySet().stream()
                .map(each -> each.getKey().substring(section.length() + 1) + "="
                        + each.getValue().unwrapped())
                .sorted()
                .toList();
    }
}
