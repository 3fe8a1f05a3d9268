package io.lockstep.chaostests.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.archive.client.AeronArchive;
import io.aeron.security.NullCredentialsSupplier;
import io.lockstep.codecs.Principals;
import io.lockstep.codecs.SecretRotation;
import io.lockstep.process.log.Login;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may use a member's archive, and what happens to sessions when a secret is rotated. */
@Tag("slow")
final class AccessTest {
    private static final long LOG = 0;

    /** Members reload their principals and look for revoked sessions once a second each. */
    private static final long RELOAD_NS = TimeUnit.SECONDS.toNanos(3);

    @TempDir
    private Path directory;

    @Test
    void shouldRequireAuthenticationAndAllowOnlyReading() throws IOException {
        try (MemberCluster cluster = new MemberCluster(directory, 1);
                ReaderProcess reader = new ReaderProcess(cluster)) {
            final int id = cluster.awaitLeader().id();
            final Principals.Principal known = reader.principal("reader");
            final Login wrongSecret = new Login(new Principals.Principal(known.name(), known.role(), new byte[32]));
            assertThatThrownBy(() -> reader.connect(id, new NullCredentialsSupplier()))
                    .hasMessageContaining("authentication rejected");
            assertThatThrownBy(() -> reader.connect(id, wrongSecret)).hasMessageContaining("authentication rejected");
            for (String name : List.of("reader", "operator", "member-1")) {
                try (AeronArchive archive = reader.connect(id, new Login(reader.principal(name)))) {
                    assertThat(archive.getRecordingPosition(LOG)).isPositive();
                    assertThatThrownBy(() -> archive.truncateRecording(LOG, 0)).hasMessageContaining("unauthorised");
                    assertThatThrownBy(() -> archive.purgeRecording(LOG)).hasMessageContaining("unauthorised");
                    assertThatThrownBy(() -> archive.tryStopRecordingByIdentity(LOG))
                            .hasMessageContaining("unauthorised");
                }
            }

            final MemberUnderTest follower =
                    cluster.followersOf(cluster.member(id)).getFirst();
            follower.startWith("anonymous-readers=true");
            cluster.await("the follower to join", () -> !follower.isInElection());
            try (AeronArchive archive = reader.connect(follower.id(), new NullCredentialsSupplier())) {
                assertThat(archive.getRecordingPosition(LOG)).isPositive();
                assertThatThrownBy(() -> archive.purgeRecording(LOG)).hasMessageContaining("unauthorised");
            }
        }
    }

    @Test
    void shouldCloseOnlyTheSessionsOfARevokedSecret() throws IOException {
        try (MemberCluster cluster = new MemberCluster(directory, 1)) {
            final Path principals = directory.resolve("principals");
            SecretRotation.addSecret(principals, "operator");
            SecretRotation.addSecret(principals, "feed");
            SecretRotation.revokeOldSecrets(principals, "feed");
            cluster.pass(RELOAD_NS);
            cluster.client().load(true);
            cluster.awaitOrders(MemberCluster.SOME_ORDERS);
            assertThat(cluster.client().isConnected()).isTrue();

            SecretRotation.revokeOldSecrets(principals, "operator");
            cluster.await("the old session to close", () -> !cluster.client().isConnected());
            assertThat(cluster.pass(RELOAD_NS, cluster.client()::isConnected))
                    .as("reconnects with the old secret")
                    .isFalse();
            try (CommandClient renewed =
                    new CommandClient(cluster.address(), Principals.read(principals), cluster.network())) {
                cluster.await("a session with the new secret", renewed::isConnected);
            }
        }
    }
}
