package io.lockstep.clusternode.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.lockstep.clusternode.storage.EntryMarker;
import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.Principals;
import io.lockstep.process.log.AppliedCopy;
import io.lockstep.process.log.DeployedBots;
import io.lockstep.process.log.MemberFiles;
import io.lockstep.process.log.UsersCopy;
import io.lockstep.services.JarBuilder;
import io.lockstep.strategies.KeptStrategies;
import io.lockstep.strategies.Quarantines;
import io.lockstep.strategies.StrategyFolder;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FileEndpointTest {
    private static final long CELL = 7;

    @TempDir
    private static Path shared;

    private static byte[] jar;

    @TempDir
    private Path directory;

    private HttpServer server;
    private StrategyFolder folder;
    private Principals principals;
    private String address;

    @BeforeAll
    static void compile() throws IOException {
        Files.writeString(Files.createDirectories(shared.resolve("src")).resolve("Idle.java"), """
            import io.lockstep.statemachine.engine.strategy.*;
            public final class Idle implements Strategy {
                public Idle(StrategyContext context) {}
            }
            """);
        JarBuilder.compile(shared.resolve("src"), shared.resolve("classes"), List.of());
        JarBuilder.pack(shared.resolve("classes"), shared.resolve("idle.jar"));
        jar = Files.readAllBytes(shared.resolve("idle.jar"));
    }

    @BeforeEach
    void start() throws IOException {
        principals = principals("principals");
        folder = new StrategyFolder(directory.resolve("jars").toString(), new KeptStrategies(directory), _ -> {});
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        new CodeStore(
                        folder,
                        directory,
                        false,
                        () -> new DeployedBots(
                                "",
                                true,
                                0,
                                List.of(new DeployedBots.Bot("swing", 1, MemberFiles.digest(new byte[] {1}), true))))
                .endpoints(() -> principals, () -> CELL)
                .forEach(server::createContext);
        server.start();
        address = "127.0.0.1:" + server.getAddress().getPort();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private Principals principals(String name) throws IOException {
        Principals.create(directory.resolve(name), List.of("operator", "feed", "member-0", "bot-swing", "bot-other"));
        return Principals.read(directory.resolve(name));
    }

    private String sendJar(long cell, Principals.Principal principal, byte[] content) throws IOException {
        return MemberFiles.text(MemberFiles.send(address, MemberFiles.STRATEGY_JARS, cell, principal, content));
    }

    private byte[] download(String principal, String digest) throws IOException {
        return MemberFiles.send(
                address,
                MemberFiles.BOT_DOWNLOADS,
                CELL,
                principals.require(principal),
                digest.getBytes(StandardCharsets.UTF_8));
    }

    private UsersCopy exchangeApplied(String principal, UsersCopy offer) throws IOException {
        return UsersCopy.decode(
                MemberFiles.send(address, MemberFiles.APPLIED, CELL, principals.require(principal), offer.encode()));
    }

    @Test
    void shouldKeepTheLatestDeploymentAndReturnItsFilesOnlyToMembers() throws IOException {
        final AppliedCopy applied = new AppliedCopy("host", "checksum", Map.of("lockstep.conf", "a secret"));
        exchangeApplied("operator", applied.withVersion(2));

        assertThat(AppliedCopy.in(exchangeApplied("operator", new AppliedCopy("older", "", Map.of()).withVersion(1))))
                .contains(new AppliedCopy("host", "checksum", Map.of()));
        assertThat(AppliedCopy.in(exchangeApplied("member-0", UsersCopy.NONE))).contains(applied);
        assertThatThrownBy(() -> exchangeApplied("feed", UsersCopy.NONE)).hasMessageContaining("needs OPERATOR");
    }

    @Test
    void shouldExchangeTheUsersOnlyWithAMembersSecret() throws IOException {
        final byte[] copy = new UsersCopy(1, "users").encode();
        for (final Principals.Principal principal : principals.all()) {
            if (principal.name().startsWith("member-")) {
                assertThat(MemberFiles.send(address, MemberFiles.EDGE_USERS, CELL, principal, copy))
                        .isEqualTo(copy);
            } else {
                assertThatThrownBy(() -> MemberFiles.send(address, MemberFiles.EDGE_USERS, CELL, principal, copy))
                        .hasMessageContaining("need the role MEMBER");
            }
        }
        assertThat(UsersCopy.read(directory).text()).isEqualTo("users");
    }

    @Test
    void shouldReturnABotPackageOnlyToAnOperator() throws IOException {
        final String digest = MemberFiles.digest(jar);
        assertThatThrownBy(() -> download("operator", digest)).hasMessageContaining("has no package");
        MemberFiles.send(address, MemberFiles.BOT_PACKAGES, CELL, principals.require("operator"), jar);
        assertThat(download("operator", digest)).isEqualTo(jar);
        assertThatThrownBy(() -> download("feed", digest)).hasMessageContaining("needs OPERATOR");
        assertThatThrownBy(() -> download("operator", "../principals")).hasMessageContaining("has no package");
    }

    @Test
    void shouldReturnToABotOnlyItsOwnPackage() throws IOException {
        final byte[] zip = {1};
        MemberFiles.send(address, MemberFiles.BOT_PACKAGES, CELL, principals.require("operator"), zip);
        assertThat(download("bot-swing", MemberFiles.digest(zip))).isEqualTo(zip);
        assertThatThrownBy(() -> download("bot-other", MemberFiles.digest(zip))).hasMessageContaining("its own bot");
        assertThatThrownBy(() ->
                        MemberFiles.send(address, MemberFiles.BOT_PACKAGES, CELL, principals.require("bot-swing"), zip))
                .hasMessageContaining("needs OPERATOR");
    }

    @Test
    void shouldStoreTheJarOfAnOperatorOnce() throws IOException {
        final String id = sendJar(CELL, principals.require("operator"), jar);
        assertThat(sendJar(CellIdentity.NONE, principals.require("operator"), jar))
                .isEqualTo(id)
                .startsWith("idle@");
        assertThat(folder.ids()).containsExactly(id);
    }

    @Test
    void shouldRefuseOtherRolesSecretsCellsAndFiles() throws IOException {
        assertThatThrownBy(() -> sendJar(CELL, principals.require("feed"), jar))
                .hasMessage("feed has the role FEED, but deploying needs OPERATOR");
        assertThatThrownBy(() -> sendJar(CELL, principals("other").require("operator"), jar))
                .hasMessageContaining("authentication failed");
        assertThatThrownBy(() -> sendJar(CELL + 1, principals.require("operator"), jar))
                .hasMessageContaining("but cell-identity is");
        assertThatThrownBy(() -> sendJar(CELL, principals.require("operator"), new byte[100]))
                .hasMessageContaining("cannot be read as a jar");
        assertThat(directory.resolve("jars")).isEmptyDirectory();
    }

    @Test
    void shouldBindAProofToOneUploadOfOneJar() throws IOException {
        final String challenge = challenge();
        assertThat(put(challenge, jar)).isEqualTo(200);
        assertThat(put(challenge, jar)).isEqualTo(401);
        assertThat(put(challenge(), Arrays.copyOf(jar, jar.length + 1))).isEqualTo(400);
    }

    @Test
    void shouldRefuseAJarThatTheSettingWouldNotFind() {
        final StrategyFolder single =
                new StrategyFolder(directory.resolve("my.jar").toString(), new KeptStrategies(directory), _ -> {});
        assertThatThrownBy(() -> single.add(jar)).hasMessageContaining("set it to a folder");
    }

    private HttpURLConnection connect() throws IOException {
        return (HttpURLConnection) URI.create("http://" + address + MemberFiles.STRATEGY_JARS)
                .toURL()
                .openConnection();
    }

    private String challenge() throws IOException {
        try (InputStream in = connect().getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        }
    }

    /** Sends a body with the proof for the test's jar. */
    private int put(String challenge, byte[] body) throws IOException {
        final HttpURLConnection connection = connect();
        connection.setRequestMethod("PUT");
        connection.setRequestProperty(MemberFiles.PRINCIPAL, "operator");
        connection.setRequestProperty(MemberFiles.CHALLENGE, challenge);
        connection.setRequestProperty(MemberFiles.DIGEST, MemberFiles.digest(jar));
        connection.setRequestProperty(
                MemberFiles.PROOF,
                MemberFiles.proof(
                        principals.require("operator"), MemberFiles.STRATEGY_JARS, challenge, MemberFiles.digest(jar)));
        connection.setDoOutput(true);
        connection.getOutputStream().write(body);
        return connection.getResponseCode();
    }

    @Test
    void shouldServeAllAttachmentsToMembersAndOnlyJarsToReaders() throws IOException {
        final Principals.Principal operator = principals.require("operator");
        final Principals.Principal member = principals.require("member-0");
        final String jarPath = KeptStrategies.path(
                MemberFiles.text(MemberFiles.send(address, MemberFiles.STRATEGY_JARS, CELL, operator, jar)));
        final String zipPath = "bot-packages/"
                + MemberFiles.text(MemberFiles.send(address, MemberFiles.BOT_PACKAGES, CELL, operator, jar)) + ".zip";
        Quarantines.store(directory, new Quarantines.Decision(64, 1, 2));
        Quarantines.store(directory, new Quarantines.Decision(96, 1, 2));
        final Path copy = Files.createDirectory(directory.resolve("copy"));
        final EntryMarker marker = new EntryMarker();
        marker.open(copy);
        marker.begin(96, 1);

        Attachments.fetch(address, member, copy);

        assertThat(Attachments.in(copy)).containsExactly(jarPath, zipPath, "quarantine/96-1-strategy-2");
        assertThat(copy.resolve(zipPath)).hasBinaryContent(jar);
        assertThat(MemberFiles.fetch(address, principals.require("feed"), jarPath))
                .startsWith('P', 'K');
        assertThatThrownBy(() -> MemberFiles.fetch(address, principals.require("feed"), zipPath))
                .hasMessageContaining("only strategy jars");
        assertThatThrownBy(() -> MemberFiles.fetch(address, member, "strategies/../principals"))
                .hasMessageContaining("it has no file");
    }

    @Test
    void shouldRejectAJarWithoutTheMembersProof() {
        server.removeContext(MemberFiles.ATTACHMENTS);
        server.createContext(MemberFiles.ATTACHMENTS, exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write("00".repeat(64).getBytes(StandardCharsets.UTF_8));
            }
        });

        assertThatThrownBy(() -> MemberFiles.fetch(address, principals.require("feed"), "strategies/a@1.jar"))
                .hasMessageContaining("not from a member");
    }
}
