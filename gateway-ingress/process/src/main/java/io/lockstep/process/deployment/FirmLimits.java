package io.lockstep.process.deployment;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigRenderOptions;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * How {@code command apply} makes a risk service adopt {@code risk.limits}. The service reads the limits from its own deployment file, so
 * they survive its restart, and a request cannot supply any. The path ends in the checksum of the sender's limits, which must be equal.
 * {@code GET} lists the changes, one on each line, and {@code PUT} also applies them.
 */
public final class FirmLimits {
    public static final String ROUTE = "/limits/";

    private FirmLimits() {}

    /** The section {@code risk} of the firm that a file or one of its cells belongs to. */
    public static Config section(Path file) {
        return ConfigFiles.loadPartly(ProcessKind.RISK.section(), Firm.homeOf(FirmFile.withoutCell(file)));
    }

    public static String checksum(Path file) {
        final CRC32C checksum = new CRC32C();
        checksum.update(section(file)
                .root()
                .withOnlyKey("limits")
                .render(ConfigRenderOptions.concise())
                .getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(checksum.getValue());
    }
}
