package io.lockstep.chaostests.reference;

import io.lockstep.cell.Cell;
import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.cell.deploy.status.CellStatus;
import io.lockstep.cell.deploy.status.ProcessProbe;
import io.lockstep.chaostests.history.Check;
import io.lockstep.chaostests.recovery.RecoveryCheck;
import io.lockstep.chaostests.reference.OwnerLedger.Backstop;
import io.lockstep.process.HostPort;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.redundancy.Redundancy;
import io.lockstep.process.status.StatusClient;
import io.lockstep.statemachine.engine.protection.StopState;
import io.lockstep.statemachine.headline.Headline;
import io.lockstep.statemachine.headline.TradingStatus;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Judges a running {@link ReferenceCell} as its trader would: by {@code status}, and by the venue's ledger. */
public final class TraderChecks implements AutoCloseable {

    /** A runner may wait for a minute before it restarts a bot. */
    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(2);

    private static final long POLL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final double BACKSTOP_DISTANCE = 0.01;

    /** Stops are 5% from the start prices. These levels lie before the backstops, so the cell itself must close the positions. */
    private static final String BELOW_STOPS = "0.946";

    private static final String ABOVE_STOPS = "1.054";

    /** The owners that must have a position. */
    private static final List<String> HOLDERS =
            List.of(ReferenceCell.BOT, ReferenceCell.PORTFOLIO, ReferenceCell.MANUAL);

    private static final List<String> HOLDERS_WITHOUT_BOT = List.of(ReferenceCell.PORTFOLIO, ReferenceCell.MANUAL);

    @FunctionalInterface
    private interface Findings {
        List<String> find() throws IOException;
    }

    private final Cell cell;
    private final RecoveryCheck.Supervisor supervisor;
    private final Consumer<String> events;
    private final ProcessProbe probe;

    /** @param supervisor is called while a check waits */
    public TraderChecks(Cell cell, RecoveryCheck.Supervisor supervisor, Consumer<String> events) {
        this.cell = cell;
        this.supervisor = supervisor;
        this.events = events;
        probe = new ProcessProbe(cell.deployment());
    }

    /** Runs all checks on a healed cell. They end its trades. */
    public List<Check> run() throws IOException {
        events.accept("checking processes, entries, stops and backstops");
        final Check processes = Check.of(
                "processes",
                "status lists every process as ready, and no fault reduces redundancy",
                await(this::faultyProcesses));
        final List<String> idle = awaitNewEntries(ReferenceCell.strategies(cell));
        final Headline headline = status().headline();
        if (!idle.isEmpty()) {
            events.accept(idle + " did not enter again: " + String.join("; ", headline.lines()));
        }
        final Check entries = Check.of(
                "entries", "each strategy enters again, or the headline says why not", unexplained(idle, headline));
        final Check protection = Check.of(
                "protection", "each position has its stop, and its backstop at the venue", await(this::unprotected));
        events.accept("the price crosses the stops of " + ledger().trades().keySet());
        final Check stops = Check.of("stops", "the venue's ledger after the price has crossed the stops", crossStops());
        final List<Check> checks = new ArrayList<>(List.of(processes, entries, protection, stops));
        if (ReferenceCell.strategies(cell).contains(ReferenceCell.HEDGED)) {
            checks.add(Check.of(
                    "hedge",
                    "the legs at both exchanges offset each other, and no hedge was sent twice",
                    await(() -> HedgeLedger.of(cell).findings())));
        }
        // A later step may time out because of a finding, before any report is written.
        checks.forEach(check -> check.findings().forEach(events));
        return checks;
    }

    /** Whether an order at the venue adds risk, which a halt must prevent. */
    public static boolean isEntry(VenueLedgerFile.Line order) {
        return OwnerLedger.isEntry(order);
    }

    /** @throws IOException unless the venue accepts a new entry of this strategy */
    void awaitEntry(String strategy) throws IOException {
        require("no entry has reached the venue", awaitNewEntries(List.of(strategy)));
    }

    /** Waits for an owner's first entry at the venue. False after the timeout. */
    boolean hasEntered(String owner) throws IOException {
        return await(() -> ledger().entries(owner) == 0 ? List.of(owner) : List.of())
                .isEmpty();
    }

    /** @throws IOException unless every position has its stop and backstop */
    void awaitProtection() throws IOException {
        require("positions are unprotected", await(this::unprotected));
    }

    private void require(String problem, List<String> findings) throws IOException {
        if (!findings.isEmpty()) {
            throw new IOException(problem + ": " + findings + ". "
                    + String.join("; ", status().headline().lines()));
        }
    }

    private List<String> faultyProcesses() {
        final CellStatus status = status();
        return Stream.concat(
                        status.processes().stream()
                                .filter(row -> row.state().isFaulty())
                                .map(row -> row.name() + " is " + row.state() + ": " + row.warnings()),
                        status.redundancy().problems().stream()
                                .filter(problem -> problem.cause() == Redundancy.Cause.FAULT)
                                .map(problem -> problem.text() + ". " + problem.remedy()))
                .toList();
    }

    /** Returns the strategies that did not enter. */
    private List<String> awaitNewEntries(List<String> strategies) throws IOException {
        final OwnerLedger before = ledger();
        return await(() -> {
            final OwnerLedger now = ledger();
            return strategies.stream()
                    .filter(name -> now.entries(name) == before.entries(name))
                    .toList();
        });
    }

    static List<String> unexplained(List<String> idle, Headline headline) {
        return idle.stream()
                .filter(name -> headline.strategies().stream()
                        .noneMatch(line -> line.name().equals(name) && line.canTrade() == Headline.Verdict.NO))
                .map(name -> name + " has not entered again, but the headline is " + headline.lines())
                .toList();
    }

    private List<String> unprotected() throws IOException {
        final boolean hasBot = ReferenceCell.strategies(cell).contains(ReferenceCell.BOT);
        return unprotected(ledger(), status().positions(), hasBot ? HOLDERS : HOLDERS_WITHOUT_BOT);
    }

    static List<String> unprotected(OwnerLedger ledger, List<TradingStatus.Position> listed) {
        return unprotected(ledger, listed, HOLDERS);
    }

    private static List<String> unprotected(
            OwnerLedger ledger, List<TradingStatus.Position> listed, List<String> holders) {
        final List<String> findings = new ArrayList<>(orphans(ledger));
        for (final String owner : holders) {
            if (ledger.trades().keySet().stream().noneMatch(key -> key.owner().equals(owner))) {
                findings.add(owner + " has no position");
            }
        }
        ledger.trades().forEach((key, quantity) -> {
            final Optional<Double> stop = listed.stream()
                    .filter(each -> key.equals(new OwnerLedger.Key(each.owner(), each.shard()))
                            && each.stopState() == StopState.ARMED)
                    .filter(each -> ledger.isDust(key, quantity - Double.parseDouble(each.quantity())))
                    .findFirst()
                    .map(TradingStatus.Position::stop)
                    .map(Double::valueOf);
            final List<Backstop> backstops = ledger.backstops().getOrDefault(key, List.of());
            if (stop.isEmpty()) {
                findings.add(key + " holds " + quantity + " without an armed stop: status lists " + listed);
            } else if (backstops.size() != 1
                    || !ledger.isDust(key, quantity + backstops.getFirst().quantity())
                    || !isBeyond(backstops.getFirst(), stop.get())) {
                findings.add(key + " holds " + quantity + " with a stop at " + stop.get()
                        + ", but its backstops at the venue are " + backstops);
            }
        });
        return findings;
    }

    /** Allows for rounding to the price step. */
    private static boolean isBeyond(Backstop backstop, double stop) {
        final double distance = Math.signum(backstop.quantity()) * (backstop.triggerPrice() / stop - 1);
        return Math.abs(distance - BACKSTOP_DISTANCE) < BACKSTOP_DISTANCE / 100;
    }

    private static List<String> orphans(OwnerLedger ledger) {
        return ledger.backstops().keySet().stream()
                .filter(key -> !ledger.trades().containsKey(key))
                .map(key -> key + " has a backstop, but no position")
                .toList();
    }

    private List<String> crossStops() throws IOException {
        movePrices(BELOW_STOPS);
        final List<String> findings = new ArrayList<>(await(() -> unclosed(ledger(), quantity -> quantity > 0)));
        movePrices(ABOVE_STOPS);
        findings.addAll(await(() -> unclosed(ledger(), _ -> true)));
        return findings.stream().distinct().toList();
    }

    static List<String> unclosed(OwnerLedger ledger, Predicate<Double> isCrossed) {
        final List<String> findings = new ArrayList<>(orphans(ledger));
        ledger.trades().forEach((key, quantity) -> {
            if (isCrossed.test(quantity)) {
                findings.add(key + " holds " + quantity + " after its stop was crossed");
            }
        });
        return findings;
    }

    private void movePrices(String level) throws IOException {
        final HostPort venue =
                cell.deployment().all(ProcessKind.VENUE).getFirst().status();
        try (StatusClient http = new StatusClient(Duration.ofSeconds(10))) {
            final HttpResponse<String> response =
                    http.send("POST", URI.create("http://" + venue + "/admin/event?price-level=" + level));
            if (response.statusCode() != HttpURLConnection.HTTP_OK) {
                throw new IOException("the venue did not move its prices: " + response.body());
            }
        }
    }

    /** Returns the findings that outlast the timeout. */
    private List<String> await(Findings findings) throws IOException {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        List<String> found = findings.find();
        while (!found.isEmpty() && System.nanoTime() - deadlineNs < 0) {
            supervisor.restartExited();
            LockSupport.parkNanos(POLL_NS);
            found = findings.find();
        }
        return found;
    }

    private OwnerLedger ledger() throws IOException {
        return new OwnerLedger(VenueLedgerFile.readAllExchanges(cell.ledger()));
    }

    private CellStatus status() {
        return CellStatus.query(cell.deployment(), probe);
    }

    @Override
    public void close() {
        probe.close();
    }
}
