package io.lockstep.gatewayingress.feed.file;

import io.lockstep.gatewayingress.feed.FrameKind;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A recording of one instrument, which its {@link RecordingName} identifies: lines of {@code <local receive time> <JSON>}, with the time
 * in seconds, milli-, micro- or nanoseconds since 1970. Other lines are skipped.
 */
public class InstrumentRecording extends LineSource {
    private static final int TIME_DIGITS_MAX = 19;

    protected final RecordingName name;

    protected InstrumentRecording(RecordingName name, Path file) throws IOException {
        super(file, LINE_BYTES);
        this.name = name;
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
        return FrameKind.STREAM;
    }
}
