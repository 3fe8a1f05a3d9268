package io.lockstep.chaostests.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.Principals;
import io.lockstep.process.log.DifferentCellException;
import io.lockstep.process.log.StatusPages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operator mistakes: volumes that are not mounted, and members with different settings. */
@Tag("slow")
final class IdentityTest {
    @TempDir
    private Path directory;

    @Test
    void shouldNotLetEmptyMembersReplaceTheCell() throws IOException, InterruptedException {
        try (MemberCluster cluster = new MemberCluster(directory, 1)) {
            final String identity = awaitStoredIdentity(cluster);
            final MemberUnderTest survivor = cluster.member(0);
            final List<MemberUnderTest> empty = cluster.followersOf(survivor);
            cluster.members().forEach(MemberUnderTest::stop);
            for (MemberUnderTest member : empty) {
                Files.move(member.directory(), directory.resolve("unmounted-" + member.id()));
                assertThatThrownBy(() -> member.startWith("cell-identity=\"" + identity + "\""))
                        .hasMessageContainingAll(identity, "lockstep replace --id " + member.id());
            }
            survivor.start();
            for (MemberUnderTest member : empty) {
                assertThatThrownBy(member::start)
                        .hasMessageContainingAll("member 0 (", ") has the cell's log", "lockstep replace");
            }

            // With the survivor down and no setting, they cannot be told apart from a new installation.
            survivor.stop();
            for (MemberUnderTest member : empty) {
                member.start();
            }
            assertThat(cluster.client().takeFailure(MemberCluster.LIMIT_NS))
                    .isInstanceOf(DifferentCellException.class)
                    .hasMessageContaining(identity);

            cluster.await("the new cell's identity", () -> empty.stream().allMatch(IdentityTest::hasStoredIdentity));
            assertThatThrownBy(survivor::start).hasMessageContainingAll("another cell", identity);
        }
    }

    @Test
    void shouldKeepItsIdentityInSnapshotsAndNameDifferencesBetweenMembers() throws IOException {
        try (MemberCluster cluster = new MemberCluster(directory, 1)) {
            final String identity = awaitStoredIdentity(cluster);
            DiskScenarios.snapshot(cluster);
            final MemberUnderTest leader = cluster.awaitLeader();
            final MemberUnderTest follower = cluster.followersOf(leader).getFirst();
            final Path other = directory.resolve("other-principals");
            Principals.create(other, List.of("member-0", "member-1", "member-2", "operator"));
            assertThatThrownBy(() -> follower.startWith("principals=" + other))
                    .hasMessageContaining("no secret in common");

            follower.startWith("durability=forced");
            cluster.await(
                    "a warning",
                    () -> page(cluster, leader, "/health")
                            .matches("(?s).*member " + follower.id()
                                    + " \\(\\S+\\) has durability = forced, but this member has replicated.*"));
            cluster.await("the follower to join", () -> !follower.isInElection());
            assertThat(StatusPages.status(cluster.address(), follower.id()).cellIdentity())
                    .isEqualTo(identity);
        }
    }

    private static String awaitStoredIdentity(MemberCluster cluster) throws IOException {
        cluster.awaitAcquaintance();
        cluster.await(
                "an identity in every directory",
                () -> cluster.members().stream().allMatch(IdentityTest::hasStoredIdentity));
        final String identity =
                CellIdentity.format(cluster.awaitLeader().state().cellIdentity());
        for (MemberUnderTest member : cluster.members()) {
            assertThat(member.directory().resolve("cell-identity")).hasContent(identity);
        }
        return identity;
    }

    private static boolean hasStoredIdentity(MemberUnderTest member) {
        return Files.exists(member.directory().resolve("cell-identity"));
    }

    private static String page(MemberCluster cluster, MemberUnderTest member, String path) {
        try {
            return String.valueOf(StatusPages.ask(cluster.address(), member.id(), path));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
