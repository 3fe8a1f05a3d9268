package io.lockstep.process.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MemberStatusTest {
    private static Optional<MemberStatus> read(String json) {
        return StatusJson.read(json.replace('\'', '"'), MemberStatus.class);
    }

    @Test
    void shouldReadOlderAndNewerBuildsInAnyLayout() {
        final MemberStatus status = read("{ 'later': {'position': 1}, 'position' : 96, 'role' : 'LEADER' }")
                .orElseThrow();
        assertThat(status.position()).isEqualTo(96);
        assertThat(status.snapshotPosition()).isNull();
        assertThat(status.strategies()).isNull();
        assertThat(read(StatusJson.write(status))).contains(status);
        assertThat(StatusJson.write(status)).doesNotContain("lecting", "NearlyFull");
    }

    @Test
    void shouldReadABackup() {
        assertThat(read(StatusJson.write(new BackupStatus(MemberStatus.Role.BACKUP, 96, 64, 0)))
                        .map(MemberStatus::snapshotPosition))
                .contains(64L);
    }

    @Test
    void shouldNotTakeAnotherResponseForAStatus() {
        for (final String text :
                List.of("", "null", "{}", "[]", "<h1>404</h1>", "{'connected': true}", "{'role': 'LEADER'")) {
            assertThat(read(text)).as(text).isEmpty();
        }
    }
}
