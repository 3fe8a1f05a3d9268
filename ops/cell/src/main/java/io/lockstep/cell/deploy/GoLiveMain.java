package io.lockstep.cell.deploy;

import com.typesafe.config.ConfigUtil;
import io.lockstep.cell.account.AccountMain;
import io.lockstep.cell.deploy.trading.DeploymentEdit;
import io.lockstep.cell.deploy.trading.DerivedCell;
import io.lockstep.cell.deploy.trading.ListedStrategy;
import io.lockstep.cell.deploy.trading.LiveCapital;
import io.lockstep.cell.deploy.trading.Trading;
import io.lockstep.cell.deploy.up.LocalProcess;
import io.lockstep.cell.deploy.up.SeparateRunnerOption;
import io.lockstep.cell.deploy.up.SystemdUnits;
import io.lockstep.cell.deploy.up.UpMain;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.codecs.Release;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ListedAccounts;
import io.lockstep.process.deployment.Mode;
import io.lockstep.process.deployment.ProcessKind;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./lockstep go-live}. Nothing changes before the last confirmation. */
@Command(
        name = "lockstep go-live",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description =
                "Moves a dry run to the exchange or its testnet. It asks for each account's API key, checks the accounts, offers to certify the exchange, settles how much each strategy may use, and shows the limits for confirmation. The cell then starts with a new log, without the paper positions. All accounts switch, or none. Repeated later, it adds the keys of new exchanges and markets. Without a terminal, the answers are lines of standard input: each account's key, secret and passphrase (an empty line for none), and then one for each further question.",
        footer = {
            "",
            "Exit codes: 0 done, 1 a check failed or was not confirmed, 2 invalid options or settings.",
            "More: ops/docs/start/trading.md"
        })
public final class GoLiveMain extends DeploymentCommand {
    private static final String LIVE_PHRASE = "trade real money";

    /** 1 is the default of other cells, and certify uses the highest two. */
    private static final int MAX_CELL_NUMBER = 1_293;

    @Option(names = "--testnet", description = "Use the exchange's test system instead of real money.")
    private boolean usesTestnet;

    @Option(
            names = "--site",
            split = ",",
            paramLabel = "NAME",
            description =
                    "An account's regional site, or with --testnet binance-spot-demo for Demo Mode: see ops/config/network.conf. May be repeated.")
    private List<String> sites = new ArrayList<>();

    @Option(
            names = "--capital",
            paramLabel = "[NAME=]AMOUNT",
            description =
                    "How much a strategy may use, in the quote asset (default: as in the dry run; at a terminal, it asks). May be repeated.")
    private List<String> capital = new ArrayList<>();

    @Mixin
    private final SeparateRunnerOption separateRunner = new SeparateRunnerOption();

    public static void main(String[] args) {
        System.exit(new CommandLine(new GoLiveMain()).execute(args));
    }

    private Mode mode() {
        return usesTestnet ? Mode.TESTNET : Mode.LIVE;
    }

    @Override
    protected int run() throws IOException {
        final Deployment old = deployment();
        final Mode from = old.mode();
        if (from == mode() && addAccounts(old)) {
            return 0;
        } else if (from == null || from.compareTo(mode()) >= 0) {
            throw new IllegalArgumentException(
                    from == null
                            ? "it needs a deployment from init --bot or init --strategy. For others, see ops/docs/trading/connect-account.md"
                            : "the deployment is already in " + from
                                    + ". For another dry run or testnet, run init in a new directory");
        }
        final List<String> units = SystemdUnits.enabled(old);
        if (!units.isEmpty() && !"root".equals(System.getProperty("user.name"))) {
            throw new IOException("systemd runs this cell: repeat the command with sudo");
        }
        final Trading trading = Trading.load(old.file());
        requireNoDryRun(trading);
        trading.requireApplicable();
        final Prompt prompt = Prompt.standard(this::print);
        final DeploymentEdit edit = withSites(newCell(old), old);
        final DerivedCell cell = trading.exchange().isEmpty() ? null : new DerivedCell(trading);
        if (cell != null) {
            cell.requireUnambiguousBots(Map.of()); // the new log does not know where a bot has traded
        }
        final String name = old.file().getFileName() + ".";
        try (Rollback rollback = new Rollback()) {
            final Path draft = writeDraft(old, edit, null, rollback);
            requireNewLog(old, Deployment.load(draft));
            final LiveCapital sizes = new LiveCapital(trading, capital, this::print);
            final ExchangeKeys keys = new ExchangeKeys(old, mode(), rollback);
            print(mode().banner());
            final Map<Integer, Venue> accounts = accounts(trading, cell);
            edit.setAccounts(keys.ask(prompt, accounts));
            writeDraft(old, edit, cell, rollback);
            sizes.settle(checkAccounts(draft, accounts, trading.quote()), prompt::orDefault, edit);
            sizes.requireSetIn(writeDraft(old, edit, cell, rollback));
            certify(draft, accounts, trading.quote(), prompt);
            if (units.isEmpty() && !separateRunner.isSet()) {
                confirmOneUser(trading, edit, prompt);
            }
            confirmLimits(trading, edit, prompt);
            final boolean isUnderUp = LocalProcess.isUnderUp(old);
            rollback.commit(() -> {
                disable(units);
                DeploymentEdit.copyWith(old.file(), name + from.label(), Files.readString(old.file()));
                copyUsers(old, Deployment.load(draft));
                Files.delete(draft);
                DeploymentEdit.replace(old.file(), edit.text());
            });
            print("The deployment is now in " + mode() + ". The " + from + " log stays in " + old.dataDir() + ".");
            return start(old, units, isUnderUp);
        }
    }

    private static Path writeDraft(Deployment old, DeploymentEdit edit, @Nullable DerivedCell cell, Rollback rollback)
            throws IOException {
        final String name = old.file().getFileName() + ".draft";
        final Path draft = old.file().resolveSibling(name);
        rollback.step(
                () -> DeploymentEdit.copyWith(old.file(), name, edit.text() + "\n" + (cell == null ? "" : cell.text())),
                draft);
        return draft;
    }

    /** Before the file changes, so that no interruption leaves the old cell running under the new settings. */
    private void disable(List<String> units) throws IOException {
        if (!units.isEmpty()) {
            print("Stopping the services. If this is interrupted, start them with lockstep up --systemd.");
            Shell.withTimeout(Duration.ofMinutes(5))
                    .require(Stream.concat(Stream.of("systemctl", "disable", "--now"), units.stream())
                            .toList());
        }
    }

    /** Includes those of edits that are not applied yet, but none at an exchange that the strategies have left. */
    private static Map<Integer, Venue> accounts(Trading trading, @Nullable DerivedCell cell) throws IOException {
        final Map<Integer, Venue> accounts = ListedAccounts.of(trading.deployment())
                .orElseThrow(
                        () -> new IOException("gateway.accounts needs an environment variable that is not set: set it"))
                .venues();
        if (cell != null && !trading.pairs().isEmpty()) {
            accounts.putAll(cell.missingAccounts());
            accounts.values()
                    .removeIf(venue -> !trading.usedExchanges()
                            .contains(VenueRegistry.exchange(venue).name()));
        }
        return accounts;
    }

    /** The cell keeps running, with its log. Returns false if no account is missing. */
    private boolean addAccounts(Deployment deployment) throws IOException {
        final Path file = deployment.file();
        final Trading trading = Trading.load(file);
        final DerivedCell cell = trading.exchange().isEmpty() ? null : DerivedCell.afterLastApply(trading);
        if (cell == null || cell.missingAccounts().isEmpty()) {
            return false;
        }
        final Prompt prompt = Prompt.standard(this::print);
        final DeploymentEdit edit = withSites(new DeploymentEdit(file), deployment);
        try (Rollback rollback = new Rollback()) {
            final LiveCapital sizes = new LiveCapital(trading, capital, this::print);
            final ExchangeKeys keys = new ExchangeKeys(deployment, mode(), rollback);
            print(mode().banner());
            edit.addAccounts(keys.ask(prompt, cell.missingAccounts()));
            final Path draft = writeDraft(deployment, edit, cell, rollback);
            sizes.settle(checkAccounts(draft, cell.missingAccounts(), trading.quote()), prompt::orDefault, edit);
            sizes.requireSetIn(writeDraft(deployment, edit, cell, rollback));
            certify(draft, cell.missingAccounts(), trading.quote(), prompt);
            confirmLimits(trading, edit, prompt);
            rollback.commit(() -> {
                Files.delete(draft);
                DeploymentEdit.replace(file, edit.text());
            });
        }
        if (deployment.hosts().size() > 1) {
            print("Copy " + deployment.secrets() + " and " + file + " to the other machines.");
        }
        print("Added the accounts at " + cell.missingAccounts().values() + ". To trade there: lockstep apply");
        return true;
    }

    private DeploymentEdit withSites(DeploymentEdit edit, Deployment deployment) {
        return sites.isEmpty()
                ? edit
                : edit.set(
                        "network.sites",
                        Stream.concat(
                                        ConfigFiles.loadPartly("network", deployment.file())
                                                .getStringList("sites")
                                                .stream(),
                                        sites.stream())
                                .distinct()
                                .map(ConfigUtil::quoteString)
                                .toList()
                                .toString());
    }

    private void requireNoDryRun(Trading trading) throws IOException {
        for (final ListedStrategy.Bot bot : trading.all(ListedStrategy.Bot.class)) {
            if (!usesTestnet && bot.code().freqtradeConfig().path("dry_run").asBoolean()) {
                throw new IllegalArgumentException(
                        bot.name()
                                + " has \"dry_run\": true in its Freqtrade configuration, and would open no trade. Set it to false");
            }
        }
    }

    /** A new cell number keeps the client order ids apart from those of an earlier log on this account. */
    private DeploymentEdit newCell(Deployment old) throws IOException {
        return new DeploymentEdit(old.file())
                .set("deployment.mode", mode().label())
                .set("deployment.cell-identity", ConfigUtil.quoteString(InitMain.newIdentity()))
                .set(
                        "deployment.create-before",
                        ConfigUtil.quoteString(InitMain.creationDeadline().toString()))
                .set("gateway.cell", Integer.toString(new SecureRandom().nextInt(2, MAX_CELL_NUMBER + 1)));
    }

    /** A go-live that was killed can have left the dashboard's users there, which are no log. */
    private static void requireNewLog(Deployment old, Deployment next) {
        if (next.dataDir().equals(old.dataDir())) {
            throw new IllegalArgumentException(
                    "deployment.data-dir must depend on the mode, as in \"data/\"${deployment.mode}, so that no position carries over");
        } else if (Stream.ofNullable(next.dataDir().toFile().list())
                .flatMap(Stream::of)
                .anyMatch(name -> !Set.of("edge", "bans", ".gitignore").contains(name))) {
            throw new IllegalArgumentException(
                    next.dataDir() + " holds an earlier cell. Close its positions at the exchange, and move it away");
        }
    }

    /** Returns the available amount of the quote asset in each market. */
    private static Map<Venue, BigDecimal> checkAccounts(Path draft, Map<Integer, Venue> accounts, String quote)
            throws IOException {
        final Map<Venue, BigDecimal> wallets = new EnumMap<>(Venue.class);
        for (final Map.Entry<Integer, Venue> account : accounts.entrySet()) {
            wallets.putIfAbsent(
                    account.getValue(),
                    AccountMain.checkedBalance(draft, account.getKey(), quote)
                            .orElseThrow(() ->
                                    new IOException("account check failed: see above. The deployment is unchanged")));
        }
        return wallets;
    }

    /** Each exchange is certified once, on its first shard. */
    private void certify(Path draft, Map<Integer, Venue> accounts, String quote, Prompt prompt) throws IOException {
        final Set<Exchange> offered = new HashSet<>();
        for (final CellConfig.Shard shard : CellConfig.load(draft, List.of()).shards()) {
            final Venue venue = accounts.get(shard.accountId());
            if (venue != null
                    && offered.add(VenueRegistry.exchange(venue))
                    && prompt.confirms("Certify "
                            + VenueRegistry.exchange(venue).title() + " with a few orders of the minimum size"
                            + (usesTestnet ? "?" : ", which cost real fees?"))) {
                final List<String> options = new ArrayList<>(List.of("--shard=" + shard.id()));
                if (!usesTestnet) {
                    options.addAll(List.of(
                            "--live",
                            "--max-amount",
                            prompt.line("The most that they may be worth, in " + quote + ":")));
                }
                certify(draft, options);
            }
        }
    }

    private static void certify(Path draft, List<String> options) throws IOException {
        final String[] arguments = Stream.concat(Stream.of("certify", "--config", draft.toString()), options.stream())
                .toArray(String[]::new);
        if (new CommandLine(new AccountMain()).execute(arguments) != 0) {
            throw new IOException("account certify failed: see above. The deployment is unchanged");
        }
    }

    private void confirmOneUser(Trading trading, DeploymentEdit edit, Prompt prompt) throws IOException {
        if (!ConfigFiles.loadPartly("runner", trading.deployment().file()).getBoolean("beside-gateway")) {
            if (!prompt.confirms(
                    "Under lockstep up, Python bots run as your user, and their code could read this key. Accept that?")) {
                throw new IOException(
                        "the deployment is unchanged. To give the bots their own user, first run: sudo \"$(command -v lockstep)\" up --systemd");
            }
            edit.set("runner.beside-gateway", "true");
        }
    }

    private void confirmLimits(Trading trading, DeploymentEdit edit, Prompt prompt) throws IOException {
        trading.summary().forEach(this::print);
        print(
                "The strategies start from their files as they are saved now, including edits that you have not applied.");
        if (!(usesTestnet
                ? prompt.confirms("Start on the testnet with these limits?")
                : prompt.line("To start with these limits, type \"" + LIVE_PHRASE + "\":")
                        .equals(LIVE_PHRASE))) {
            throw new IOException("not confirmed, so the deployment is unchanged. The limits are in "
                    + trading.deployment().file());
        } else if (!usesTestnet) {
            edit.set("gateway.live-without-flag", "true").set("gateway.i-understand-this-trades-real-money", "true");
        }
    }

    /** The dashboard's users keep their passwords. */
    private static void copyUsers(Deployment old, Deployment next) throws IOException {
        for (final DeployedProcess edge : old.all(ProcessKind.EDGE)) {
            final Path people = old.dataDirOf(edge).resolve("people");
            if (Files.exists(people)) {
                GitIgnore.protect(next);
                DurableFiles.replacePrivate(next.dataDirOf(edge).resolve("people"), Files.readAllBytes(people));
            }
        }
    }

    private int start(Deployment old, List<String> units, boolean isUnderUp) throws IOException {
        if (old.hosts().size() > 1) {
            print("Stop the other machines, copy " + old.file() + " and " + old.secrets()
                    + " to them, and start them again.");
        }
        if (units.isEmpty()) {
            print(
                    isUnderUp
                            ? "The running lockstep up restarts in " + mode()
                                    + " now. To wait for it: lockstep status --wait 2m"
                            : "Start it within 24 hours: lockstep up");
            return 0;
        }
        return new CommandLine(new UpMain())
                .execute(
                        "--config",
                        old.file().toString(),
                        "--systemd",
                        "--user",
                        Files.getOwner(old.dataDir()).getName());
    }
}
