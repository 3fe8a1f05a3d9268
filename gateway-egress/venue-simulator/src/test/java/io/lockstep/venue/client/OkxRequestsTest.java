package io.lockstep.venue.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the paper venue answers in OKX's words: codes and fields are the document's. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
final class OkxRequestsTest {
    private static final String GOOD = "'instId':'BTC-USDT','tdMode':'cash','side':'buy','ordType':'limit','px':'100'";

    @SuppressWarnings("NullAway.Init")
    private RunningVenue venue;

    @SuppressWarnings("NullAway.Init")
    private OkxAccount account;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        venue = new RunningVenue(directory);
        account = new OkxAccount(venue);
    }

    @AfterAll
    void stop() throws Exception {
        venue.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            trade/order              | {'tdMode':'cash'}                                                        | 50014
            trade/order              | {'instId':'BTC-ABC','tdMode':'cash','side':'buy','ordType':'limit'}      | 51001
            trade/order              | {'instId':'BTC-USDT','tdMode':'isolated','side':'buy','ordType':'limit'} | 51010
            trade/order              | {'instId':'BTC-USDT','tdMode':'none','side':'buy','ordType':'limit'}     | 51000
            trade/order              | {'instId':'BTC-USDT','tdMode':'cash','side':'hold','ordType':'limit'}    | 51000
            trade/order              | {'instId':'BTC-USDT','tdMode':'cash','side':'buy','ordType':'iceberg'}   | 51000
            trade/order              | {GOOD,'sz':'0.0000001'}                                                  | 51121
            trade/order              | {GOOD,'sz':'0.00001'}                                                    | 51020
            trade/order              | {GOOD,'sz':'1','clOrdId':'a-b'}                                          | 51000
            trade/order              | {GOOD,'sz':'1','attachAlgoOrds':[{'tpTriggerPx':'1'}]}                   | 51000
            trade/order              | {GOOD,'sz':'1','expTime':'1600000000000'}                                | 50036
            trade/order              | {'instId':'BTC-USDT-SWAP','tdMode':'cross','side':'buy','ordType':'market','sz':'1','reduceOnly':true} | 51169
            trade/order              | {'instId':'BTC-USDT-SWAP','tdMode':'cross','side':'buy','ordType':'market','sz':'1','posSide':'long'}  | 51000
            trade/cancel-order       | {'instId':'BTC-USDT','ordId':'99999999'}                                 | 51400
            trade/cancel-order       | {'instId':'BTC-USDT'}                                                    | 51003
            trade/amend-order        | {'instId':'BTC-USDT','ordId':'99999999','newSz':'2'}                     | 51503
            trade/amend-order        | {'instId':'BTC-USDT','ordId':'99999999'}                                 | 51500
            trade/cancel-all-after   | {'timeOut':'5'}                                                          | 51000
            account/set-leverage     | {'instId':'BTC-USDT-SWAP','lever':'500','mgnMode':'cross'}               | 59102
            account/set-account-level| {'acctLv':'9'}                                                           | 51000
            trade/order              | {                                                                        | 50002
            trade/nothing            | {}                                                                       | 50005
            """)
    void shouldRefuseInItsWords(String path, String body, String code) {
        assertThat(account.post(path, body.replace("GOOD", GOOD))).contains("ode\":\"" + code + "\"");
    }

    @Test
    void shouldOnlyBelieveGoodSignatures() {
        assertThat(venue.get("/api/v5/account/balance").body()).contains("\"50103\"");
        final HttpRequest.Builder forged = HttpRequest.newBuilder(URI.create(venue.http() + "/api/v5/account/balance"))
                .header("OK-ACCESS-KEY", RunningVenue.HMAC_KEY)
                .header("OK-ACCESS-TIMESTAMP", Instant.now().toString())
                .header("OK-ACCESS-SIGN", OkxAccount.sign("something else"));
        assertThat(venue.ask(forged).statusCode()).isEqualTo(401);
        assertThat(account.get("account/balance")).contains("\"code\":\"0\"", "\"cashBal\":\"1000000\"");
        assertThat(account.get("account/config")).contains("\"acctLv\":\"2\"", "\"posMode\":\"net_mode\"");
        assertThat(account.get("trade/order?instId=BTC-USDT&clOrdId=nobody")).contains("\"51603\"");
    }

    /** Two at a time: one becomes smaller, one goes, and what cannot be is told beside it. */
    @Test
    void shouldDoSeveralThingsAtOnce() {
        final String far =
                "{'instId':'ETH-USDT','tdMode':'cash','side':'buy','ordType':'post_only','px':'PX','sz':'1','tag':'mine',"
                        .replace("PX", price("ETH-USDT"));
        assertThat(account.post("trade/batch-orders", "[" + far + "'clOrdId':'one'}," + far + "'clOrdId':'two'}]"))
                .startsWith("{\"code\":\"0\"")
                .contains("\"clOrdId\":\"one\"", "\"clOrdId\":\"two\"");
        assertThat(account.post("trade/order", far + "'clOrdId':'one'}"))
                .as("a name is used once")
                .contains("51016");
        assertThat(account.post("trade/amend-order", "{'instId':'ETH-USDT','clOrdId':'one','newSz':'0.5','reqId':'r'}"))
                .contains("\"sCode\":\"0\"", "\"reqId\":\"r\"");
        assertThat(account.get("trade/order?instId=ETH-USDT&clOrdId=one"))
                .contains("\"sz\":\"0.5\"", "\"state\":\"live\"", "\"tag\":\"mine\"");
        assertThat(account.post(
                        "trade/cancel-batch-orders",
                        "[{'instId':'ETH-USDT','clOrdId':'one'},{'instId':'ETH-USDT','clOrdId':'none'}]"))
                .startsWith("{\"code\":\"2\"");
        assertThat(account.get("trade/orders-pending?instType=SPOT"))
                .contains("two")
                .doesNotContain("\"one\"");
        assertThat(account.get("trade/orders-history?instType=SPOT")).contains("\"one\"", "\"cancelSource\":\"1\"");
    }

    /** A price that rests, but not too far away. */
    private String price(String instId) {
        final String ticker =
                venue.get("/api/v5/market/ticker?instId=" + instId).body();
        final String bid = ticker.replaceFirst(".*\"bidPx\":\"([0-9]+).*", "$1");
        return Long.toString(Long.parseLong(bid) * 99 / 100);
    }

    @Test
    void shouldTellAnAccountWhatHappens() throws Exception {
        final Heard heard = Heard.open(HttpClient.newHttpClient(), venue, "/ws/v5/private");
        say(heard, "{'id':'1','op':'order','args':[]}");
        venue.await("a refusal", () -> heard.has("60011"));
        final String time = Long.toString(Instant.now().getEpochSecond());
        say(
                heard,
                "{'op':'login','args':[{'apiKey':'k','passphrase':'any','timestamp':'" + time + "','sign':'"
                        + OkxAccount.sign(time + "GET/users/self/verify") + "'}]}");
        venue.await("the log-on", () -> heard.has("\"login\""));
        say(
                heard,
                "{'op':'subscribe','args':[{'channel':'orders','instType':'ANY'},{'channel':'account'},"
                        + "{'channel':'positions','instType':'SWAP'},{'channel':'balance_and_position'},{'channel':'fills'}]}");
        say(
                heard,
                "{'id':'7','op':'order','args':[{'instId':'BTC-USDT-SWAP','tdMode':'cross','side':'sell',"
                        + "'ordType':'market','sz':'2'}]}");
        for (final String expected : new String[] {
            "\"id\":\"7\",\"op\":\"order\",\"code\":\"0\"",
            "\"state\":\"filled\"",
            "\"channel\":\"account\"",
            "\"pos\":\"-2\"",
            "\"eventType\":\"filled\"",
            "\"channel\":\"fills\""
        }) {
            venue.await(expected, () -> heard.has(expected));
        }
        assertThat(heard.texts().stream().filter(text -> text.contains("\"id\":\"7\"") || text.contains("\"live\"")))
                .as("the answer comes first")
                .first()
                .asString()
                .contains("\"id\":\"7\"");
        assertThat(account.get("account/positions")).contains("\"pos\":\"-2\"", "\"posSide\":\"net\"");
        assertThat(account.get("trade/fills?instType=SWAP")).contains("\"execType\":\"T\"", "\"feeCcy\":\"USDT\"");
        assertThat(account.get("account/bills?type=2")).contains("\"balChg\":\"-");
        heard.socket().abort();
    }

    private static void say(Heard heard, String text) throws Exception {
        heard.say(text.replace('\'', '"'));
    }
}
