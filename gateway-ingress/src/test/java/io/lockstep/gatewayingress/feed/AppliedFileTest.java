package io.lockstep.gatewayingress.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.SettingsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code apply} runs in one folder, and the process in another. */
final class AppliedFileTest {
    private static final String FILE = "lockstep.conf";
    private static final String DERIVED = Deployment.DERIVED_FILE;

    @TempDir
    private Path applying;

    @TempDir
    private Path running;

    @BeforeEach
    void deploy() throws IOException {
        apply("1");
        copy(FILE);
        copy(DERIVED);
    }

    private static String settings(String speed) {
        return "deployment {}\ntrading.exchange = okx\ninclude \"" + DERIVED + "\"\nvenue.speed = " + speed;
    }

    private void apply(String speed) throws IOException {
        final Path file = Files.writeString(applying.resolve(FILE), settings(speed));
        final String text = "trading.next-id = " + speed + "\n";
        Files.writeString(applying.resolve(DERIVED), text);
        Files.writeString(applying.resolve(DERIVED), text + AppliedFile.confirmation(file));
    }

    private void copy(String name) throws IOException {
        save(name, Files.readString(applying.resolve(name)));
    }

    private void save(String name, String text) throws IOException {
        Files.writeString(running.resolve(name), text);
    }

    private int speed() {
        return SettingsFile.read(running.resolve(FILE)).content().getInt("venue.speed");
    }

    private Supplier<Integer> start() {
        return AppliedFile.of(running.resolve(FILE), this::speed);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldFollowAnApplyOnceBothFilesAreCopied(boolean isDerivedFirst) throws IOException {
        final Supplier<Integer> speed = start();
        apply("22");
        copy(isDerivedFirst ? DERIVED : FILE);
        assertThat(speed.get()).isEqualTo(1);
        copy(isDerivedFirst ? FILE : DERIVED);
        assertThat(speed.get()).isEqualTo(22);
    }

    @Test
    void shouldFollowAnApplyAfterAStartBetweenTheTwoCopies() throws IOException {
        apply("22");
        copy(DERIVED);
        final Supplier<Integer> speed = start();
        assertThat(speed.get()).isEqualTo(1);
        copy(FILE);
        assertThat(speed.get()).isEqualTo(22);
    }

    @Test
    void shouldIgnoreAHalfSavedFileAndALaterEditButNotAComment() throws IOException {
        final Supplier<Integer> speed = start();
        apply("22");
        copy(DERIVED);
        for (final String text : new String[] {"", settings(""), settings("2"), settings("333")}) {
            save(FILE, text);
            assertThat(speed.get()).isEqualTo(1);
        }
        save(FILE, settings("22 # faster"));
        assertThat(speed.get()).isEqualTo(22);
    }

    @Test
    void shouldIgnoreAHalfCopiedDerivedFile() throws IOException {
        final Supplier<Integer> speed = start();
        apply("22");
        copy(FILE);
        final String text = Files.readString(applying.resolve(DERIVED));
        for (int length = 0; length < text.length(); length++) {
            save(DERIVED, text.substring(0, length));
            assertThat(speed.get()).isEqualTo(1);
        }
        copy(DERIVED);
        assertThat(speed.get()).isEqualTo(22);
    }

    /** The paper venue loads its settings again whenever a pair list has selected a pair. */
    @Test
    void shouldGiveALaterLoadTheConfirmedSettings() throws IOException {
        final AppliedFile applied = new AppliedFile(running.resolve(FILE));
        save(FILE, settings("333"));
        assertThat(applied.settings().inPlaceOf(running.resolve(FILE), this::speed))
                .isEqualTo(1);
        assertThat(speed()).isEqualTo(333);
    }

    @Test
    void shouldFollowTheSavedFileOfADeploymentWithItsOwnCell() throws IOException {
        save(FILE, "deployment {}\nvenue.speed = 1");
        final Supplier<Integer> speed = start();
        assertThat(speed.get()).isEqualTo(1);
        save(FILE, "deployment {}\nvenue.speed = 22");
        assertThat(speed.get()).isEqualTo(22);
    }
}
