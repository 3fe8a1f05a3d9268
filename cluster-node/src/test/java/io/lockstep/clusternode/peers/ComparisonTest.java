package io.lockstep.clusternode.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.Principals;
import io.lockstep.codecs.SecretRotation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ComparisonTest {
    private static final List<String> MEMBERS = List.of("a:1", "b:1", "c:1");
    private static final long CELL = 7;

    @TempDir
    private Path directory;

    @BeforeEach
    void createPrincipals() throws IOException {
        Principals.create(directory.resolve("principals"), List.of("member-0", "operator"));
    }

    private Principals principals() throws IOException {
        return Principals.read(directory.resolve("principals"));
    }

    private Profile profile(int id, long cell, boolean hasLog, long seen, List<String> members) throws IOException {
        return new Profile(
                id,
                cell,
                hasLog,
                seen,
                "replicated",
                members,
                principals().all().stream()
                        .map(Principals.Principal::fingerprint)
                        .toList(),
                1_000L * id,
                List.of());
    }

    private Profile running(int id, long cell) throws IOException {
        return profile(id, cell, true, -1, MEMBERS);
    }

    @Test
    void shouldLetAnEmptyMemberJoinOnlyIfItNeverHadTheLog() throws IOException {
        final Profile empty = profile(2, 0, false, 0, MEMBERS);
        assertThat(new Comparison(empty, principals(), Map.of(0, profile(0, 0, false, 0, MEMBERS))).refusal(false))
                .isEmpty();
        assertThat(new Comparison(empty, principals(), Map.of(0, profile(0, CELL, true, 0b011, MEMBERS)))
                        .refusal(false))
                .isEmpty();
        assertThat(new Comparison(empty, principals(), Map.of(0, profile(0, CELL, true, 0b110, MEMBERS)))
                        .refusal(false)
                        .orElseThrow())
                .contains("replace --id 2");
    }

    @Test
    void shouldNotStopARunningMemberForOneForeignPeer() throws IOException {
        final Comparison one =
                new Comparison(running(0, CELL), principals(), Map.of(1, running(1, CELL), 2, running(2, 8)));
        assertThat(one.refusal(true)).isEmpty();
        assertThat(one.refusal(false)).isPresent();
        assertThat(one.differences()).containsExactly("member 2 (c:1) belongs to another cell (0000000000000008)");
        assertThat(new Comparison(running(0, CELL), principals(), Map.of(1, running(1, 8), 2, running(2, 8)))
                        .refusal(true))
                .isPresent();
    }

    @Test
    void shouldNameThePrincipalWhoseSecretDiffersWithoutStopping() throws IOException {
        final Map<Integer, Profile> before = Map.of(1, running(1, CELL), 2, running(2, CELL));
        SecretRotation.addSecret(directory.resolve("principals"), "operator");
        final Comparison comparison = new Comparison(running(0, CELL), principals(), before);
        assertThat(comparison.refusal(false)).isEmpty();
        assertThat(comparison.differences())
                .contains("the principals file of member 1 (b:1) lacks this member's secrets for [operator]");
    }

    @Test
    void shouldLackASecretOnlyIfAMajorityHasIt() throws IOException {
        final Profile own = running(0, CELL);
        final Profile unchanged = running(1, CELL);
        SecretRotation.addSecret(directory.resolve("principals"), "operator");

        assertThat(new Comparison(own, principals(), Map.of(1, unchanged, 2, running(2, CELL))).lacksSecret())
                .isFalse();
        assertThat(new Comparison(own, principals(), Map.of(1, running(1, CELL), 2, running(2, CELL))).lacksSecret())
                .isTrue();
    }

    @Test
    void shouldTakeTheLatestSnapshotOnlyFromItsOwnCell() throws IOException {
        final Map<Integer, Profile> peers = Map.of(1, running(1, CELL), 2, running(2, 8));
        assertThat(new Comparison(running(0, CELL), principals(), peers).latestSnapshot())
                .isEqualTo(1_000);
    }

    @Test
    void shouldNameTheLikelyCauseOfJoining() throws IOException {
        final Profile own = running(0, CELL);
        assertThat(new Comparison(own, principals(), Map.of()).likelyCause()).contains("no majority", "[b:1, c:1]");
        assertThat(new Comparison(own, principals(), Map.of(1, profile(1, CELL, true, -1, MEMBERS.reversed())))
                        .likelyCause())
                .contains("member 1 (b:1) has members = [c:1, b:1, a:1]");
        assertThat(new Comparison(own, principals(), Map.of(1, running(1, CELL))).likelyCause())
                .contains("replaying");
    }
}
