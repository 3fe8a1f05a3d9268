package io.lockstep.chaostests.upgrade;

import io.lockstep.cell.CellProcess;
import io.lockstep.cell.TradingCell;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Upgrades a cell of a released build while it trades, as ops/runbooks/upgrade.md says: the members one after the other, the leader last,
 * then gateways and feeds, then the behaviour level. The first member goes back once, as it can before the level is raised.
 *
 * @param someOrders come to the venue between two steps
 */
public record RollingUpgrade(TradingCell trading, Change change, int someOrders, Consumer<String> events) {
    /** Stops a process, and starts it as one of the other build. */
    @FunctionalInterface
    public interface Change {
        void of(CellProcess process) throws IOException;
    }

    /** @throws IOException where the cell does not trade on after a step */
    public void run() throws IOException {
        awaitOrders();
        final List<CellProcess> members = leaderLast();
        change(members.getFirst(), "this build");
        change(members.getFirst(), "the released build again");
        final List<CellProcess> all = new ArrayList<>(members);
        all.addAll(trading.cell().gateways().reversed());
        all.addAll(trading.cell().feeds());
        for (final CellProcess process : all) {
            change(process, "this build");
        }
        events.accept(trading.raiseLevel());
        awaitOrders();
    }

    private List<CellProcess> leaderLast() throws IOException {
        trading.await("a leader", () -> trading.leader() != null);
        final CellProcess leader = Objects.requireNonNull(trading.leader());
        final List<CellProcess> members = new ArrayList<>(trading.cell().members());
        members.remove(leader);
        members.add(leader);
        return members;
    }

    private void change(CellProcess process, String to) throws IOException {
        change.of(process);
        events.accept(process.name() + " now runs " + to);
        trading.await(
                process.name() + " to follow the log",
                () -> trading.cell().status().stream()
                        .allMatch(member -> member.isAlive() && !member.isElecting() && member.position() > 0));
        awaitOrders();
    }

    private void awaitOrders() throws IOException {
        final long wanted = trading.ledger().orders() + someOrders;
        trading.await(
                someOrders + " more orders at the venue", () -> trading.ledger().orders() >= wanted);
    }
}
