package io.lockstep.gatewayingress.feed.file;

import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FeedAdapter;
import io.lockstep.gatewayingress.feed.FrameSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Opens raw recordings in the format that their file names identify. */
public final class Recordings {
    /** The formats of all registered exchanges. */
    static final List<RecordingFormat> FORMATS = VenueRegistry.EXCHANGES.stream()
            .flatMap(exchange -> Stream.ofNullable(FeedAdapter.of(exchange).recordingFormat()))
            .toList();

    private Recordings() {}

    /** @throws IOException if no format has the file's name, or the file is missing or not a gzip file */
    public static FrameSource open(Path file) throws IOException {
        if (RecordingName.isExchangeInfo(file)) {
            return ExchangeInfoSource.open(file);
        }
        for (final RecordingFormat format : FORMATS) {
            if (format.isFramesFile(RecordingName.fileName(file))) {
                return format.openFrames(file);
            }
        }
        throw RecordingName.unknown(file);
    }
}
