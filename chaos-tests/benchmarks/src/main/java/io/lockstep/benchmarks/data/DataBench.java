package io.lockstep.benchmarks.data;

import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Median;
import io.lockstep.codecs.log.Side;
import io.lockstep.marketfiles.MarketFiles;
import io.lockstep.marketfiles.events.Candle;
import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.MarketListener;
import io.lockstep.marketfiles.packed.PackedFile;
import io.lockstep.marketfiles.text.TextFile;
import io.lockstep.marketfiles.text.TextOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads files as they are, converts them, and reads the result. */
final class DataBench {
    private static final double NS_PER_SECOND = 1e9;
    private static final int BUFFER_BYTES = 1 << 16;

    private final Path folder;
    private final int rounds;

    DataBench(Path folder, int rounds) {
        this.folder = folder;
        this.rounds = rounds;
    }

    /** Counts, so that nothing is read for nobody. */
    private static final class Counter implements MarketListener {
        private long events;
        private long levels;
        private long sum;

        @Override
        public void quote(
                long timeNs, int instrument, long bidPrice, long bidQuantity, long askPrice, long askQuantity) {
            events++;
            sum += bidPrice;
        }

        @Override
        public void trade(long timeNs, int instrument, Side aggressor, long tradeId, long price, long quantity) {
            events++;
            sum += price;
        }

        @Override
        public void depthBegin(long timeNs, int instrument, boolean isSnapshot) {
            events++;
        }

        @Override
        public void depthLevel(Side side, long price, long quantity) {
            levels++;
            sum += price;
        }

        @Override
        public void depthEnd() {
            sum++;
        }

        @Override
        public void candle(int instrument, Candle candle) {
            events++;
            sum += candle.close();
        }

        @Override
        public void mark(
                long timeNs, int instrument, long markPrice, long indexPrice, long fundingRatePpb, long nextFundingNs) {
            events++;
            sum += markPrice;
        }

        @Override
        public void funding(long timeNs, int instrument, long ratePpb) {
            events++;
            sum += ratePpb;
        }
    }

    void run(Figures figures, String name, List<Path> files) throws IOException {
        final Path packed = folder.resolve(name + PackedFile.SUFFIX);
        try (EventSource source = MarketFiles.open(files, TextOptions.NONE)) {
            PackedFile.write(source, packed, _ -> {});
        }
        figures.add("data." + name + ".bytes", (double) bytes(files), "bytes");
        figures.add("data." + name + ".convertedBytes", (double) Files.size(packed), "bytes");
        measure(figures, "data." + name + ".asSaved", files);
        measure(figures, "data." + name + ".converted", List.of(packed));
    }

    private static long bytes(List<Path> files) throws IOException {
        long bytes = 0;
        for (final Path file : files) {
            bytes += Files.size(file);
        }
        return bytes;
    }

    /** How many events a second are read, and how many would be if their bytes were read and nothing done with them. */
    private void measure(Figures figures, String name, List<Path> files) throws IOException {
        final double[] events = new double[rounds];
        final double[] levels = new double[rounds];
        final double[] onlyBytes = new double[rounds];
        for (int round = -1; round < rounds; round++) {
            final Counter counter = new Counter();
            final double seconds = seconds(() -> read(files, counter));
            final double secondsOfBytes = seconds(() -> readBytes(files));
            if (round >= 0) {
                events[round] = counter.events / seconds;
                levels[round] = counter.levels / seconds;
                onlyBytes[round] = counter.events / secondsOfBytes;
            }
        }
        figures.add(name, Median.of(events), "events/s");
        if (Median.of(levels) > 0) {
            figures.add(name + "Levels", Median.of(levels), "levels/s");
        }
        figures.add(name + "OnlyBytes", Median.of(onlyBytes), "events/s");
    }

    /** Something that reads files. */
    private interface Work {
        void run() throws IOException;
    }

    private static double seconds(Work work) throws IOException {
        final long beganNs = System.nanoTime();
        work.run();
        return (System.nanoTime() - beganNs) / NS_PER_SECOND;
    }

    private static void read(List<Path> files, Counter counter) throws IOException {
        try (EventSource source = MarketFiles.open(files, TextOptions.NONE)) {
            while (source.next()) {
                source.tell(counter);
            }
        }
        if (counter.sum == 0) {
            throw new IOException("no market data was found in " + files);
        }
    }

    /** Unpacks them too: that is a part of reading. */
    private static void readBytes(List<Path> files) throws IOException {
        final byte[] buffer = new byte[BUFFER_BYTES];
        for (final Path path : files) {
            for (final TextFile file : TextFile.in(path)) {
                try (InputStream in = file.open()) {
                    while (in.read(buffer) >= 0) {
                        // Only the time counts.
                    }
                }
            }
        }
    }
}
