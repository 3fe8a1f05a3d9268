package io.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** This module's dependencies are the class path of the processes that hold keys, and these tests run on it. */
final class CoreClassPathTest {
    private static boolean has(String resource) {
        return CoreClassPathTest.class.getClassLoader().getResource(resource) != null;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "io/lockstep/edge",
                "io/lockstep/backtest",
                "io/lockstep/venue",
                "io/lockstep/connect",
                "io/lockstep/marketfiles",
                "io/lockstep/cell",
                "org/apache/kafka",
                "org/postgresql",
                "org/jline"
            })
    void shouldNotContain(String directory) {
        assertThat(has("io/lockstep/clusternode")).as("packages can be found").isTrue();
        assertThat(has(directory)).isFalse();
    }

    @Test
    void shouldContainEveryCoreCommand() {
        assertThat(Subcommand.all())
                .filteredOn(Subcommand::isCore)
                .allMatch(command -> has(String.valueOf(command.mainClass()).replace('.', '/') + ".class"))
                .extracting(Subcommand::name)
                .contains("node", "gateway", "feed", "backup", "command");
    }
}
