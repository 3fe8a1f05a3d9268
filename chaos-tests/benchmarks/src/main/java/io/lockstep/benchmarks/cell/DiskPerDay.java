package io.lockstep.benchmarks.cell;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.cell.Cell;
import io.lockstep.cell.CellFiles;
import io.lockstep.cell.Harness;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.FeedFactory;
import io.lockstep.gatewayingress.feed.FrameSource;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A member's disk use with hourly bars on 20 pairs. A cell plays recordings in real time, and its market data and
 * snapshots are scaled from their instruments to 20. Stops need no further data.
 */
final class DiskPerDay {
    private static final int PAIRS = 20;
    private static final int SNAPSHOTS_PER_DAY = 24;
    private static final double SECONDS_PER_DAY = 86_400;

    private final String source;
    private final boolean isFullRecording;
    private final List<InstrumentKey> keys;

    /** @param recordings files or folders, separated by commas */
    DiskPerDay(String recordings, boolean isFullRecording) throws IOException {
        source = "file:" + recordings;
        this.isFullRecording = isFullRecording;
        keys = FeedFactory.instruments(source);
    }

    /** The recordings must cover the measurement, or the figure would be too low. */
    private void requireLength(double seconds) throws IOException {
        try (FrameSource frames = FeedFactory.frames(source, 1)) {
            final long startNs = frames.next() ? frames.timeNs() : 0;
            while (frames.next()) {
                if (frames.timeNs() - startNs > seconds * 1e9) {
                    return;
                }
            }
        }
        throw new IOException("--recordings must last " + Math.round(seconds) + " s, but end sooner: lower --seconds");
    }

    CellRun.Outcome run(Harness harness, Path directory, int seconds, Figures figures) throws IOException {
        final String name = CellFiles.save(config(), Files.createDirectories(directory));
        final Cell cell = new Cell(directory, new Cell.Plan(new Cell.Market(source, "1", 1), name, 1).with(harness));
        Files.writeString(
                cell.deployment().file(), "feed.full-recording = " + isFullRecording + "\n", StandardOpenOption.APPEND);
        final CellRun.Outcome outcome = CellRun.run(cell, false, 0, seconds);
        requireLength(outcome.startSeconds() + seconds);

        final StoredLog log = StoredLog.measure(directory, outcome.log());
        final long snapshotBytes = History.open(directory, 0)
                .at(outcome.log().to(), new Watcher() {})
                .copy(null, (_, _, _, _) -> {})
                .save()
                .length();
        final double scale = (double) PAIRS / keys.size();
        final double perDay = SECONDS_PER_DAY / outcome.seconds() / 1e6;
        final double market = (log.bytes() - log.otherBytes()) * scale * perDay;
        final double other = log.otherBytes() * perDay + snapshotBytes * scale * SNAPSHOTS_PER_DAY / 1e6;
        figures.add("scale.disk.eventsPerSecond", log.marketEvents() * scale / outcome.seconds(), "events/s");
        figures.add("scale.disk.marketMegabytesPerDay", market, "MB");
        figures.add("scale.disk.megabytesPerDay", market + other, "MB");
        return outcome;
    }

    private CellConfig config() {
        final List<CellConfig.Instrument> instruments = new ArrayList<>();
        final List<CellConfig.Shard> shards = new ArrayList<>();
        final List<CellConfig.Strategy> bots = new ArrayList<>();
        for (final InstrumentKey key : keys) {
            final int id = key.instrumentId();
            instruments.add(new CellConfig.Instrument(id, key.venue(), key.symbol()));
            shards.add(new CellConfig.Shard(
                    id, key.venue() == VenueRegistry.DEFAULT.spot() ? 0 : 1, id, ScaleCell.LIMITS));
            bots.add(new CellConfig.Strategy(id + 1, "bars-" + id, "bot:+1h/0", List.of(id), false, Map.of()));
        }
        return new CellConfig(instruments, shards, bots);
    }
}
