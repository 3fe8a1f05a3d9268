package io.lockstep.archivetools.cli;

import io.lockstep.archivetools.export.Export;
import io.lockstep.archivetools.export.Format;
import io.lockstep.archivetools.export.Table;
import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.range.LogRange;
import io.lockstep.archivetools.text.LineOutput;
import io.lockstep.codecs.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep archive export}. */
@Command(
        name = "export",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Exports tables as CSV or Parquet: orders, fills, ledger, positions, market, decisions.",
        description = {
            "Writes one file per day, in Hive-style partitions that DuckDB, Spark and pandas can read."
                    + " Amounts are exact decimals and times are UTC. Whole days are written even if --from or --to"
                    + " is a time of day, so the export can be repeated into the same folders. The log is only read."
        },
        footer = {
            "",
            "  lockstep archive export --what fills,ledger --out tables",
            "  duckdb -c \"select shard, sum(fee) from 'tables/fills/**/*.csv' group by shard\"",
            "  lockstep archive export --what market --format parquet --from -1d --out tables",
            "",
            "Exit codes: 0 written, 1 the log is damaged, 2 it cannot be read or written."
        })
public final class ExportCommand implements Callable<Integer> {
    @Mixin
    private final LogSource source = new LogSource();

    @Mixin
    private final LogRangeOptions part = new LogRangeOptions();

    @Option(
            names = "--what",
            split = ",",
            required = true,
            paramLabel = "TABLE",
            description = "Which tables: ${COMPLETION-CANDIDATES}.")
    private List<Table> tables = List.of();

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            defaultValue = "CSV",
            description = "Output format: csv or parquet (default: ${DEFAULT-VALUE}).")
    private Format format = Format.CSV;

    @Option(
            names = "--out",
            required = true,
            paramLabel = "DIR",
            description = "Output folder. Existing files of the same days are replaced.")
    private Path directory = Path.of("");

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() {
        return CommandRunner.run(spec, this::write);
    }

    private void write(LineOutput out) throws IOException {
        final History history = source.open();
        final LogRange range = part.of(history).wholeDays(history.archive(), history.end());
        for (final Table table : tables) {
            final long rows = Export.write(history, table, range.from(), range.to(), directory, format);
            out.println(
                    String.format("%-10s %,d rows: %s", table.name().toLowerCase(Locale.ROOT), rows, table.meaning()));
        }
    }
}
