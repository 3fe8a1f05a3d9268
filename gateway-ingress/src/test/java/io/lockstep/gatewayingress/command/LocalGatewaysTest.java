package io.lockstep.gatewayingress.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.lockstep.process.CellOrigin;
import io.lockstep.process.GatewayAnnouncement;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which gateways {@code command kill} stops without the cluster, and which it names as not reached. */
final class LocalGatewaysTest {
    private static final Map<String, String> HOSTS =
            Map.of("a.test", "192.0.2.1", "b.test", "192.0.2.2", "alias.test", "192.0.2.2", "six.test", "2001:db8::1");

    @TempDir
    Path home;

    private static InetAddress[] resolve(String host) throws UnknownHostException {
        try {
            return new InetAddress[] {InetAddress.ofLiteral(HOSTS.getOrDefault(host, host))};
        } catch (IllegalArgumentException _) {
            throw new UnknownHostException(host);
        }
    }

    private Path announce(int id, String... members) throws IOException {
        final Path runtime = Files.createDirectory(home.resolve("lockstep-77-gateway-" + id));
        new GatewayAnnouncement(
                        List.of(members),
                        home.resolve("kill-" + id),
                        "gateway-" + id,
                        new CellOrigin("0000000000000001", "/a/lockstep.conf"))
                .write(runtime);
        return runtime;
    }

    private LocalGateways kill(String... members) {
        final LocalGateways gateways =
                new LocalGateways(new MemberAddresses(List.of(members), LocalGatewaysTest::resolve));
        gateways.stop(List.of(home), "everything");
        return gateways;
    }

    @Test
    void shouldStopAGatewayHoweverTheMembersAreSpelled() throws IOException {
        announce(1, "a.test:20000", "b.test:20000", "six.test:20000", "unresolved.test:20000");
        for (String member :
                List.of("192.0.2.1:20000", "ALIAS.test:20000", "[2001:DB8:0:0::1]:20000", "Unresolved.test:20000")) {
            final LocalGateways gateways = kill("elsewhere.test:20000", member);

            assertThat(home.resolve("kill-1/everything")).as(member).exists();
            assertThat(gateways.stopped()).singleElement(STRING).startsWith("gateway 1 (pid 77)");
            assertThat(gateways.unreached(List.of("gateway-1"))).isEmpty();
            gateways.release();
            assertThat(home.resolve("kill-1")).isEmptyDirectory();
        }
    }

    @Test
    void shouldNameButNotStopAGatewayOfOtherMembers() throws IOException {
        announce(1, "a.test:20000", "b.test:20000");

        final LocalGateways gateways = kill("192.0.2.1:21000");

        assertThat(home.resolve("kill-1")).isEmptyDirectory();
        assertThat(gateways.unreached(List.of()))
                .singleElement(STRING)
                .contains("gateway 1", "--set 'members=[\"a.test:20000\",\"b.test:20000\"]'");
    }

    @Test
    void shouldNameEveryGatewayThatItCannotReach() throws IOException {
        announce(1, "a.test:20000");
        Files.createFile(announce(2, "a.test:20000").resolve("lock"));
        Files.writeString(announce(3, "a.test:20000").resolve("kill-switch"), "a.test:20000\n");
        announce(4, "a.test:20000");
        Files.delete(home.resolve("kill-4"));

        final LocalGateways gateways = kill("a.test:20000");

        assertThat(gateways.stopped()).singleElement(STRING).startsWith("gateway 1");
        assertThat(gateways.unreached(List.of("gateway-1", "gateway-2", "gateway-9")))
                .satisfiesExactlyInAnyOrder(
                        line -> assertThat(line).contains("gateway 2", "has died"),
                        line -> assertThat(line).contains("gateway 3", "incomplete"),
                        line -> assertThat(line).contains("gateway 4", "NoSuchFile"),
                        line -> assertThat(line).contains("gateway-9", "not found on this machine"));
        assertThat(home.resolve("kill-2/everything")).exists();
    }

    @Test
    void shouldStopAGatewayOfAnEarlierRelease() throws IOException {
        Files.write(
                announce(1, "a.test:20000").resolve("kill-switch"),
                List.of("a.test:20000", home.resolve("kill-1").toString()));

        assertThat(kill("192.0.2.1:20000").stopped()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"0000000000000002, /b, 0", "0000000000000002, /a, 1", "0000000000000001, /b, 1", "'', /b, 1"})
    void shouldSpareOnlyAGatewayWithAnotherIdentityAndFile(String identity, String folder, int stopped)
            throws IOException {
        announce(1, "a.test:20000");
        final LocalGateways gateways =
                new LocalGateways(new MemberAddresses(List.of("a.test:20000"), LocalGatewaysTest::resolve));
        gateways.restrictTo(new CellOrigin(identity, folder + "/lockstep.conf"));
        gateways.stop(List.of(home), "everything");
        assertThat(home.resolve("kill-1").toFile().list()).hasSize(stopped);
    }
}
