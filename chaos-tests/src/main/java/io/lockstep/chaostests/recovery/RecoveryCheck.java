package io.lockstep.chaostests.recovery;

import io.aeron.driver.MediaDriver;
import io.lockstep.cell.Cell;
import io.lockstep.cell.CellObserver;
import io.lockstep.cell.TradingCell;
import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.gatewayegress.observer.ObservedLog;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.gatewayingress.command.OperatorConfig;
import io.lockstep.gatewayingress.command.OperatorDesk;
import io.lockstep.process.RuntimeDirectory;
import io.lockstep.process.log.EmbeddedDriver;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RecoveryState;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.StateCause;
import io.lockstep.statemachine.engine.risk.TradingState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * Judges a cell that has lost records by the venue's ledger: it must halt and reconcile without sending an order, trade again when two
 * operators resume it, and never use a client order id twice.
 */
public final class RecoveryCheck {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(120);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final int OPERATOR_SOURCE = 185;
    private static final int ORDERS_AFTERWARDS = 20;

    /** Restarts processes that have exited. */
    @FunctionalInterface
    public interface Supervisor {
        void restartExited() throws IOException;
    }

    private final Cell cell;
    private final Supervisor supervisor;
    private final Predicate<VenueLedgerFile.Line> isEntry;
    private final long entriesBefore;

    /** To be created while the cell cannot trade, before it is started again. */
    public RecoveryCheck(Cell cell, Supervisor supervisor) throws IOException {
        this(cell, supervisor, _ -> true);
    }

    /** @param isEntry false for exits and backstops, which work during the halt */
    RecoveryCheck(Cell cell, Supervisor supervisor, Predicate<VenueLedgerFile.Line> isEntry) throws IOException {
        this.cell = cell;
        this.supervisor = supervisor;
        this.isEntry = isEntry;
        entriesBefore = entries();
    }

    private long entries() throws IOException {
        return VenueLedgerFile.readAllExchanges(cell.ledger()).stream()
                .filter(VenueLedgerFile.Line::isOrder)
                .filter(isEntry)
                .count();
    }

    /** The client order ids of all order requests that reached the venue, in their order. */
    static List<String> names(Cell cell) throws IOException {
        return VenueLedgerFile.readAllExchanges(cell.ledger()).stream()
                .filter(VenueLedgerFile.Line::isOrder)
                .map(VenueLedgerFile.Line::clientOrderId)
                .toList();
    }

    /**
     * Follows the restarted cell through its recovery, and leaves it trading.
     *
     * @return the violations
     * @throws IOException if a step does not happen within its timeout
     */
    public List<String> run(StateCause cause) throws IOException {
        final List<String> violations = new ArrayList<>();
        await("a leader", () -> cell.status().stream().anyMatch(Cell.MemberStatus::isLeader));
        try (RuntimeDirectory runtime = new RuntimeDirectory("recovery");
                MediaDriver driver = EmbeddedDriver.launchCalm(runtime);
                CellObserver observer = new CellObserver(
                        ObservedLog.of(cell.address(), cell.principals()),
                        driver.aeronDirectoryName(),
                        cell.strategies(),
                        TradingCell.CELL,
                        null)) {
            final long position = cell.status().stream()
                    .mapToLong(Cell.MemberStatus::position)
                    .max()
                    .orElse(0);
            await("the observer", () -> observer.position() >= position);
            await(
                    "a halt for " + cause,
                    observer,
                    state -> state.scopes().total().cause() == cause);
            await("the comparison of all accounts with the venue", observer, RecoveryCheck::isReconciled);
            violations.addAll(observer.ask(host -> otherHalts(host.state())));
            final long early = entries() - entriesBefore;
            if (early > 0) {
                violations.add(early + " orders reached the venue before an operator resumed trading");
            }
            resume(driver.aeronDirectoryName());
        }
        awaitOrders(ORDERS_AFTERWARDS);

        violations.addAll(reusedIds());
        return violations;
    }

    /** For a loss after which entries must continue without an operator. */
    List<String> runWithoutHalt() throws IOException {
        await("entries without a halt", () -> entries() >= entriesBefore + ORDERS_AFTERWARDS);
        return reusedIds();
    }

    private List<String> reusedIds() throws IOException {
        final Set<String> seen = new HashSet<>();
        return names(cell).stream()
                .filter(name -> !seen.add(name))
                .map(name -> "client order id " + name + " was reused")
                .toList();
    }

    /** Waits until so many more orders have reached the venue. */
    void awaitOrders(int count) throws IOException {
        final int wanted = names(cell).size() + count;
        await(count + " more orders at the venue", () -> names(cell).size() >= wanted);
    }

    private static boolean isReconciled(EngineState state) {
        for (int id = 0; id < state.recovery().accountsEnd(); id++) {
            final RecoveryState.Findings findings = state.recovery().findings(id);
            if (findings != null && !findings.isCompared()) {
                return false;
            }
        }
        return true;
    }

    /** A fill that the recovery missed or booked twice shows as a halt for a difference. */
    private static List<String> otherHalts(EngineState state) {
        final List<String> halts = new ArrayList<>();
        for (int i = 0; i < state.scopes().all().end(); i++) {
            final RiskScope scope = state.scopes().all().get(i);
            if (scope != state.scopes().total() && scope.state() != TradingState.ACTIVE) {
                halts.add(scope.kind() + " " + scope.id() + " is " + scope.state() + ", cause " + scope.cause());
            }
        }
        return halts;
    }

    private void resume(String aeronDirectory) throws IOException {
        try (OperatorDesk first = desk("operator", OPERATOR_SOURCE, aeronDirectory);
                OperatorDesk second = desk("operator-2", OPERATOR_SOURCE + 1, aeronDirectory)) {
            new Commands(first, TIMEOUT_NS).resume(new Commands(second, TIMEOUT_NS));
        }
    }

    private OperatorDesk desk(String principal, int sourceId, String aeronDirectory) throws IOException {
        return new OperatorDesk(
                new OperatorConfig(cell.address(), cell.principals(), principal, sourceId, TIMEOUT_NS), aeronDirectory);
    }

    private void await(String what, CellObserver observer, Predicate<EngineState> condition) throws IOException {
        await(what, () -> observer.ask(host -> condition.test(host.state())));
    }

    private void await(String what, TradingCell.Condition condition) throws IOException {
        final long untilNs = System.nanoTime() + TIMEOUT_NS;
        while (!condition.holds()) {
            if (System.nanoTime() > untilNs) {
                throw new IOException("timed out waiting for " + what + ". The logs are in " + cell.logs());
            }
            supervisor.restartExited();
            LockSupport.parkNanos(POLL_NS);
        }
    }
}
