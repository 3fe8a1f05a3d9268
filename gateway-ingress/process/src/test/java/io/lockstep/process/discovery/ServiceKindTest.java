package io.lockstep.process.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.process.deployment.Deployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ServiceKindTest {
    private static final String FILE = """
            deployment {
              cell-identity = "00000000000000ab"
              members = ["127.0.0.2:21000", "127.0.0.3:21000", "127.0.0.4:21000"]
              gateways { 3 = "127.0.0.2:21110" }
              feeds { 2 = "127.0.0.3:21101" }
              edge = "127.0.0.4:21130"
              connectors = ["127.0.0.2:21140", "127.0.0.2:21141"]
            }
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            MEMBER  | id=1                                | member-1  | http://127.0.0.3:21006
            MEMBER  | id=2 http-host=0.0.0.0              | member-2  | http://127.0.0.4:21006
            FEED    | speed=1                             | feed-2    | http://127.0.0.3:21101
            GATEWAY | http-host=0.0.0.0 egress-host=::1   | gateway-3 | http://[::1]:21110
            EDGE    | egress-host=127.0.0.4               | edge      | http://127.0.0.1:21130
            EDGE    | certificate=edge.pem                | edge      | https://127.0.0.4:21130
            EDGE    | public-url=https://lockstep.example | edge      | https://lockstep.example
            CONNECT | http-port=21141                     | connect-2 | http://127.0.0.2:21141
            CONNECT | http-port=21149                     | connect   | http://127.0.0.1:21149
            CALC    | http-port=21150                     | calc      | http://127.0.0.1:21150
            RUNNER  | name=alpha                          | runner-alpha | http://127.0.0.1:20160
            """)
    void shouldDescribeAProcessAsItListens(
            ServiceKind kind, String overrides, String name, String url, @TempDir Path directory) throws IOException {
        final Deployment deployment = Deployment.load(Files.writeString(directory.resolve("lockstep.conf"), FILE));

        final RegisteredProcess process = kind.describe(deployment, List.of(overrides.split(" ")));

        assertThat(process.name()).isEqualTo(name);
        assertThat(process.url()).isEqualTo(url);
        assertThat(process.cellIdentity()).isEqualTo("00000000000000ab");
        assertThat(process.members()).containsExactly("127.0.0.2:21000", "127.0.0.3:21000", "127.0.0.4:21000");
    }
}
