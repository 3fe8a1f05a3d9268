package io.lockstep.history.download;

import io.lockstep.history.cache.SeriesWriter;
import io.lockstep.history.cache.TimeRange;
import java.io.IOException;

/** One place that publishes a series: an archive of files or a REST endpoint. */
@FunctionalInterface
public interface DownloadSource {
    /**
     * Stores as much of a gap as this source has.
     *
     * @throws UnavailableException if the next source should be tried
     */
    void fill(SeriesWriter writer, TimeRange gap, DownloadListener listener) throws IOException;
}
