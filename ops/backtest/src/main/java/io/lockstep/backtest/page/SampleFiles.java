package io.lockstep.backtest.page;

import io.lockstep.archivetools.figures.Table;
import io.lockstep.archivetools.figures.Tables;
import io.lockstep.archivetools.figures.Words;
import io.lockstep.backtest.result.SampleListener;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes {@code profit.csv} and {@code positions.csv} during a backtest, so that they are complete without being held in memory. */
public final class SampleFiles implements SampleListener, Closeable {
    private record Sample(long timeNs, long profitUnits, long equityUnits, List<OpenPosition> positions) {}

    private final Writer profits;
    private final Writer positions;
    private @Nullable Sample latest;

    public SampleFiles(Path folder) throws IOException {
        Files.createDirectories(folder);
        profits = Files.newBufferedWriter(folder.resolve("profit.csv")).append("time,profit\n");
        positions = Files.newBufferedWriter(folder.resolve("positions.csv"))
                .append("time,symbol,market,quantity,value,weight,exchange,coins,coin\n");
    }

    @Override
    public void onSample(long timeNs, long profitUnits, long equityUnits, List<OpenPosition> open) {
        try {
            if (latest != null && latest.timeNs != timeNs) {
                write(latest);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        latest = new Sample(timeNs, profitUnits, equityUnits, open);
    }

    private void write(Sample sample) throws IOException {
        final String time = Tables.time(sample.timeNs);
        profits.write(time + "," + Tables.money(sample.profitUnits).setScale(8).toPlainString() + "\n");
        for (final OpenPosition each : sample.positions) {
            final BigDecimal quantity = Tables.quantity(each.lots(), each.instrument());
            positions.write(Table.csv(Tables.withCoins(
                            each.instrument(),
                            quantity,
                            Tables.row(
                                    time,
                                    each.instrument().symbol(),
                                    Words.market(each.instrument()),
                                    quantity,
                                    Tables.money(each.valueUnits()),
                                    Tables.ratio((double) each.valueUnits() / sample.equityUnits))))
                    + "\n");
        }
    }

    @Override
    public void close() throws IOException {
        try (profits;
                positions) {
            if (latest != null) {
                write(latest);
            }
        }
    }
}
