package io.lockstep.clusternode.aeron;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.cluster.RecordingLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TermsChecksumTest {
    private static final int ENTRY_LENGTH = 64;
    private static final int TERMS = 3;

    @TempDir
    private Path cluster;

    private TermsChecksum checksum() {
        return new TermsChecksum(cluster.toFile());
    }

    private Path terms() {
        return cluster.resolve(RecordingLog.RECORDING_LOG_FILE_NAME);
    }

    private void beginTerm(long id) {
        try (RecordingLog raft = new RecordingLog(cluster.toFile(), true)) {
            raft.appendTerm(0, id, id * 4_096, 1_000);
        }
    }

    @BeforeEach
    void record() throws IOException {
        for (int id = 0; id < TERMS; id++) {
            beginTerm(id);
            checksum().extend();
        }
    }

    @Test
    void shouldFindAChangedTermOrPosition() throws IOException {
        final byte[] intact = Files.readAllBytes(terms());
        final int last = (TERMS - 1) * ENTRY_LENGTH;
        for (final int offset : List.of(
                last + RecordingLog.LEADERSHIP_TERM_ID_OFFSET,
                last + RecordingLog.TERM_BASE_LOG_POSITION_OFFSET,
                RecordingLog.LOG_POSITION_OFFSET)) {
            final byte[] damaged = intact.clone();
            damaged[offset] ^= 4;
            Files.write(terms(), damaged);
            assertThatThrownBy(checksum()::verify).hasMessageContaining(terms() + " is damaged");
            assertThatThrownBy(checksum()::extend).isInstanceOf(DamagedDataException.class);
        }
    }

    @Test
    void shouldFindALostTerm() throws IOException {
        Files.write(terms(), Arrays.copyOf(Files.readAllBytes(terms()), (TERMS - 1) * ENTRY_LENGTH));
        assertThatThrownBy(checksum()::verify).hasMessageContaining("its terms up to 2 do not match");
    }

    @Test
    void shouldReplaceItsOwnDamagedFile() throws IOException {
        final Path file = cluster.resolve("checksum-of-terms");
        final byte[] intact = Files.readAllBytes(file);
        Files.write(file, new byte[intact.length]);
        checksum().extend();
        assertThat(file).hasBinaryContent(intact);
    }

    @Test
    void shouldNotCoverTermsThatAPowerFailureRemoved() throws IOException {
        try (RecordingLog raft = new RecordingLog(cluster.toFile(), false)) {
            LostTerms.forget(cluster.toFile(), raft.entries(), 4_096);
        }
        checksum().verify();
        assertThat(cluster.resolve("checksum-of-terms")).doesNotExist();
    }
}
