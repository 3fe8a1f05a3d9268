package io.lockstep.connect.runtime;

import com.typesafe.config.Config;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.secrets.PrincipalsSource;
import io.lockstep.process.secrets.Secrets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * How to reach and replay the cell's log.
 *
 * @param archiveDir a member's data directory; null if there is none on this machine
 */
public record LogSettings(
        ClusterAddress cluster,
        PrincipalsSource principals,
        String strategies,
        Path dataDir,
        @Nullable Path archiveDir) {
    public static LogSettings of(Config config) {
        final String archiveDir = config.getString("archive-dir");
        if (!archiveDir.isEmpty() && !Files.isDirectory(Path.of(archiveDir))) {
            throw new IllegalArgumentException(
                    "archive-dir must be a member's data directory, but " + archiveDir + " is not a directory");
        }
        return new LogSettings(
                ClusterAddress.of(config),
                PrincipalsSource.of(config, Secrets.of(config)),
                config.getString("strategies"),
                Path.of(config.getString("data-dir")),
                archiveDir.isEmpty() ? null : Path.of(archiveDir));
    }
}
