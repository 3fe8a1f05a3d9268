package io.lockstep.process.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

final class SettingsOptionsTest {
    @Command(name = "lockstep example")
    private static final class Example implements Callable<Integer> {
        @Mixin
        private final SettingsOptions settings = new SettingsOptions();

        @Option(names = "--port")
        private @Nullable Integer port;

        private final List<String> seen = new ArrayList<>();

        @Override
        public Integer call() {
            settings.set("port", port);
            return settings.run((file, all) -> {
                seen.add(String.valueOf(file));
                seen.addAll(all);
                if (all.contains("port=0")) {
                    throw new IllegalArgumentException("no such port");
                }
                return () -> 7;
            });
        }
    }

    private final Example example = new Example();

    private int run(String... arguments) {
        return new CommandLine(example).execute(arguments);
    }

    @Test
    void shouldLetAnOptionOfItsOwnHaveTheLastWord() {
        assertThat(run("--port", "3", "--set", "port=1", "--set", "speed=2", "--config", "mine.conf"))
                .isEqualTo(7);
        assertThat(example.seen).containsExactly(Path.of("mine.conf").toString(), "port=1", "speed=2", "port=3");
    }

    @Test
    void shouldNeedNone() {
        assertThat(run()).isEqualTo(7);
        assertThat(example.seen).containsExactly("null");
    }

    @Test
    void shouldEndWithTwoWhereSettingsAreWrong() {
        assertThat(run("--port", "0")).isEqualTo(2);
    }
}
