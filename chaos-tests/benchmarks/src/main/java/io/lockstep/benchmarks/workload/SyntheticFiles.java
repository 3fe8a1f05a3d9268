package io.lockstep.benchmarks.workload;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;

/** Tables as Binance's public data site has them, with a price that walks at random. */
public final class SyntheticFiles {
    private static final long BEGIN_MS = 1_704_067_200_000L;
    private static final long MINUTE_MS = 60_000;
    private static final int CENT = 100;

    private SyntheticFiles() {}

    /** Writes a row. */
    private interface Row {
        void append(StringBuilder line, int number, long cents, Random random);
    }

    private static Path write(Path file, int rows, long seed, Row row) throws IOException {
        final Random random = new Random(seed);
        final StringBuilder line = new StringBuilder();
        long cents = 4_200_000;
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            for (int i = 0; i < rows; i++) {
                line.setLength(0);
                row.append(line, i, cents, random);
                out.append(line).append('\n');
                cents += random.nextInt(21) - 10;
            }
        }
        return file;
    }

    private static StringBuilder price(StringBuilder line, long cents) {
        final long rest = cents % CENT;
        return line.append(cents / CENT).append(rest < 10 ? ".0" : ".").append(rest);
    }

    private static StringBuilder quantity(StringBuilder line, Random random) {
        return line.append(random.nextInt(9)).append('.').append(10_000 + random.nextInt(80_000));
    }

    public static Path candles(Path folder, int rows) throws IOException {
        return candles(folder, rows, "BTCUSDT", 1);
    }

    public static Path candles(Path folder, int rows, String symbol, long seed) throws IOException {
        return write(folder.resolve(symbol + "-1m-2024-01.csv"), rows, seed, (line, i, cents, random) -> {
            final long time = BEGIN_MS + i * MINUTE_MS;
            price(line.append(time).append(','), cents).append(',');
            price(line, cents + 9).append(',');
            price(line, cents - 9).append(',');
            price(line, cents + random.nextInt(9)).append(',');
            quantity(line, random).append(',').append(time + MINUTE_MS - 1).append(',');
            quantity(line, random).append(",1327,");
            quantity(line, random).append(',');
            quantity(line, random).append(",0");
        });
    }

    public static Path trades(Path folder, int rows) throws IOException {
        return write(folder.resolve("BTCUSDT-trades-2024-01.csv"), rows, 1, (line, i, cents, random) -> {
            price(line.append(3_300_000_000L + i).append(','), cents).append(',');
            quantity(line, random).append(',');
            quantity(line, random)
                    .append(',')
                    .append(BEGIN_MS + 7L * i)
                    .append(random.nextBoolean() ? ",True" : ",False");
            line.append(",True");
        });
    }

    public static Path quotes(Path folder, int rows) throws IOException {
        return quotes(folder, rows, "BTCUSDT", 1);
    }

    public static Path quotes(Path folder, int rows, String symbol, long seed) throws IOException {
        return write(folder.resolve(symbol + "-bookTicker-2024-01.csv"), rows, seed, (line, i, cents, random) -> {
            price(line.append(3_800_000_000_000L + i).append(','), cents).append(',');
            quantity(line, random).append(',');
            price(line, cents + 10).append(',');
            quantity(line, random)
                    .append(',')
                    .append(BEGIN_MS + 3L * i)
                    .append(',')
                    .append(BEGIN_MS + 3L * i + 2);
        });
    }
}
