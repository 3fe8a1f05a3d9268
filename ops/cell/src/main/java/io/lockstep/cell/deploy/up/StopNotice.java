package io.lockstep.cell.deploy.up;

import io.lockstep.cell.deploy.Prompt;
import io.lockstep.cell.deploy.status.CellStatus;
import io.lockstep.cell.deploy.status.Health;
import io.lockstep.cell.deploy.status.ProcessProbe;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.Mode;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.statemachine.engine.protection.StopState;
import io.lockstep.statemachine.headline.TradingStatus;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tells a person which stops cannot trigger while some processes are down. */
public final class StopNotice {
    private StopNotice() {}

    /** Empty if no position has a stop, or the other processes keep the stops working. */
    public static List<String> of(Deployment cell, Predicate<DeployedProcess> isStopped) {
        try (ProcessProbe probe = new ProcessProbe(cell)) {
            final CellStatus status = CellStatus.query(cell, probe);
            final List<String> ready = status.processes().stream()
                    .filter(row -> row.state() == Health.State.READY)
                    .map(CellStatus.Row::name)
                    .toList();
            final List<String> lines = status.positions().stream()
                    .filter(each -> each.stopState() != StopState.NONE)
                    .map(each -> status.names().in(describe(each, venue(cell, isStopped))))
                    .toList();
            return lines.isEmpty() || !suspendsStops(cell, isStopped, process -> ready.contains(process.name()))
                    ? List.of()
                    : Stream.concat(
                                    Stream.of(
                                            "This suspends stops until the processes run again. These positions stay open:"),
                                    lines.stream())
                            .toList();
        }
    }

    static boolean suspendsStops(
            Deployment cell, Predicate<DeployedProcess> isStopped, Predicate<DeployedProcess> isReady) {
        return Stream.of(ProcessKind.MEMBER, ProcessKind.GATEWAY, ProcessKind.FEED, ProcessKind.VENUE)
                .anyMatch(kind -> {
                    final List<DeployedProcess> all = cell.all(kind);
                    final int needed = kind == ProcessKind.MEMBER ? all.size() / 2 + 1 : 1;
                    return all.stream().anyMatch(isStopped)
                            && all.stream()
                                            .filter(isReady.and(isStopped.negate()))
                                            .count()
                                    < needed;
                });
    }

    private static String venue(Deployment cell, Predicate<DeployedProcess> isStopped) {
        if (cell.mode() != Mode.PAPER) {
            return "the venue";
        }
        return cell.all(ProcessKind.VENUE).stream().anyMatch(isStopped)
                ? "the paper venue, which stops too"
                : "the paper venue";
    }

    private static String describe(TradingStatus.Position position, String venue) {
        return "  " + position.coins() + " " + position.coin() + " on " + position.shard() + " (" + position.owner()
                + "): "
                + switch (position.backstopState()) {
                    case CONFIRMED -> "its backstop at " + position.backstop() + " stays at " + venue;
                    case PARTIAL -> "its backstop covers only a part";
                    case NONE, MISSING, FAILING -> "it has NO BACKSTOP";
                };
    }

    /** At a terminal, prints the notice, and asks unless the answer is given. */
    static void confirm(
            List<Deployment> cells, Predicate<DeployedProcess> isStopped, boolean isConfirmed, Consumer<String> out)
            throws IOException {
        final Prompt prompt = Prompt.standard(out);
        if (prompt.isTerminal()) {
            final List<String> lines =
                    cells.stream().flatMap(cell -> of(cell, isStopped).stream()).toList();
            lines.forEach(out);
            if (!lines.isEmpty() && !isConfirmed && !prompt.confirms("Continue?")) {
                throw new IOException(
                        "not confirmed, so nothing was stopped. To close a strategy's positions first: lockstep strategy exit NAME");
            }
        }
    }
}
