package io.lockstep.cell.deploy;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigUtil;
import io.lockstep.cell.deploy.trading.DerivedCell;
import io.lockstep.cell.deploy.trading.Trading;
import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.DurableFiles;
import io.lockstep.codecs.FileErrors;
import io.lockstep.codecs.Principals;
import io.lockstep.codecs.Release;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.process.deployment.Firm;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.KnownProjects;
import io.lockstep.process.deployment.Mode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./lockstep init}: writes a deployment file and its secrets. */
@Command(
        name = "lockstep init",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description =
                "Creates lockstep.conf for a new cell on the paper venue, with the cell's identity, and a secret"
                        + " file for each process and person. With --bot or --strategy, the cell is a dry run of that strategy on an exchange's prices. It overwrites nothing.",
        footer = {
            "",
            "Examples:",
            "  lockstep init --bot MyStrategy.py --freqtrade-config config.json",
            "  lockstep init --strategy trend.jar --pairs BTC/USDT,ETH/USDT",
            "  lockstep init --strategy perp-perp --exchange binance,okx --pairs BTC/USDT:USDT",
            "  lockstep init",
            "  lockstep init cell --name prod --hosts 10.0.0.1,10.0.0.2,10.0.0.3 --operators alice,bob",
            "  lockstep init --cells majors,alts",
            "",
            "Exit codes: 0 created, 2 invalid options, or the files exist or cannot be written.",
            "More: ops/docs/operations/deployment.md"
        })
@SuppressWarnings("NullAway.Init")
public final class InitMain implements Callable<Integer> {
    private static final Duration CREATION_WINDOW = Duration.ofDays(1);

    @Parameters(paramLabel = "DIR", arity = "0..1", description = "Where to write (default: the current directory).")
    private Path directory = Path.of("");

    @Option(names = "--name", paramLabel = "NAME", description = "The cell's name (default: ${DEFAULT-VALUE}).")
    private String name = "lockstep";

    @Option(
            names = "--hosts",
            split = ",",
            paramLabel = "HOST",
            description = "One, three or five machines, by address or host name (default: 127.0.0.1).")
    private List<String> hosts = List.of("127.0.0.1");

    @Option(
            names = "--base-port",
            paramLabel = "PORT",
            description =
                    "The first of the " + Layout.PORTS
                            + " ports that the cell may use (default: 20000; at a terminal, the first ports that none of your cells has).")
    private @Nullable Integer givenBasePort;

    private int basePort = 20_000;

    @Option(
            names = "--operators",
            split = ",",
            paramLabel = "NAME",
            description = "People who get their own secret, operator-NAME, besides operator and operator-2.")
    private List<String> operators = List.of();

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description =
                    "Where processes store their data; a relative path starts at the deployment file (default: ${DEFAULT-VALUE}).")
    private String dataDir = "data";

    @Option(
            names = "--cell",
            paramLabel = "FILE",
            description =
                    "Your instruments, limits and strategies, which are copied into the deployment file (default: those of ops/config/cell.conf).")
    private @Nullable Path cell;

    @Option(
            names = "--cells",
            split = ",",
            paramLabel = "NAME",
            description = "Several cells under firm-wide risk limits, each on the next " + Layout.PORTS
                    + " ports; --name then names the firm.")
    private List<String> cells = List.of();

    @Option(
            names = "--zookeeper",
            paramLabel = "HOST:PORT",
            description = "Your ZooKeeper servers, separated by commas (default: none).")
    private String zookeeper = "";

    @Mixin
    private final TunnelOption tunnel = new TunnelOption();

    @ArgGroup(exclusive = false, heading = "A dry run of one strategy:%n")
    private @Nullable StrategyOptions strategy;

    @Spec
    private CommandSpec spec;

    public static void main(String[] args) {
        System.exit(new CommandLine(new InitMain()).execute(args));
    }

    @Override
    public Integer call() {
        try {
            final Consumer<String> lines = spec.commandLine().getOut()::println;
            final Prompt prompt = Prompt.standard(lines);
            choosePorts(prompt, lines);
            hosts = tunnel.resolve(new Layout(hosts, basePort), prompt);
            final Firm firm = create(directory.resolve("lockstep.conf"), directory.resolve("secrets"));
            KnownProjects.remember(firm.home());
            if (strategy != null) {
                PairCheck.lines(firm.home().file(), prompt.isTerminal()).forEach(lines);
            }
            printNextSteps(firm);
            tunnel.printAdvice(lines);
            return 0;
        } catch (IOException e) {
            spec.commandLine().getErr().println("lockstep init: " + FileErrors.text(e));
        } catch (ConfigException | IllegalArgumentException e) {
            spec.commandLine().getErr().println("lockstep init: " + e.getMessage());
        }
        return 2;
    }

    /** Scripts rely on the default ports. */
    private void choosePorts(Prompt prompt, Consumer<String> lines) {
        if (givenBasePort != null) {
            basePort = givenBasePort;
        } else if (prompt.isTerminal()) {
            final int shift = KnownProjects.ofUser()
                    .freeShift(IntStream.range(basePort, basePort + Layout.PORTS * Math.max(1, cells.size()))
                            .boxed()
                            .toList())
                    .orElseThrow(
                            () -> new IllegalArgumentException("found no free ports: choose them with --base-port"));
            if (shift > 0) {
                lines.accept("the ports from " + basePort + " are taken, so this cell uses those from "
                        + (basePort + shift));
            }
            basePort += shift;
        }
    }

    /** The deployment file appears last. A draft without it marks the remains of an init that was killed. */
    private Firm create(Path file, Path secrets) throws IOException {
        final Path derived = file.resolveSibling(DerivedCell.FILE);
        final Path draft = file.resolveSibling("lockstep.init.conf");
        if (Files.exists(draft) && Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
            for (final Path path : List.of(secrets, derived, draft)) {
                Rollback.delete(path);
            }
        }
        for (final Path path : strategy == null ? List.of(file, secrets) : List.of(file, secrets, derived)) {
            if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
                throw new IOException(
                        path + " already exists, and a running cell may depend on it. Choose another directory");
            }
        }
        final List<String> people = people();
        try (Rollback rollback = new Rollback()) {
            final Trading trading = strategy == null ? null : draftDryRun(strategy, draft, rollback);
            if (trading == null) {
                draftCells(draft, rollback);
            }
            rollback.step(() -> createSecrets(Firm.load(draft), secrets, people), secrets);
            rollback.commit(() -> {
                if (trading != null) {
                    trading.createBotSecrets();
                }
                tunnel.write(secrets);
                DurableFiles.move(draft, file);
            });
        }
        return Firm.load(file);
    }

    private void draftCells(Path draft, Rollback rollback) throws IOException {
        if (!cells.isEmpty() && cell != null) {
            throw new IllegalArgumentException(
                    "--cell and --cells cannot be combined: edit each cell's section afterwards");
        }
        final String text = cells.isEmpty()
                ? text()
                : new FirmTemplate(name, FirmTemplate.sideBySide(cells, hosts, basePort), dataDir, zookeeper).text();
        rollback.step(() -> DurableFiles.replace(draft, text.getBytes(StandardCharsets.UTF_8)), draft);
        Firm.load(draft).cells().forEach(each -> CellConfig.load(each.file(), List.of()));
    }

    private Trading draftDryRun(StrategyOptions options, Path file, Rollback rollback) throws IOException {
        if (cell != null || !cells.isEmpty()) {
            throw new IllegalArgumentException(
                    "--bot and --strategy derive the cell, and cannot be combined with --cell or --cells");
        }
        final PrintWriter out = spec.commandLine().getOut();
        final String addresses = new Layout(hosts, basePort)
                .withRunners().entrySet().stream()
                        .map(each -> each.getKey() + " = " + each.getValue())
                        .collect(Collectors.joining("\n"));
        final StrategyTemplate template = options.resolve(file, Prompt.standard(out::println));
        final String text = String.join(
                "\n",
                template.trading(),
                text(
                        ConfigUtil.quoteString(dataDir + "/") + "${deployment.mode}",
                        "# lockstep go-live changes it.\nmode = paper\ncompact = true\n" + addresses),
                template.paperAccount());
        final Path derived = file.resolveSibling(DerivedCell.FILE);
        rollback.step(() -> DurableFiles.replace(file, text.getBytes(StandardCharsets.UTF_8)), file);
        rollback.step(() -> DurableFiles.replace(derived, DerivedCell.EMPTY.getBytes(StandardCharsets.UTF_8)), derived);
        final Trading trading = Trading.load(file);
        final DerivedCell first = new DerivedCell(trading);
        first.requireUnambiguousBots(Map.of());
        rollback.step(first::addPaperAccounts);
        rollback.step(first::write);
        out.println(trading.deployment().banner(Mode.PAPER) + ", with a wallet of "
                + StrategyTemplate.plain(template.wallet()) + " " + template.quote()
                + (trading.usedExchanges().size() > 1 ? " at each exchange" : ""));
        trading.summary().forEach(out::println);
        return trading;
    }

    /** All cells of a file share them. */
    public static void createSecrets(Firm firm, Path secrets, List<String> people) throws IOException {
        Files.createDirectory(
                secrets, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        GitIgnore.write(secrets);
        final Set<String> principals = new LinkedHashSet<>(people);
        firm.cells().stream()
                .flatMap(each -> each.processes().stream())
                .filter(process -> process.kind().hasIdOption())
                .forEach(process -> principals.add(process.name()));
        principals.add("reader");
        for (final String principal : principals) {
            Principals.create(secrets.resolve(principal), List.of(principal));
        }
    }

    static String newIdentity() {
        return CellIdentity.format(new SecureRandom().nextLong() | 1); // never CellIdentity.NONE
    }

    static Instant creationDeadline() {
        return Instant.now().plus(CREATION_WINDOW).truncatedTo(ChronoUnit.SECONDS);
    }

    private List<String> people() {
        final Set<String> people = new LinkedHashSet<>(List.of("operator", "operator-2"));
        for (final String person : operators) {
            if (!person.matches("[A-Za-z0-9_-]{1,23}")) {
                throw new IllegalArgumentException(
                        "--operators takes names of 1 to 23 letters, digits and hyphens, but one is \"" + person
                                + "\"");
            }
            people.add(person.startsWith("operator-") ? person : "operator-" + person);
        }
        return List.copyOf(people);
    }

    private String text() throws IOException {
        return text(ConfigUtil.quoteString(dataDir), new Layout(hosts, basePort).text()) + "\n"
                + (cell == null
                        ? "# Instruments, limits and strategies are those of ops/config/cell.conf, unless you add a section cell { … }.\n"
                        : Files.readString(cell));
    }

    private String text(String dataDirValue, String processes) {
        return """
                # This file describes the whole cell, and is the same on every machine. Its settings: ops/config/deployment.conf.
                deployment {
                  name = %s
                  cell-identity = "%s"

                  # Members on empty data directories may create the cell until this time, and refuse to start afterwards.
                  create-before = "%s"

                  data-dir = %s
                  secrets = "secrets"

                %s
                  zookeeper = %s
                }

                %s

                # Any other setting goes into its process's section: ops/docs/reference/settings.md.
                """.formatted(
                        ConfigUtil.quoteString(name),
                        newIdentity(),
                        creationDeadline(),
                        dataDirValue,
                        processes.indent(2).stripTrailing(),
                        ConfigUtil.quoteString(zookeeper),
                        (SafeDefaults.text() + SafeDefaults.text(SafeDefaults.NEW_LOG)).strip());
    }

    private void printNextSteps(Firm firm) {
        final PrintWriter out = spec.commandLine().getOut();
        final Path file = FirmFile.withoutCell(firm.home().file());
        out.println("created " + file + " and " + firm.home().secrets());
        for (final String host : firm.home().hosts()) {
            out.println("  " + host + ": "
                    + firm.cells().stream()
                            .flatMap(each -> each.processes().stream()
                                    .filter(process -> process.host().equals(host))
                                    .map(each::qualifiedName))
                            .collect(Collectors.joining(", ")));
        }
        if (strategy != null) {
            out.println("Backtest it with these settings: lockstep backtest --deployment"
                    + (directory.toString().isEmpty() ? "" : " " + file));
        }
        final String up = "lockstep up" + (directory.toString().isEmpty() ? "" : " --config " + file);
        out.println(
                hosts.size() == 1
                        ? "Start the cell within 24 hours: " + up
                        : "Copy these files to each machine, keeping their permissions. Within 24 hours, run on each: "
                                + up);
    }
}
