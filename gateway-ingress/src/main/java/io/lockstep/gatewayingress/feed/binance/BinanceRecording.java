package io.lockstep.gatewayingress.feed.binance;

import io.lockstep.gatewayingress.feed.FrameKind;
import io.lockstep.gatewayingress.feed.file.LineSource;
import io.lockstep.gatewayingress.feed.file.RecordingName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * A recording of one symbol's market: lines of {@code <local receive time> <JSON>}, the time in seconds, milli-, micro- or
 * nanoseconds since 1970, the JSON being a combined-stream frame or the body of a depth snapshot. Market and symbol are told by the file's name, see {@link RecordingName}; a line
 * that does not begin with a time and a space is passed over.
 */
public final class BinanceRecording extends LineSource {
    private static final byte[] SNAPSHOT_BEGIN = "{\"lastUpdateId\"".getBytes(StandardCharsets.US_ASCII);
    private static final int TIME_DIGITS_MAX = 19;

    private final RecordingName name;

    private BinanceRecording(RecordingName name, Path file) throws IOException {
        super(file, LINE_BYTES);
        this.name = name;
    }

    /** @throws IOException if the name is not a recording's, or there is no such file, or it is not a gzip file */
    public static BinanceRecording open(Path file) throws IOException {
        return new BinanceRecording(RecordingName.of(file), file);
    }

    @Override
    protected boolean readLine(byte[] line, int lineLength) {
        long units = 0;
        int at = 0;
        for (; at < lineLength && line[at] != ' ' && line[at] != '.'; at++) {
            final int digit = line[at] - '0';
            if (digit < 0 || digit > 9 || at == TIME_DIGITS_MAX || units > (Long.MAX_VALUE - digit) / 10) {
                return false;
            }
            units = 10 * units + digit;
        }
        long nsPerUnit = nsPerUnit(at);
        if (at == 0 || at == lineLength || units > Long.MAX_VALUE / nsPerUnit) {
            return false;
        }
        long timeNs = units * nsPerUnit;
        if (line[at] == '.') {
            for (at++; at < lineLength && line[at] >= '0' && line[at] <= '9'; at++) {
                nsPerUnit /= 10;
                timeNs += (line[at] - '0') * nsPerUnit;
            }
            if (at == lineLength || line[at] != ' ') {
                return false;
            }
        }
        frame(name.venue(), timeNs, at + 1);
        return true;
    }

    /** Recorders write the time since 1970 in one of four units; from 2001 to 2286 its length tells which. */
    private long nsPerUnit(int digits) {
        return switch (digits) {
            case 10 -> 1_000_000_000;
            case 13 -> 1_000_000;
            case 16 -> 1_000;
            case 19 -> 1;
            default -> name.nsPerTimeUnit();
        };
    }

    @Override
    public FrameKind kind() {
        if (length() < SNAPSHOT_BEGIN.length) {
            return FrameKind.STREAM;
        }
        for (int i = 0; i < SNAPSHOT_BEGIN.length; i++) {
            if (bytes()[i] != SNAPSHOT_BEGIN[i]) {
                return FrameKind.STREAM;
            }
        }
        return FrameKind.DEPTH_SNAPSHOT;
    }

    @Override
    public String symbol() {
        return kind() == FrameKind.DEPTH_SNAPSHOT ? name.symbol() : "";
    }
}
