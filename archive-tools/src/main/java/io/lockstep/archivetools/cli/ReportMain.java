package io.lockstep.archivetools.cli;

import io.lockstep.archivetools.ArchiveMain;
import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.statement.Listing;
import io.lockstep.archivetools.statement.Selection;
import io.lockstep.archivetools.statement.Statement;
import io.lockstep.archivetools.statement.StatementReader;
import io.lockstep.archivetools.text.LineOutput;
import io.lockstep.codecs.Release;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.EnumSet;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep report}. A subclass adds the subcommands that need the backtester. */
@Command(
        name = "lockstep report",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Writes a statement: performance, trades, fees, funding and transfers.",
        description = {
            "Replays a member's log. It is read-only, and can run while the cell does. Without --output, --json or --csv it"
                    + " prints a summary."
        },
        footer = {
            "",
            "  lockstep report --from 2026-11-01 --to 2026-11-30 --output november",
            "  lockstep report --from -7d --strategy my-trend --csv trades",
            "",
            "Exit codes: 0 success, 1 the log is damaged, 2 invalid options, or the log cannot be read."
        })
public class ReportMain implements Callable<Integer> {
    @Mixin
    private final LogSource source = new LogSource();

    @Mixin
    private final LogRangeOptions period = new LogRangeOptions();

    @Option(
            names = "--strategy",
            paramLabel = "NAME",
            description = "Only this strategy; \"by hand\" selects manual orders (default: all).")
    private @Nullable String strategy;

    @Option(names = "--account", paramLabel = "N", description = "Only this account (default: all).")
    private @Nullable Integer account;

    @Option(
            names = "--asset",
            paramLabel = "ASSET",
            description =
                    "If shards settle in several assets: the one that the metrics cover (default: the reporting asset, or that"
                            + " of the first shard).")
    private @Nullable String asset;

    @Option(
            names = {"--output", "-o"},
            paramLabel = "FOLDER",
            description = "Write statement.html, statement.json and a CSV file of each table to this folder.")
    private @Nullable Path folder;

    @Option(names = "--json", description = "Print the statement as one JSON object.")
    private boolean isJson;

    @Option(names = "--csv", paramLabel = "TABLE", description = "Print one table as CSV: ${COMPLETION-CANDIDATES}.")
    private @Nullable Listing csv;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    public static CommandLine commandLine() {
        return ArchiveMain.handled(new CommandLine(new ReportMain()).setCaseInsensitiveEnumValuesAllowed(true));
    }

    @Override
    public Integer call() {
        return CommandRunner.run(spec, this::run);
    }

    private void run(LineOutput out) throws IOException {
        if (csv != null && (isJson || folder != null)) {
            throw new IllegalArgumentException(
                    "--csv cannot be combined with --json or --output, which writes all tables");
        }
        final History history = source.open();
        final Statement statement =
                folder == null ? read(history, csv == Listing.FILLS ? out::println : _ -> {}) : write(history, folder);
        Progress.end();
        if (isJson) {
            out.println(statement.json());
        } else if (csv == null) {
            statement.print(spec.commandLine().getOut());
            if (folder != null) {
                out.println("");
                out.println("statement: " + folder.resolve("statement.html"));
            }
        } else if (csv != Listing.FILLS) {
            statement.table(csv).csv().forEach(out::println);
        }
    }

    private Statement read(History history, Consumer<String> fillCsv) throws IOException {
        return StatementReader.read(history, period.of(history), new Selection(strategy, account, asset), fillCsv);
    }

    /** A failure leaves the files of an earlier statement as they are. */
    private Statement write(History history, Path to) throws IOException {
        if (Files.exists(to) && !Files.isDirectory(to)) {
            throw new IllegalArgumentException("--output must be a folder, but " + to + " is a file");
        }
        final Path fills = Files.createDirectories(to).resolve("fills.csv.part");
        final Statement statement;
        try (PrintWriter lines = new PrintWriter(Files.newBufferedWriter(fills))) {
            statement = read(history, lines::println);
            if (lines.checkError()) {
                throw new IOException(fills + " cannot be written: check the free disk space");
            }
            Files.move(fills, to.resolve("fills.csv"), StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(fills);
        }
        for (final Listing listing : EnumSet.complementOf(EnumSet.of(Listing.FILLS))) {
            Files.write(
                    to.resolve(listing + ".csv"), statement.table(listing).csv().toList());
        }
        Files.writeString(to.resolve("statement.json"), statement.json() + "\n");
        Files.writeString(to.resolve("statement.html"), statement.html());
        return statement;
    }
}
