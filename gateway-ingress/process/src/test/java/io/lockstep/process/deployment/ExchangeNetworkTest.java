package io.lockstep.process.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Only reads settings; it connects to nothing. */
final class ExchangeNetworkTest {
    private static final String FILE = """
            deployment {
              name = test
              cell-identity = "00000000000000ab"
              members = ["127.0.0.1:21000"]
              gateways { 1 = "127.0.0.1:21110" }
              feeds { 1 = "127.0.0.1:21101" }
              mode = testnet
            }
            """;

    @TempDir
    private Path directory;

    private Config load(String section, String more) throws IOException {
        return ConfigFiles.load(section, Files.writeString(directory.resolve("lockstep.conf"), FILE + more), List.of());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                  | binance.spot- | https://testnet.binance.vision | wss://stream.testnet.binance.vision
            ''                                  | binance.usdm- | https://demo-fapi.binance.com | wss://demo-fstream.binance.com
            ''                                  | okx.          | https://openapi.okx.com | wss://wspap.okx.com
            ''                                  | bybit.        | https://api-testnet.bybit.com | wss://stream-testnet.bybit.com
            network.sites = [binance-spot-demo] | binance.spot- | https://demo-api.binance.com | wss://demo-stream.binance.com
            network.testnet-market-data = false | bybit.        | https://api.bybit.com | wss://stream.bybit.com
            network.sites = [okx-eea], deployment.mode = live                | okx. | https://eea.okx.com | wss://wseea.okx.com
            gateway.accounts = [{ venue = OKX_SWAP, hosts = okx-us, api-key = ${UNDEFINED} }] | okx. | https://us.okx.com | wss://wsuspap.okx.com
            gateway.hosts.bybit.testnet { rest = "http://a", orders = "ws://b" } | bybit. | http://a | ws://b
            gateway.hosts.bybit.live.rest = "http://relay", deployment.mode = live | bybit. | https://api.bybit.com | wss://stream.bybit.com
            gateway.venue-environment = TESTNET, deployment.mode = ""        | okx. | https://openapi.okx.com | wss://wspap.okx.com
            network.servers.binance.testnet = "https://a:1"                  | binance.usdm- | https://a:1 | wss://a:1
            network.servers.okx.testnet = "http://a", feed.live.okx.rest = "http://b" | okx. | http://b | ws://a
            """)
    void shouldGiveTheFeedTheSystemThatReceivesTheOrders(String more, String market, String rest, String streams)
            throws IOException {
        final Config live = load("feed", more).getConfig("live");

        assertThat(live.getString(market + "rest")).isEqualTo(rest);
        assertThat(live.getString(market + "streams")).isEqualTo(streams);
    }

    @Test
    void shouldCoverEveryProcessAndKeepTestDataOutOfFiles() throws IOException {
        final String network =
                "network { proxy = \"socks5://proxy.test\", certificates = ca.pem, sites = [okx-eea, bybit-tr] }";
        final Config gateway = load("gateway", network);

        assertThat(gateway.getString("proxy")).isEqualTo("socks5://proxy.test");
        assertThat(gateway.getString("hosts.okx.testnet.orders")).isEqualTo("wss://wseeapap.okx.com");
        assertThat(gateway.getString("hosts.bybit-nl.live.orders")).isEqualTo("wss://stream.bybit.com");
        for (final String section : List.of("feed", "venue", "history", "record")) {
            final Config live = load(section, network).getConfig("live");
            assertThat(live.getString("proxy")).isEqualTo("socks5://proxy.test");
            assertThat(live.getString("certificates")).isEqualTo("ca.pem");
            assertThat(live.getString("okx.rest")).isEqualTo("https://eea.okx.com");
            assertThat(live.getBoolean("okx.demo")).isEqualTo(section.equals("feed"));
        }
    }

    @Test
    void shouldSendTheApiKeyOnlyFromALiveFeedToTheAccountsOwnHost() throws IOException {
        final String path = "live.binance.spot-delistings";
        final String testnet = """
                gateway.accounts = [{ venue = BINANCE_USDM, api-key = other }, { venue = BINANCE_SPOT, api-key-file = spot.key }]
                network.servers.binance-spot.live { rest = "http://account", market-rest = "http://data" }
                """;
        final String live = testnet + "deployment.mode = live";

        assertThat(load("feed", live).getObject(path).unwrapped())
                .isEqualTo(Map.of("rest", "http://account", "api-key", "file:spot.key"));
        assertThat(load("feed", testnet).getString(path + ".api-key")).isEmpty();
        assertThat(load("history", live).getString(path + ".api-key")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"network", "network.address", "network.proxy"})
    void shouldKeepAUsersOwnValueOfThatName(String path) throws IOException {
        assertThat(load("feed", path + " = a, feed.principal = ${" + path + "}").getString("principal"))
                .isEqualTo("a");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sites = [okx-eu]                      | okx-eea
            sites = [okx-eea, okx-us]             | only one site
            site = okx-eea                        | unknown settings
            servers.okx = "http://a"              | live or testnet
            servers.kraken.live = "http://a"      | kraken
            servers.okx.live = "a:1"              | https://HOST:PORT
            servers.okx.live.streams = "http://a" | wss://HOST:PORT
            """)
    void shouldExplainAnInvalidSetting(String setting, String message) {
        assertThatThrownBy(() -> load("gateway", "network." + setting)).hasMessageContaining(message);
    }

    @Test
    void shouldAcceptOnlyUsableAddresses() {
        final Config table = ConfigFiles.load("gateway", null, List.of()).getConfig("hosts");
        final List<String> parts = List.of("a", ".", ":", "1", "99999", "/", "[::1]", "@", " ", "%", "_");
        final Random random = new Random(94);
        for (int i = 0; i < 1_000; i++) {
            final String url = "http://"
                    + random.ints(random.nextInt(5), 0, parts.size())
                            .mapToObj(parts::get)
                            .collect(Collectors.joining());
            try {
                final ExchangeHosts hosts = new ExchangeHosts(
                        table, ConfigFactory.parseMap(Map.of("sites", List.of(), "servers.okx.live", url)));
                assertThat(hosts.account("okx", "live").values())
                        .allMatch(each -> URI.create(each).getHost() != null);
            } catch (IllegalArgumentException e) {
                assertThat(e).hasMessageContaining(url).hasMessageContaining("network.conf");
            }
        }
    }
}
