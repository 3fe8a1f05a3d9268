package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.DurableFiles;
import io.lockstep.process.status.StatusJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the {@link MissedTransfers.Coverage} of one account. Losing it only means that one outage's transfers are not read.
 *
 * @param writer runs the writes in order, so that the gateway's thread does not wait for an fsync
 */
public record CoverageFile(Path path, Executor writer) {
    private static final Logger LOG = LoggerFactory.getLogger(CoverageFile.class);

    MissedTransfers.@Nullable Coverage read() {
        try {
            return StatusJson.read(Files.readString(path), MissedTransfers.Coverage.class)
                    .filter(each -> each.streamed() != null)
                    .orElse(null);
        } catch (IOException _) {
            return null;
        }
    }

    void write(MissedTransfers.Coverage coverage) {
        writer.execute(() -> {
            try {
                DurableFiles.replace(path, StatusJson.write(coverage).getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                // An outdated file could make a streamed transfer look missed.
                LOG.warn(
                        "cannot write {}{}: {}",
                        path,
                        path.toFile().delete() ? ", so it was deleted" : "",
                        e.toString());
            }
        });
    }
}
