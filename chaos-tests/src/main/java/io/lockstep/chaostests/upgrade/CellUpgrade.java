package io.lockstep.chaostests.upgrade;

import io.lockstep.cell.CellProcess;
import io.lockstep.cell.TradingCell;
import io.lockstep.cell.deploy.status.ProcessProbe;
import io.lockstep.cell.deploy.upgrade.Platform;
import io.lockstep.cell.deploy.upgrade.RollingUpgrade;
import io.lockstep.codecs.Unit;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.status.StatusClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Lets the {@link RollingUpgrade} of {@code ./lockstep upgrade} take a trading cell from a released build to this one, and raises the
 * behaviour level. Before that, one follower is upgraded and rolled back.
 *
 * @param someOrders must reach the venue between two restarts
 */
public record CellUpgrade(TradingCell trading, Change change, int someOrders, Consumer<String> events)
        implements Platform {
    /** Stops a process, and starts it with the other build. */
    @FunctionalInterface
    public interface Change {
        void of(CellProcess process) throws IOException;
    }

    /** @throws IOException if the cell does not resume trading after a step */
    public void run() throws IOException {
        final RollingUpgrade upgrade = new RollingUpgrade(this, Duration.ofMinutes(2), Duration.ofMillis(200), events);
        final List<Unit> follower = List.of(upgrade.plan().getFirst());
        upgrade.restartAll(follower);
        events.accept("rolling it back");
        upgrade.restartAll(follower);
        events.accept("upgrading all processes");
        upgrade.run();
        awaitOrders();
        events.accept(trading.raiseLevel());
        awaitOrders();
    }

    @Override
    public List<Unit> units() {
        return trading.cell().deployment().processes().stream()
                .map(process -> new Unit(process.name(), Group.of(process.kind()), process.kind() != ProcessKind.VENUE))
                .toList();
    }

    private DeployedProcess process(Unit unit) {
        return trading.cell().deployment().processes().get(units().indexOf(unit));
    }

    @Override
    public Optional<String> status(Unit unit) throws IOException {
        trading.poll();
        try (StatusClient client = new StatusClient(Duration.ofSeconds(1))) {
            return client.page(process(unit).status(), "/status");
        }
    }

    @Override
    public void restart(Unit unit) throws IOException {
        awaitOrders();
        change.of(trading.cell().process(process(unit)));
    }

    @Override
    public boolean isBack(Unit unit) throws IOException {
        if (process(unit).kind() != ProcessKind.EDGE) {
            return status(unit).isPresent();
        }
        try (ProcessProbe probe = new ProcessProbe(trading.cell().deployment())) {
            return !probe.health(process(unit)).state().isFaulty();
        }
    }

    private void awaitOrders() throws IOException {
        final long wanted = trading.ledger().orders() + someOrders;
        trading.await(
                someOrders + " more orders at the venue", () -> trading.ledger().orders() >= wanted);
    }
}
