package io.lockstep.clusternode.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.cluster.RecordingLog;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogTermsTest {
    private static final long TIME_NS = 1_800_000_000_000_000_000L;

    @TempDir
    private Path directory;

    private File cluster(String name) throws IOException {
        return Files.createDirectory(directory.resolve(name)).toFile();
    }

    private static List<List<Long>> extents(RecordingLog log) {
        return log.entries().stream()
                .map(term -> List.of(term.leadershipTermId, term.termBaseLogPosition, term.logPosition))
                .toList();
    }

    @Test
    void shouldGiveACopyAllTermsUpToItsLastOne() throws IOException {
        for (int seed = 0; seed < 20; seed++) {
            final SplittableRandom random = new SplittableRandom(seed);
            final File ofMember = cluster("member-" + seed);
            try (RecordingLog member = new RecordingLog(ofMember, true);
                    RecordingLog copy = new RecordingLog(cluster("copy-" + seed), true)) {
                final int last = random.nextInt(1, 9);
                long position = 0;
                for (int term = 0; term <= last; term++) {
                    member.appendTerm(0, term, position, TIME_NS + term);
                    if (term == last || (term > 0 && random.nextBoolean())) {
                        copy.appendTerm(0, term, position, -1);
                    }
                    position += 32L * random.nextInt(3);
                }
                final List<List<Long>> expected = extents(member);
                member.appendTerm(0, last + 1L, position, TIME_NS); // the copy has not heard of it yet

                assertThat(LogTerms.areMissing(copy)).isTrue();
                LogTerms.addMissing(copy, LogTerms.text(ofMember));
                copy.reload();
                assertThat(extents(copy)).as("seed %d", seed).isEqualTo(expected);
                assertThat(LogTerms.areMissing(copy)).isFalse();
            }
        }
    }

    @Test
    void shouldRefuseWhatNoMemberSays() throws IOException {
        try (RecordingLog copy = new RecordingLog(cluster("copy"), true)) {
            copy.appendTerm(0, 1, 64, -1);
            for (String text : List.of("<html>", "0 0", "0 -32 1", "0 0 9999999999999999999")) {
                assertThatThrownBy(() -> LogTerms.addMissing(copy, text))
                        .hasMessageContaining("is not a Lockstep member");
                assertThatThrownBy(() -> LogLayout.parse(text)).hasMessageContaining("is not a Lockstep member");
            }
            assertThat(copy.entries()).hasSize(1);
        }
    }
}
