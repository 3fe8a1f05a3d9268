package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Corrections, tolerances and third-asset fees through the API. */
@SuppressWarnings("NullAway.Init")
final class LedgerApiTest {
    private static final long ONE = 100_000_000;

    private PlayCell cell;
    private Edge edge;
    private Browser user;
    private Browser second;

    @BeforeEach
    void open() throws IOException, InterruptedException {
        cell = new PlayCell(1_700_000_000_000_000_000L, 7);
        cell.tick(cell.nowNs() + 50_000_000);
        cell.atVenue(venue -> venue.balance("BNB", 1_000 * ONE));
        cell.atVenue(venue -> venue.balance("BNB", 900 * ONE));
        edge = PlayMain.edge(cell, 0);
        user = new Browser(edge.linkFor("operator"));
        second = new Browser(edge.linkFor("operator-2"));
    }

    @AfterEach
    void close() {
        user.close();
        second.close();
        edge.close();
    }

    /** @param fields of a JSON object, with single quotes */
    private static Map<String, String> send(Browser who, String method, String path, String fields)
            throws IOException, InterruptedException {
        return Browser.fields(
                who.send(method, path, "{" + fields.replace('\'', '"') + "}").body());
    }

    private static Map<String, String> approve(Browser who, Map<String, String> pending)
            throws IOException, InterruptedException {
        return send(who, "PUT", "/v1/changes/" + pending.get("change"), "'decision': 'approve'");
    }

    private String get(String path) throws IOException, InterruptedException {
        return user.get(path).body().replace('"', '\'');
    }

    @Test
    void shouldBookACorrectionAfterASecondPersonApproves() throws IOException, InterruptedException {
        assertThat(get("/v1/balances")).contains("'BNB','balance':'1000','isConfirmed':true,'difference':'-100'");

        final Map<String, String> pending = send(
                user, "POST", "/v1/corrections", "'account': 0, 'asset': 'BNB', 'amount': '-100', 'reason': '提现 7'");

        assertThat(get("/v1/changes")).contains("the wallet is corrected by -100 BNB. Reason: 提现 7");
        assertThat(approve(user, pending)).containsEntry("reason", "SAME_PERSON");
        assertThat(approve(second, pending)).containsEntry("outcome", "done");
        assertThat(get("/v1/balances")).contains("'BNB','balance':'900','isConfirmed':true,'difference':'0'");
    }

    @Test
    void shouldCorrectThePositionOfAHaltedShard() throws IOException, InterruptedException {
        final String position = "'amount': -0.02, 'price': 60000, 'reason': 'sold on the website'";
        assertThat(send(user, "POST", "/v1/corrections", "'shard': 'BTCUSDT.usdm#1', " + position))
                .containsEntry("reason", "WRONG_STATE");

        approve(second, send(user, "POST", "/v1/corrections", "'shard': 'BTCUSDT.spot#0', " + position));

        assertThat(get("/v1/positions")).containsPattern("'shard':'BTCUSDT.spot#0'[^}]*'quantity':'-0.02");
    }

    @Test
    void shouldRaiseAToleranceOnlyWithAReasonAndApproval() throws IOException, InterruptedException {
        final String wallet = "'account': '0', 'asset': 'BNB', ";
        assertThat(send(user, "PUT", "/v1/tolerances", wallet + "'amount': 5")).containsEntry("field", "reason");

        approve(second, send(user, "PUT", "/v1/tolerances", wallet + "'amount': 5, 'reason': 'staking'"));

        assertThat(get("/v1/balances")).containsOnlyOnce("'tolerance':'5'");
        assertThat(send(user, "PUT", "/v1/tolerances", wallet + "'amount': 0")).containsEntry("outcome", "done");
    }

    @Test
    void shouldRejectAnIncompleteCorrection() throws IOException, InterruptedException {
        final Map<String, String> statuses = Map.of(
                "'account': 0, 'asset': 'BNB', 'amount': 1", "400",
                "'account': 0, 'asset': 'BNB', 'amount': 1, 'reason': ' '", "400",
                "'account': 0, 'asset': 'BNB', 'amount': 0, 'reason': 'x'", "400",
                "'account': 0, 'asset': 'BNB', 'amount': 1, 'price': 1, 'reason': 'x'", "400",
                "'account': 0, 'asset': 'NBB', 'amount': 1, 'reason': 'x'", "404",
                "'shard': 0, 'amount': 1, 'reason': 'x'", "400",
                "'shard': 0, 'amount': 1, 'price': 0, 'reason': 'x'", "400");
        for (final Map.Entry<String, String> each : statuses.entrySet()) {
            assertThat(send(user, "POST", "/v1/corrections", each.getKey()))
                    .as(each.getKey())
                    .containsEntry("status", each.getValue());
        }
    }

    @Test
    void shouldShowFeesThatNothingPricesBesideThePnl() throws IOException, InterruptedException {
        cell.atVenue(venue -> venue.foreignFill(150_000, "BNB"));

        assertThat(get("/v1/positions")).contains("'unpricedFees':{'BNB':'0.0015'}");
        assertThat(get("/v1/profit")).contains("'asset':'BNB','profit':'-0.0015'");
    }

    /** The cell has a price of ETH, which is about 3,000 USDT. */
    @Test
    void shouldSubtractFeesThatAnInstrumentPrices() throws IOException, InterruptedException {
        cell.atVenue(venue -> venue.foreignFill(ONE, "ETH"));

        assertThat(get("/v1/positions"))
                .containsPattern("'fees':'(29|30)\\d\\d[.']")
                .doesNotContain("'unpricedFees':{'");
        assertThat(get("/v1/profit"))
                .containsPattern("'asset':'USDT','profit':'-(29|30)\\d\\d[.']")
                .doesNotContain("'asset':'ETH'");
    }
}
