package io.lockstep.gatewayegress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.gatewayegress.venue.protocol.VenueHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LiveConsentTest {
    private static final String KEYS = "accounts=[{id=0,venue=BINANCE_SPOT,api-key-file=a,key-file=b},"
            + "{id=1,venue=BINANCE_USDM,api-key=c,key-file=d}]";

    private static GatewayConfig config(String... settings) {
        final List<String> all = new ArrayList<>(List.of("id=1"));
        all.addAll(List.of(settings));
        return GatewayConfig.load(null, all);
    }

    @Test
    void paperAndTestnetNeedNoConsent() {
        assertThat(LiveConsent.refusal(config(), false, () -> null)).isNull();
        assertThat(LiveConsent.refusal(config("venue-environment=TESTNET", KEYS), false, () -> null))
                .isNull();
    }

    @Test
    void realMoneyNeedsTheCommandLineAndEitherTheSettingOrTheWords() {
        final GatewayConfig live = config("venue-environment=LIVE", KEYS);
        assertThat(LiveConsent.refusal(live, false, () -> LiveConsent.WORDS)).contains("--live");
        assertThat(LiveConsent.refusal(live, true, () -> null)).contains("i-understand-this-trades-real-money");
        assertThat(LiveConsent.refusal(live, true, () -> "yes")).contains("not confirmed");
        assertThat(LiveConsent.refusal(live, true, () -> " trade real money ")).isNull();
        final GatewayConfig said = config("venue-environment=LIVE", KEYS, "i-understand-this-trades-real-money=true");
        assertThat(LiveConsent.refusal(said, true, () -> null)).isNull();
        assertThat(LiveConsent.refusal(said, false, () -> null)).contains("--live");
    }

    @Test
    void onlyAPaperVenueTakesUnsignedOrders() {
        assertThatThrownBy(() -> config("venue-environment=TESTNET"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("key-file");
    }

    @Test
    void eachEnvironmentHasItsHosts() {
        assertThat(config("venue-url=https://127.0.0.1:1")
                        .hosts(config().accounts().getFirst())
                        .orders())
                .hasToString("wss://127.0.0.1:1");
        assertThat(config("venue-environment=LIVE", KEYS)
                        .hosts(config().accounts().getLast()))
                .isEqualTo(VenueHosts.of(
                        "https://fapi.binance.com", "wss://ws-fapi.binance.com", "wss://fstream.binance.com"));
        final GatewayConfig testnet = config("venue-environment=TESTNET", KEYS);
        assertThat(testnet.hosts(testnet.accounts().getFirst()))
                .isEqualTo(VenueHosts.of(
                        "https://testnet.binance.vision",
                        "wss://ws-api.testnet.binance.vision",
                        "wss://ws-api.testnet.binance.vision"));
    }

    /** Accounts are at the company that has their contract, and addresses move. */
    @Test
    void anAccountMayBeElsewhere() {
        final String account = "accounts=[{id=0,venue=OKX_SPOT,api-key=a,key-file=b,passphrase-file=c,hosts=okx-eea}]";
        final GatewayConfig live = config("venue-environment=LIVE", account);
        assertThat(live.hosts(live.accounts().getFirst()))
                .isEqualTo(VenueHosts.of("https://eea.okx.com", "wss://wseea.okx.com", "wss://wseea.okx.com"));
        final GatewayConfig moved = config("venue-environment=LIVE", account, "hosts.okx-eea.live.rest=https://a.b");
        assertThat(moved.hosts(moved.accounts().getFirst()).rest()).hasToString("https://a.b");
        assertThatThrownBy(() -> config("venue-environment=LIVE", account.replace("okx-eea", "okx-mars")))
                .hasMessageContaining(
                        "must be one of [binance-spot, binance-spot-demo, binance-usdm, bybit, bybit-ae, bybit-ge, bybit-id, bybit-jp, bybit-kz,"
                                + " bybit-nl, bybit-tr, okx, okx-eea, okx-us], but is \"okx-mars\"");
    }

    @Test
    void anApiKeyIsNotShown() {
        assertThat(config("venue-environment=LIVE", KEYS).accounts().get(1).toString())
                .isEqualTo("Account[1, BINANCE_USDM]");
    }

    @Test
    void okxHasHostsOfItsOwnAndAsksForAPassphrase() {
        final String account = "accounts=[{id=0,venue=OKX_SWAP,api-key=a,key-file=b,passphrase-file=c}]";
        final GatewayConfig demo = config("venue-environment=TESTNET", account);
        assertThat(demo.hosts(demo.accounts().getFirst()).orders().resolve("/ws/v5/private"))
                .hasToString("wss://wspap.okx.com/ws/v5/private");
        final GatewayConfig live = config("venue-environment=LIVE", account);
        assertThat(live.hosts(live.accounts().getFirst()).orders()).hasToString("wss://ws.okx.com");
        assertThatThrownBy(() ->
                        config("venue-environment=TESTNET", "accounts=[{id=0,venue=OKX_SWAP,api-key=a,key-file=b}]"))
                .hasMessageContaining("passphrase-file");
    }

    @Test
    void thePackagedServiceGoesLiveWithTheSettingsThatItsFileDocuments(@TempDir Path directory) throws IOException {
        final String packaged = Files.readString(Path.of("../ops/package/etc/gateway.conf"));
        final Path enabled =
                Files.writeString(directory.resolve("gateway.conf"), packaged.replace("# gateway.", "gateway."));

        final GatewayConfig config = GatewayConfig.load(enabled, List.of(KEYS));

        assertThat(config.environment()).isEqualTo(GatewayConfig.Environment.LIVE);
        assertThat(LiveConsent.refusal(config, false, () -> null)).isNull();
    }

    @Test
    void theSettingForTheFlagDoesNotReplaceTheConfirmation() {
        assertThat(LiveConsent.refusal(
                        config("venue-environment=LIVE", KEYS, "live-without-flag=true"), false, () -> null))
                .contains("i-understand-this-trades-real-money");
        assertThat(config("live-without-flag=true").environment()).isEqualTo(GatewayConfig.Environment.PAPER);
    }
}
