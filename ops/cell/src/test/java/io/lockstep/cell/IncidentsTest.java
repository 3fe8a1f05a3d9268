package io.lockstep.cell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lockstep.archivetools.ArchiveMain;
import io.lockstep.backtest.BacktestMain;
import io.lockstep.cell.demo.DemoMain;
import io.lockstep.services.ChildOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs each block of incidents.md as it stands there, and looks for what the page says that it prints. */
@Tag("slow")
@Tag("long")
final class IncidentsTest {
    private static final Path PAGE =
            Path.of(System.getProperty("lockstep.root", "../.."), "ops/docs/trading/incidents.md");
    private static final Map<String, String> PROGRAMS = Map.of(
            "demo", DemoMain.class.getName(),
            "archive", ArchiveMain.class.getName(),
            "backtest", BacktestMain.class.getName());
    private static final List<String> JVM =
            ChildProcess.jvmArguments(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx512m"));
    private static final String BLOCK = "    ";
    private static final String COMMAND = BLOCK + "lockstep ";
    private static final int BLOCKS = 12;

    /** A command, and pieces of what it prints. */
    private record Block(String command, List<String> printed) {}

    @TempDir
    private Path directory;

    private static List<Block> blocks() throws IOException {
        final List<Block> blocks = new ArrayList<>();
        for (final String line : Files.readAllLines(PAGE)) {
            if (line.startsWith(COMMAND)) {
                blocks.add(new Block(line.substring(COMMAND.length()), new ArrayList<>()));
            } else if (line.startsWith(BLOCK)) {
                blocks.getLast().printed.addAll(List.of(line.strip().split(" ?… ?")));
            }
        }
        return blocks;
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void everyBlockDoesWhatThePageSays() throws IOException, InterruptedException {
        final List<Block> blocks = blocks();
        assertEquals(BLOCKS, blocks.size());
        for (final Block block : blocks) {
            final String here = block.command.replace(
                    "data/incident", directory.resolve("data").toString());
            final List<String> words = List.of(here.split(" "));
            final String printed = String.join(
                    "\n",
                    ChildOutput.of(ChildProcess.command(
                            JVM, PROGRAMS.getOrDefault(words.getFirst(), ""), words.subList(1, words.size()))));
            for (final String piece : block.printed) {
                assertTrue(printed.contains(piece), () -> block.command + " does not print: " + piece + "\n" + printed);
            }
        }
    }
}
