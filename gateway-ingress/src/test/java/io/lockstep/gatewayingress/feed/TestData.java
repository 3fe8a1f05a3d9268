package io.lockstep.gatewayingress.feed;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;

/** Real market data, which is not part of the project. */
public final class TestData {
    private TestData() {}

    /** A file or folder below LOCKSTEP_DATA. Skips the test if it is missing. */
    public static Path file(String relative) {
        final String folder = System.getenv().getOrDefault("LOCKSTEP_DATA", "");
        final Path file = Path.of(folder, relative);
        assumeTrue(!folder.isEmpty() && Files.exists(file), "needs " + relative + " in LOCKSTEP_DATA");
        return file;
    }
}
