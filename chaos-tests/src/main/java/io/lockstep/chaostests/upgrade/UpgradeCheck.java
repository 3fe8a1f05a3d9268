package io.lockstep.chaostests.upgrade;

import io.lockstep.cell.Cell;
import io.lockstep.cell.CellReport;
import io.lockstep.cell.ThisMachine;
import io.lockstep.cell.TradingCell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** A {@link CellUpgrade} of a cell on this machine. */
final class UpgradeCheck {
    private static final int SOME_ORDERS = 60;

    private final Path directory;
    private final ReleasedBuild released;
    private final Consumer<String> events;

    /** @param directory for the cell, new or empty */
    UpgradeCheck(Path directory, ReleasedBuild released, Consumer<String> events) {
        this.directory = directory;
        this.released = released;
        this.events = events;
    }

    CellReport run() throws IOException {
        final Path logs = Files.createDirectories(Cell.logs(directory));
        final Cell cell = new Cell(
                directory,
                new Cell.Plan(new Cell.Market("synthetic", "1", 1), null, 1),
                new UpgradingPlace(ThisMachine.withFreePorts(logs), logs, released),
                null);
        try (TradingCell trading = new TradingCell(cell, events, true, null, released.operator(cell))) {
            new CellUpgrade(trading, process -> ((UpgradedProcess) process).change(), SOME_ORDERS, events).run();
            return trading.finish();
        }
    }
}
