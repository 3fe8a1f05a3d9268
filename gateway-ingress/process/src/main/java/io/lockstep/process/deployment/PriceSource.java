package io.lockstep.process.deployment;

import io.lockstep.codecs.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Whether a dry run has generated prices or the exchange's. A switch would move every price at once, and trigger the stops of open trades.
 * So the data directory records the source, and only {@code lockstep up} replaces it with the one of the deployment file.
 */
public record PriceSource(Deployment cell) {
    private static final String SYNTHETIC = "synthetic";
    private static final String EXCHANGE = "exchange";

    private Path file() {
        return cell.dataDir().resolve("price-source");
    }

    private boolean isDryRun() {
        return cell.mode() == Mode.PAPER;
    }

    private boolean wantsSynthetic() {
        return ConfigFiles.loadPartly("trading", cell.file()).getBoolean(SYNTHETIC);
    }

    boolean isSynthetic() {
        try {
            return isDryRun()
                    && (Files.isReadable(file())
                            ? Files.readString(file()).strip().equals(SYNTHETIC)
                            : wantsSynthetic());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Describes an edit of the deployment file that has not taken effect. */
    public Optional<String> pendingChange() {
        if (!isDryRun() || isSynthetic() == wantsSynthetic()) {
            return Optional.empty();
        }
        return Optional.of("trading.synthetic changes the prices from "
                + (isSynthetic() ? "generated ones to the exchange's" : "the exchange's to generated ones"));
    }

    /** Makes the source of the deployment file the one that the processes use. */
    public void adopt() throws IOException {
        if (isDryRun() && (Files.notExists(file()) || pendingChange().isPresent())) {
            Files.createDirectories(cell.dataDir());
            DurableFiles.replace(
                    file(), ((wantsSynthetic() ? SYNTHETIC : EXCHANGE) + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    /** For a dry run that an earlier release has started. */
    public void recordIfUnknown() throws IOException {
        if (Files.notExists(file())) {
            adopt();
        }
    }
}
