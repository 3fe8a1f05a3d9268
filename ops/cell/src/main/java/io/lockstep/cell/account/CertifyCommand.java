package io.lockstep.cell.account;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lockstep.codecs.Release;
import io.lockstep.gatewayegress.BlockingSession;
import io.lockstep.gatewayegress.GatewayConfig;
import io.lockstep.gatewayegress.GatewayConfig.Environment;
import io.lockstep.gatewayegress.conformance.Conformance;
import io.lockstep.gatewayegress.conformance.Findings;
import io.lockstep.gatewayegress.conformance.SocketEnvironment;
import io.lockstep.gatewayegress.conformance.TestPlan;
import io.lockstep.gatewayegress.conformance.Traffic;
import io.lockstep.gatewayegress.conformance.Verdict;
import io.lockstep.gatewayegress.venue.AccountInspector;
import io.lockstep.gatewayegress.venue.protocol.VenueHosts;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.process.ProcessClock;
import io.lockstep.process.options.SettingsOptions;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./lockstep account certify}. */
@Command(
        name = "certify",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description =
                "Tests Lockstep's assumptions about an exchange on one shard's account, with orders of the minimum size."
                        + " It opens and closes a position, takes at most five minutes, and cleans up, also after Ctrl-C. Stop the"
                        + " account's gateways first.",
        footer = {
            "",
            "Exit codes: 0 all applicable assumptions held, 1 one is violated, 2 invalid settings, 3 the run or its cleanup is incomplete."
        })
final class CertifyCommand implements Callable<Integer> {
    private static final int VIOLATED = 1;
    private static final int INVALID_SETTINGS = 2;
    private static final int INCOMPLETE = 3;

    /** The highest cell number, which is zz in a client order id. */
    private static final int TEST_CELL = 1_295;

    /** The paper venue also enforces its minimum order value through protocols that cannot publish one. */
    private static final int PAPER_ORDER_VALUE = 100;

    @Mixin
    private final SettingsOptions settings = new SettingsOptions();

    @Mixin
    private final CellOption cell = new CellOption();

    @Option(names = "--account", paramLabel = "N", description = "Use this account's first shard.")
    private @Nullable Integer accountId;

    @Option(
            names = "--shard",
            paramLabel = "N",
            description = "The shard whose account and instrument to use (default: the first).")
    private @Nullable Integer shardId;

    @Option(names = "--live", description = "Trade real money at the real exchange. Requires --max-amount.")
    private boolean live;

    @Option(
            names = "--max-amount",
            paramLabel = "AMOUNT",
            description =
                    "Send nothing if the test's position and open orders could be worth more than this, in the quote asset.")
    private @Nullable BigDecimal maxAmount;

    @Option(
            names = "--order-value",
            paramLabel = "N",
            description =
                    "Minimum value of each order in the quote asset, if the exchange rejects its published minimum size.")
    private int orderValue;

    @Option(
            names = "--traffic",
            paramLabel = "FILE",
            description = "A new file for the requests and responses, without secrets (default: certify-TIME.jsonl).")
    private @Nullable Path traffic;

    @Option(names = "--json", description = "Print JSON instead of text.")
    private boolean json;

    private record Target(
            GatewayConfig gateway, GatewayConfig.Account account, CellConfig.Shard shard, InstrumentKey instrument) {}

    @Override
    public Integer call() {
        settings.set("venue-environment", live ? Environment.LIVE : null);
        return settings.run((file, all) -> {
            final GatewayConfig gateway = GatewayConfig.load(file, all);
            if (gateway.environment() == Environment.LIVE && (!live || maxAmount == null)) {
                throw new IllegalArgumentException(
                        "certifying a live account trades real money, and requires both --live and --max-amount");
            }
            if (maxAmount != null && maxAmount.signum() <= 0) {
                throw new IllegalArgumentException("--max-amount must be positive, but is " + maxAmount);
            }
            if (orderValue < 0) {
                throw new IllegalArgumentException("--order-value must not be negative, but is " + orderValue);
            }
            if (traffic != null
                    && (Files.exists(traffic)
                            || !Files.isDirectory(traffic.toAbsolutePath().resolveSibling(".")))) {
                throw new IllegalArgumentException(
                        "--traffic must name a new file in an existing directory, but is " + traffic);
            }
            final Target target = target(gateway, cell.load(file), cell.describe(file));
            return () -> certify(target);
        });
    }

    private Target target(GatewayConfig gateway, CellConfig cellConfig, String cellFile) {
        for (final CellConfig.Shard shard : cellConfig.shards()) {
            final InstrumentKey key = cellConfig.instruments().stream()
                    .filter(each -> each.id() == shard.instrumentId())
                    .findFirst()
                    .orElseThrow()
                    .key();
            for (final GatewayConfig.Account account : gateway.accounts()) {
                final boolean isSelected =
                        (shardId == null || shardId == shard.id()) && (accountId == null || accountId == account.id());
                if (isSelected
                        && account.id() == shard.accountId()
                        && account.venue().name().equals(key.venue().name())) {
                    return new Target(gateway, account, shard, key);
                }
            }
        }
        throw new IllegalArgumentException(
                "no shard matches an account of the gateway, its venue, --account and --shard (cell file: " + cellFile
                        + ")");
    }

    private int certify(Target target) {
        try {
            final FeedInstrument rules;
            final BigDecimal price;
            final VenueKey key;
            try (BlockingSession client = new BlockingSession(target.gateway, target.account)) {
                final AccountInspector inspector = target.account.adapter().inspector(client);
                rules = inspector.rules(List.of(target.instrument)).stream()
                        .findFirst()
                        .orElseThrow(() -> new IOException(
                                target.account.venue() + " does not list " + target.instrument.symbol()));
                price = AccountCheck.lastPrice(inspector, rules.symbol());
                key = client.key();
            }
            final TestPlan plan = TestPlan.of(
                            AccountCheck.venueShard(target.account, target.shard, rules),
                            target.gateway.cell() == TEST_CELL ? TEST_CELL - 1 : TEST_CELL,
                            rules,
                            price.movePointLeft(rules.priceExponent()).longValue(),
                            target.gateway.environment() == Environment.TESTNET,
                            ProcessClock.epochNs())
                    .worthAtLeast(orderValue(target, rules), rules);
            final String amount = plan.amount(rules).toPlainString() + " " + rules.quoteAsset();
            if (maxAmount != null && plan.amount(rules).compareTo(maxAmount) > 0) {
                System.err.println("certify: the minimum orders on " + rules.symbol() + " need " + amount
                        + ", but --max-amount is " + maxAmount + ". Raise it, or use another --shard");
                return INVALID_SETTINGS;
            }
            System.err.println("Certifying account " + target.account.id() + " (" + target.account.venue() + ", "
                    + target.gateway.environment() + ") on " + rules.symbol() + ", with at most " + amount + ".");
            return run(target, plan, key);
        } catch (IOException e) {
            System.err.println("certify: " + e.getMessage());
            return INCOMPLETE;
        }
    }

    private BigDecimal orderValue(Target target, FeedInstrument rules) {
        final boolean isUnpublished =
                target.gateway.environment() == Environment.PAPER && rules.minNotionalUnits() == 0;
        return BigDecimal.valueOf(orderValue == 0 && isUnpublished ? PAPER_ORDER_VALUE : orderValue);
    }

    private int run(Target target, TestPlan plan, VenueKey key) throws IOException {
        final Path file = traffic != null
                ? traffic
                : Path.of("certify-" + TimeUnit.NANOSECONDS.toMillis(plan.startNs()) + ".jsonl");
        final VenueHosts hosts = target.gateway.hosts(target.account);
        final CompletableFuture<Boolean> finished = new CompletableFuture<>();
        try (SocketEnvironment sockets =
                        new SocketEnvironment(hosts, target.gateway.route().to(hosts));
                Traffic journal = new Traffic(file, plan, key)) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                if (!finished.isDone()) {
                    System.err.println("Interrupted: cleaning up, for at most a minute.");
                    sockets.interrupt();
                    finished.join();
                }
            }));
            final Findings findings = Conformance.run(plan, target.account.adapter(), key, sockets, journal);
            System.out.println(json ? json(target, findings, file) : text(findings, file));
            if (!findings.with(Verdict.VIOLATED).isEmpty()) {
                return VIOLATED;
            }
            return findings.isComplete() && findings.leftovers().isEmpty() ? 0 : INCOMPLETE;
        } finally {
            finished.complete(true);
        }
    }

    private static String text(Findings findings, Path file) {
        final StringBuilder text = new StringBuilder();
        for (final Findings.Finding each : findings.assumptions()) {
            text.append("%-10s  %-24s  %s%n"
                    .formatted(
                            each.verdict().name().replace('_', ' '),
                            each.assumption().id(),
                            each.assumption().statement()));
            if (!each.detail().isEmpty()) {
                text.append("%38s%s%n".formatted("-> ", each.detail()));
            }
        }
        findings.leftovers().forEach(each -> text.append("LEFT OVER   %s%n".formatted(each)));
        return text
                + "%d held, %d violated, %d not tested. The traffic is in %s."
                        .formatted(
                                findings.with(Verdict.HELD).size(),
                                findings.with(Verdict.VIOLATED).size(),
                                findings.with(Verdict.NOT_TESTED).size(),
                                file);
    }

    private static String json(Target target, Findings findings, Path file) {
        final ObjectNode root = new ObjectMapper()
                .createObjectNode()
                .put("account", target.account.id())
                .put("venue", target.account.venue().name())
                .put("environment", target.gateway.environment().name())
                .put("symbol", target.instrument.symbol())
                .put("complete", findings.isComplete())
                .put("traffic", file.toString());
        final ArrayNode assumptions = root.putArray("assumptions");
        findings.assumptions()
                .forEach(each -> assumptions
                        .addObject()
                        .put("id", each.assumption().id())
                        .put("statement", each.assumption().statement())
                        .put("verdict", each.verdict().name())
                        .put("detail", each.detail()));
        findings.leftovers().forEach(root.putArray("leftovers")::add);
        return root.toString();
    }
}
