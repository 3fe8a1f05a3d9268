package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The class path of the shipped tools. It includes the core class path, on which members and gateways run. */
final class ClassPathTest {
    /** Written by the build: this module's own dependencies as they are when it runs, and not when it is tested. */
    private static final Path CLASS_PATH = Path.of("target", "classpath.txt");

    private static final List<String> OF_TESTS = List.of(
            "archunit",
            "assertj",
            "binance",
            "curator-test",
            "docker",
            "hamcrest",
            "jazzer",
            "jmh",
            "junit",
            "opensearch",
            "opentest4j",
            "testcontainers",
            "xchange");

    @Test
    void shouldHoldNoTestLibrary() throws IOException {
        final List<String> libraries = Stream.of(Files.readString(CLASS_PATH).split(File.pathSeparator))
                .map(entry -> Path.of(entry.strip()).getFileName().toString())
                .toList();
        assertThat(libraries).anyMatch(library -> library.contains("aeron-cluster"));
        assertThat(libraries).noneMatch(library -> OF_TESTS.stream().anyMatch(library::contains));
    }
}
