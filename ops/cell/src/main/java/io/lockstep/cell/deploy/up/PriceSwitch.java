package io.lockstep.cell.deploy.up;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.PriceSource;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.statemachine.headline.TradingStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/** Lets a dry run start on another source of prices, unless its log has open trades. */
final class PriceSwitch {
    private PriceSwitch() {}

    /** @param isRunning whether the cell's processes run already */
    static void beforeStart(Deployment cell, boolean isRunning) throws IOException {
        final PriceSource source = new PriceSource(cell);
        final String change = source.pendingChange().orElse(null);
        if (change != null && isRunning) {
            throw new IllegalArgumentException(change + ", which needs a restart: run lockstep down first");
        }
        final List<String> trades = change == null ? List.of() : openTrades(cell);
        if (!trades.isEmpty()) {
            throw new IllegalArgumentException(
                    change + ", which would revalue these open trades and could trigger their stops:\n  "
                            + String.join("\n  ", trades)
                            + "\nUndo the edit and close them first, or start the dry run over with lockstep reset");
        }
        source.adopt();
    }

    private static List<String> openTrades(Deployment cell) throws IOException {
        if (cell.all(ProcessKind.MEMBER).stream()
                .noneMatch(each -> Files.exists(cell.dataDirOf(each).resolve("archive")))) {
            return List.of();
        }
        final History history = History.open(cell.dataDir(), null);
        final TradingStatus status =
                TradingStatus.of(history.at(history.end(), new Watcher() {}).state());
        return status.positions().stream()
                .map(each -> status.displayNames().in(each.text()))
                .toList();
    }
}
