package io.lockstep.clusternode.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is copied is removed from the member afterwards, so a copy that is none would be a loss. */
final class ColdStorageTest {
    private static final int LENGTH = 1_000;
    private static final int FILES = 100;

    @TempDir
    private Path directory;

    @SuppressWarnings("NullAway.Init")
    private Path segment;

    @BeforeEach
    void write() throws IOException {
        segment = Files.write(directory.resolve("0-0.rec"), new byte[LENGTH]);
    }

    private ColdStorage open(String member) throws IOException {
        return new ColdStorage(
                Files.createDirectories(directory.resolve(member)), directory.resolve("store"), "node-0");
    }

    @Test
    void shouldNotTakeAnotherCellsFileForACopy() throws IOException {
        open("old").add(segment);
        open("old").add(segment);
        final byte[] other = new byte[LENGTH];
        other[12] = 1;
        Files.write(segment, other);
        assertThatThrownBy(() -> open("new").add(segment)).hasMessageContaining("belongs to another log");
        assertThat(directory.resolve("store/node-0/0-0.rec")).hasBinaryContent(new byte[LENGTH]);
    }

    @Test
    void shouldNotWriteWhereADiskIsNotMounted() throws IOException {
        open("old").add(segment);
        Files.move(directory.resolve("store"), directory.resolve("elsewhere"));
        assertThatThrownBy(() -> open("old")).hasMessageContaining("mount it");
        assertThat(directory.resolve("store")).doesNotExist();
    }

    /** One that began as a copy of another shares its place, and both bring the same log at the same moment: not in the same bytes. */
    @Test
    void shouldListOnceWhatTwoMembersBring() throws IOException {
        final ColdStorage first = open("old");
        final Path twin = Files.createDirectories(directory.resolve("twin"));
        Files.copy(directory.resolve("old/cold"), twin.resolve("cold"));
        final ColdStorage second = new ColdStorage(twin, directory.resolve("store"), "node-1");
        final CompletableFuture<Void> end = CompletableFuture.runAsync(() -> bring(first, "old", 0));
        bring(second, "twin", 1);
        end.join();
        mustBeListed(FILES);
    }

    private void bring(ColdStorage copy, String member, int padding) {
        try {
            for (int i = 0; i < FILES; i++) {
                final byte[] bytes = new byte[LENGTH];
                bytes[LENGTH - 1] = (byte) padding;
                copy.add(Files.write(directory.resolve(member).resolve("0-" + i + ".rec"), bytes));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void mustBeListed(int files) throws IOException {
        final Path place = directory.resolve("store/node-0");
        final List<String> lines = Files.readAllLines(place.resolve("SHA256SUMS"));
        assertThat(lines).hasSize(files).allSatisfy(line -> {
            final byte[] content = Files.readAllBytes(place.resolve(line.substring(line.lastIndexOf(' ') + 1)));
            assertThat(line).startsWith(HexFormat.of().formatHex(sha256(content)) + "  ");
        });
    }

    private static byte[] sha256(byte[] content) throws IOException {
        try {
            return MessageDigest.getInstance("SHA-256").digest(content);
        } catch (NoSuchAlgorithmException e) {
            throw new IOException(e);
        }
    }

    @Test
    void shouldListWhatAMemberBroughtThatDiedMeanwhile() throws IOException {
        open("old").add(segment);
        final Path index = directory.resolve("store/node-0/SHA256SUMS");
        Files.write(index, Arrays.copyOf(Files.readAllBytes(index), LENGTH / 100));
        open("old").add(segment);
        mustBeListed(1);
    }
}
