package io.lockstep.gatewayingress.feed.binance;

import io.lockstep.gatewayingress.feed.FrameKind;
import io.lockstep.gatewayingress.feed.file.InstrumentRecording;
import io.lockstep.gatewayingress.feed.file.RecordingName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Its lines hold combined-stream frames, and the bodies of depth snapshots. */
public final class BinanceRecording extends InstrumentRecording {
    private static final byte[] SNAPSHOT_BEGIN = "{\"lastUpdateId\"".getBytes(StandardCharsets.US_ASCII);

    private BinanceRecording(RecordingName name, Path file) throws IOException {
        super(name, file);
    }

    /** @throws IOException if the name is not a recording's, or there is no such file, or it is not a gzip file */
    public static BinanceRecording open(Path file) throws IOException {
        return new BinanceRecording(RecordingName.of(file), file);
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
