package io.lockstep.gatewayegress.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** Real and documented messages, which are not part of the project: a test that wants them is skipped without them. */
public final class Fixtures {
    private Fixtures() {}

    /** Of the fixtures; the test is skipped where it is absent. */
    public static Path folder(String name) {
        final String data = System.getenv().getOrDefault("LOCKSTEP_DATA", "");
        final Path path = Path.of(data, "fixtures", name);
        Assumptions.assumeTrue(
                !data.isEmpty() && Files.isDirectory(path), "needs fixtures/" + name + " in LOCKSTEP_DATA");
        return path;
    }

    /** The files below a folder whose names end so. */
    public static List<Path> find(String folder, String ending) throws IOException {
        try (Stream<Path> files = Files.walk(folder(folder))) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> file.toString().endsWith(ending))
                    .sorted()
                    .toList();
        }
    }

    /** The message of a sample in {@code venue-replies}, without the request that precedes it. */
    public static String reply(String name) throws IOException {
        final String text = Files.readString(folder("../venue-replies").resolve(name + ".txt"));
        final int separator = text.indexOf("\n=");
        return separator < 0 ? text.split("\n", 4)[3] : text.substring(separator + 2);
    }
}
