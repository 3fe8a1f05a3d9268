package io.lockstep.clusternode.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.clusternode.storage.LogEndMarkers;
import io.lockstep.codecs.Principals;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class IncarnationsTest {
    private static final long CELL = 7;
    private static final long FUTURE = Long.MAX_VALUE / 2;

    @TempDir
    private Path directory;

    private static Profile profile(int id, long cell, Long... numbers) {
        return new Profile(
                id, cell, true, -1, "forced", List.of("a:1", "b:1", "c:1"), List.of("s"), 0, List.of(numbers));
    }

    private String refusal(Profile own, Profile peer) throws IOException {
        final Path file = Files.createTempDirectory(directory, "secrets").resolve("principals");
        Principals.create(file, List.of("operator"));
        return new Comparison(own, Principals.read(file), Map.of(peer.id(), peer))
                .refusal(true)
                .orElse("");
    }

    @Test
    void shouldStopOnlyTheOlderDataOfTheSameCell() throws IOException {
        assertThat(refusal(profile(1, CELL, 0L, 4L, 0L), profile(2, CELL, 0L, 5L, 0L)))
                .contains("member 1 (b:1) was replaced", "member 2 (c:1)");
        assertThat(refusal(profile(1, CELL, 0L, 5L, 0L), profile(2, CELL, 9L, 5L, 9L)))
                .isEmpty();
        assertThat(refusal(profile(1, CELL, 0L, 4L, 0L), profile(2, CELL + 1, 0L, 5L, 0L)))
                .isEmpty();
    }

    @Test
    void shouldAcceptTheProfileOfRelease060() throws IOException {
        final String text = new String(profile(2, CELL, 1L).encode(), StandardCharsets.UTF_8);
        final Profile older = Objects.requireNonNull(
                Profile.decode(text.substring(0, text.lastIndexOf('\n')).getBytes(StandardCharsets.UTF_8)));

        assertThat(older).isEqualTo(profile(2, CELL));
        assertThat(refusal(profile(1, CELL, 0L, 4L, 0L), older)).isEmpty();
    }

    @Test
    void shouldNumberACopyAboveItsPredecessorAndKeepWhatPeersReport() throws IOException {
        final List<Profile> peers = List.of(profile(0, CELL, 3L, FUTURE, 4L), profile(2, CELL + 1, 8L, 8L, 8L));
        Incarnations.markAsCopy(directory);
        final Incarnations copy = new Incarnations(1, directory);
        copy.begin(3, true, peers);
        copy.record(profile(1, CELL), peers);

        final Incarnations restarted = new Incarnations(1, directory);
        restarted.begin(3, true, List.of());
        assertThat(restarted.numbers()).containsExactly(3L, FUTURE + 1, 4L);

        assertThat(new Incarnations(2, directory).numbers()).isEmpty();
        final Path file = directory.resolve(Incarnations.FILE_NAME);
        Files.writeString(file, "7" + Files.readString(file).substring(1));
        assertThat(new Incarnations(1, directory).numbers()).isEmpty();
    }

    private long firstNumber(List<Profile> peers) throws IOException {
        final Incarnations started = new Incarnations(1, directory);
        started.begin(3, true, peers);
        return started.numbers().get(1);
    }

    @Test
    void shouldRefuseDataOfRelease060ThatReturnsAfterItsReplacement() throws IOException {
        final long legacy = firstNumber(List.of());
        assertThat(refusal(profile(1, CELL, 0L, legacy, 0L), profile(2, CELL, 0L, 0L, 0L)))
                .as("an upgrade")
                .isEmpty();

        final Profile knowsReplacement = profile(2, CELL, 0L, System.currentTimeMillis() - 60_000, 0L);
        assertThat(refusal(profile(1, CELL, 0L, firstNumber(List.of(knowsReplacement)), 0L), knowsReplacement))
                .contains("was replaced on");
        assertThat(refusal(profile(1, CELL, 0L, legacy, 0L), knowsReplacement))
                .as("no peer responded at its start")
                .contains("was replaced on");

        final Profile knowsUpgraded = profile(2, CELL, 0L, legacy + 60, 0L);
        assertThat(refusal(profile(1, CELL, 0L, firstNumber(List.of(knowsUpgraded)), 0L), knowsUpgraded))
                .as("0.6.0 made the replacement, which was upgraded a minute ago")
                .contains("was replaced, as member 2");
    }

    @Test
    void shouldNumberARestoredBackupLikeACopy() throws IOException {
        new LogEndMarkers(directory).markAsBackup();
        assertThat(firstNumber(List.of(profile(0, CELL, 0L, FUTURE, 0L)))).isEqualTo(FUTURE + 1);
    }

    @Test
    void shouldNotLetAnEmptyDirectoryReplaceAMember() throws IOException {
        final Incarnations empty = new Incarnations(1, directory);
        empty.begin(3, false, List.of(profile(0, CELL, 0L, 5L, 0L)));
        assertThat(empty.numbers()).containsOnly(0L);
    }
}
