package io.lockstep.cell.deploy;

import com.typesafe.config.ConfigUtil;
import io.lockstep.cell.deploy.trading.DeploymentEdit;
import io.lockstep.cell.deploy.up.LocalCell;
import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.Release;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.Mode;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.log.CellPin;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./lockstep reset}. */
@Command(
        name = "lockstep reset",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description =
                "Starts a dry run over: stops it, and deletes its log, trades, positions and bot state. The paper wallet returns to its setting. Settings, code, secrets, candles and the dashboard's users stay. It refuses a testnet or live cell.",
        footer = {"", "Exit codes: 0 done, 1 failed or not confirmed, 2 not a dry run, or invalid options or settings."
        })
public final class ResetMain extends DeploymentCommand {
    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation.")
    private boolean isConfirmed;

    public static void main(String[] args) {
        System.exit(new CommandLine(new ResetMain()).execute(args));
    }

    @Override
    protected int run() throws IOException {
        final Deployment cell = deployment();
        requireDryRun(cell);
        requireOneFolder(cell);
        final DeploymentEdit edit = newIdentity(cell);
        final Prompt prompt = Prompt.standard(this::print);
        if (!isConfirmed
                && !(prompt.isTerminal()
                        && prompt.confirms("Stop the dry run, and delete its trades, positions and stops in "
                                + cell.dataDir() + "?"))) {
            throw new IOException(
                    "not confirmed, so nothing was changed. To delete the dry run's trades and positions: lockstep reset --yes");
        }
        new LocalCell(cell).stop(this::print);
        // First, because the processes then refuse whatever an interrupted reset leaves.
        DeploymentEdit.replace(cell.file(), edit.text());
        for (final Path path : state(cell)) {
            delete(path);
        }
        print("The dry run is reset. Start it with lockstep up");
        return 0;
    }

    private static void requireDryRun(Deployment cell) throws IOException {
        if (!new LocalCell(cell).isOnPaper()) {
            final Mode mode = cell.environment();
            throw new IllegalArgumentException(
                    "only a dry run can be reset, but this cell is "
                            + (mode == null || mode == Mode.PAPER ? "not on its own paper venue" : "in " + mode)
                            + ": its log accounts for orders and positions at the exchange. For a new dry run, run lockstep init in another folder");
        }
        for (final Mode mode : List.of(Mode.TESTNET, Mode.LIVE)) {
            final Path pin = cell.dataDir()
                    .resolveSibling(mode.label())
                    .resolve("node-0")
                    .resolve(CellPin.FILE_NAME);
            if (Files.exists(pin) && Files.readString(pin).contains(CellIdentity.format(cell.cellIdentity()))) {
                throw new IllegalArgumentException("only a dry run can be reset, but cell-identity is that of the "
                        + mode + " log in " + pin.getParent() + ". Set deployment.mode back to " + mode.label());
            }
        }
        if (Files.exists(cell.dataDir().resolve("node-0"))
                && Files.notExists(cell.dataDirOf(cell.all(ProcessKind.VENUE).getFirst()))
                && new LocalCell(cell).otherHosts().isEmpty()) {
            throw new IllegalArgumentException(
                    cell.dataDir()
                            + " has a log, but no paper venue's data, so it may not be a dry run. If it is, move it away, and repeat the command");
        }
    }

    private static void requireOneFolder(Deployment cell) {
        if (FirmFile.cellOf(cell.file()) != null
                || !new LocalCell(cell).otherHosts().isEmpty()) {
            throw new IllegalArgumentException(
                    "it needs one cell on one machine, because it cannot delete the data of others. Run lockstep down on "
                            + String.join(", ", cell.hosts()) + ", and lockstep init in a new folder");
        }
        for (final DeployedProcess process : cell.processes()) {
            final ProcessKind kind = process.kind();
            if (kind == ProcessKind.MEMBER || kind == ProcessKind.GATEWAY || kind == ProcessKind.VENUE) {
                final String directory = ConfigFiles.load(
                                kind.section(),
                                cell.file(),
                                kind.hasIdOption() ? List.of("id=" + process.id()) : List.of())
                        .getString("data-dir");
                if (!cell.file().resolveSibling(directory).equals(cell.dataDirOf(process))) {
                    throw new IllegalArgumentException(kind.section() + ".data-dir is " + directory
                            + ", but reset deletes only in " + cell.dataDir() + ". Remove that setting");
                }
            }
        }
    }

    /** Connectors and backups must not take the new log for the old one. */
    private static DeploymentEdit newIdentity(Deployment cell) throws IOException {
        return new DeploymentEdit(cell.file())
                .set("deployment.cell-identity", ConfigUtil.quoteString(InitMain.newIdentity()))
                .set(
                        "deployment.create-before",
                        ConfigUtil.quoteString(InitMain.creationDeadline().toString()));
    }

    /** Named entries only, because the data directory may hold other files. The members' come first: see {@link #requireDryRun}. */
    private static List<Path> state(Deployment cell) {
        final List<Path> paths = new ArrayList<>();
        for (final DeployedProcess process : cell.processes()) {
            final Path directory = cell.dataDirOf(process);
            paths.add(
                    switch (process.kind()) {
                        case EDGE -> directory.resolve("edge");
                        case RUNNER -> directory.resolve("bots");
                        default -> directory;
                    });
        }
        paths.add(cell.dataDir().resolve("selected-pairs.conf"));
        Stream.concat(Stream.of("up"), cell.processes().stream().map(cell::serviceOf))
                .flatMap(name -> Stream.of(name + ".log", name + ".log.1"))
                .forEach(name -> paths.add(cell.dataDir().resolve("logs").resolve(name)));
        return paths;
    }

    /** Follows no symbolic link. */
    private static void delete(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(path)) {
                for (final Path entry : entries) {
                    delete(entry);
                }
            }
        }
        Files.deleteIfExists(path);
    }
}
