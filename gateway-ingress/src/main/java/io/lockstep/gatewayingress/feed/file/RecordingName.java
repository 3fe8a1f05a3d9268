package io.lockstep.gatewayingress.feed.file;

import io.lockstep.codecs.log.Venue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The instrument in the name of a recording, such as {@code spot_btcusdt_20240808.gz}.
 *
 * @param symbol in the venue's spelling, such as BTCUSDT
 * @param nsPerTimeUnit the unit of timestamps whose length does not identify it
 */
public record RecordingName(Venue venue, String symbol, long nsPerTimeUnit) {
    /** @throws IOException unless the name is that of one instrument's recording */
    public static RecordingName of(Path file) throws IOException {
        return find(file).orElseThrow(() -> unknown(file));
    }

    /** Whether the name is that of one instrument's recording. */
    public static boolean isMarket(Path file) {
        return find(file).isPresent();
    }

    /** Whether the name is that of a file of trading rules. */
    public static boolean isExchangeInfo(Path file) {
        return Recordings.FORMATS.stream().anyMatch(format -> format.isRulesFile(fileName(file)));
    }

    private static Optional<RecordingName> find(Path file) {
        return Recordings.FORMATS.stream()
                .flatMap(format -> Stream.ofNullable(format.instrumentOf(fileName(file))))
                .findFirst();
    }

    static IOException unknown(Path file) {
        return new IOException("a recording must be named spot_<symbol>_<day>.gz or usdm_<symbol>_<day>.gz"
                + " (.dat.gz for timestamps in microseconds), or <exchange>_<market>_<symbol>_<day>.ws.gz, but this one is "
                + fileName(file));
    }

    static String fileName(Path file) {
        return String.valueOf(file.getFileName());
    }
}
