package io.lockstep.cell.deploy.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.codecs.DisplayNames;
import io.lockstep.gatewayegress.GatewayStatus;
import io.lockstep.gatewayingress.command.UnservedInstruments;
import io.lockstep.process.redundancy.Redundancy;
import io.lockstep.process.status.StatusJson;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import io.lockstep.statemachine.engine.protection.BackstopState;
import io.lockstep.statemachine.engine.protection.StopState;
import io.lockstep.statemachine.headline.Headline;
import io.lockstep.statemachine.headline.HedgeLines;
import io.lockstep.statemachine.headline.TradingStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TradingStateTest {
    private static final String METRICS = """
            lockstep_account_leased{account="0",} 1.0
            lockstep_market_data_state{instrument="BTCUSDT.spot",state="SYNCED",} 1.0
            lockstep_market_data_state{instrument="BTCUSDT.spot",state="STALE",} 0.0
            """;

    private static final CellStatus.Row ACTIVE = gateway(1, account(0, true, 5, true, false, List.of()));
    private static final CellStatus.Row STANDBY = gateway(2, account(0, true, 0, false, false, List.of()));

    private static GatewayStatus.Account account(
            int id, boolean isUp, long epoch, boolean isTrading, boolean isGateClosed, List<String> killFiles) {
        final GatewayStatus.Session venue = new GatewayStatus.Session(isUp, "", 0, 0, 0, 0, 0, 0, 0, 0, 0, Map.of());
        return new GatewayStatus.Account(id, true, epoch, isTrading, 0, isGateClosed, killFiles, venue, "", List.of());
    }

    private static CellStatus.Row gateway(int id, GatewayStatus.Account account) {
        final GatewayStatus status =
                new GatewayStatus(true, 0, 0, 0, new GatewayStatus.WireJournal(0, 0), List.of(account));
        return new CellStatus.Row(
                "gateway-" + id,
                "gateway",
                "host-" + id + ":1",
                Health.State.READY,
                "",
                List.of(),
                new ObjectMapper().valueToTree(status));
    }

    @Test
    void shouldTellDegradedFromDown() {
        assertThat(headline("member-0", List.of())).contains("DEGRADED");
        assertThat(headline("member-0", List.of("no market data"))).contains("NOT READY");
        assertThat(headline(null, List.of())).contains("NOT READY");
    }

    private static String headline(@Nullable String leader, List<String> obstacles) {
        final List<String> lines = new ArrayList<>();
        new CellStatus(
                        "a",
                        "",
                        false,
                        false,
                        obstacles,
                        leader,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        VenueEnvironment.PAPER,
                        Headline.unknown(VenueEnvironment.PAPER, ""),
                        new Redundancy(Redundancy.State.SINGLE_MACHINE, "", List.of()),
                        DisplayNames.NONE)
                .print(lines::add);
        return lines.get(1);
    }

    private static TradingState ofMetrics(String metrics, List<CellStatus.Row> rows) {
        return new TradingState(LegacyMetrics.parse(metrics), rows);
    }

    @Test
    void shouldExplainTheWarningsThatItKnows() {
        final String metrics = METRICS + """
                lockstep_shard_warning{shard="BTCUSDT.usdm#1",warning="DELISTING",} 1.0
                lockstep_shard_warning{shard="BTCUSDT.usdm#1",warning="OF_A_LATER_RELEASE",} 1.0
                """;
        assertThat(LegacyMetrics.parse(metrics).warnings())
                .singleElement()
                .asString()
                .startsWith("Trading in BTCUSDT.usdm#1 ends soon. The venue then settles");
    }

    @Test
    void shouldAcceptAStandbyAndAnAccountThatTheCellDoesNotHave() {
        final CellStatus.Row spare = gateway(3, account(9, true, 0, false, false, List.of()));
        final TradingState state = ofMetrics(METRICS, List.of(STANDBY, ACTIVE, spare));

        assertThat(state.obstacles()).isEmpty();
        assertThat(state.restrictions(_ -> false)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "true,  5, false, false,     , is reconciling with the venue",
        "true,  0, false, false,     , does not hold the lease",
        "false, 5, false, false,     , is not connected to the venue",
        "true,  5, true,  true,      , is blocked by its pre-trade check",
        "true,  5, true,  false, KILL, is stopped by the kill file KILL"
    })
    void shouldNameWhyNoGatewayTrades(
            boolean isUp, long epoch, boolean isTrading, boolean isGateClosed, String killFile, String cause) {
        final CellStatus.Row holder = gateway(
                1, account(0, isUp, epoch, isTrading, isGateClosed, killFile == null ? List.of() : List.of(killFile)));

        assertThat(ofMetrics(METRICS, List.of(holder, STANDBY)).obstacles())
                .containsExactly("no gateway trades account 0: gateway-1 (host-1:1) " + cause
                        + "; gateway-2 (host-2:1) does not hold the lease");
    }

    @Test
    void shouldRequireShardsAGatewayAndMarketData() {
        assertThat(ofMetrics("", List.of(ACTIVE)).obstacles()).containsExactly(TradingState.NO_ACCOUNTS);
        assertThat(new TradingState(null, List.of(ACTIVE)).obstacles())
                .singleElement()
                .asString()
                .contains("unknown");
        assertThat(ofMetrics(METRICS, List.of()).obstacles())
                .containsExactly("no running gateway is configured for any of the accounts [0]");
        assertThat(ofMetrics(METRICS.replace("SYNCED\",} 1", "SYNCED\",} 0"), List.of(ACTIVE))
                        .obstacles())
                .containsExactly("no order book is in sync; check the feeds");
    }

    @Test
    void shouldOnlyListHaltsAndUnusedParts() {
        final TradingState state = ofMetrics(METRICS + """
                lockstep_trading_restriction{scope="everything",state="HALTED",cause="LOG_LOSS",} 1.0
                lockstep_account_leased{account="4",} 0.0
                lockstep_market_data_state{instrument="OLD.spot",state="SYNCED",} 0.0
                """, List.of(ACTIVE));

        assertThat(state.obstacles()).isEmpty();
        assertThat(state.restrictions(_ -> false))
                .containsExactly(
                        "everything is HALTED (LOG_LOSS)",
                        "account 4 has no running gateway",
                        "the order book of OLD.spot is not in sync");
    }

    @Test
    void shouldLeaveOutTheBookOfARemovedInstrumentWithoutAPosition() {
        final TradingState state = ofMetrics(METRICS + """
                lockstep_market_data_state{instrument="OLD.spot",state="SYNCED",} 0.0
                lockstep_market_data_state{instrument="HELD.spot",state="SYNCED",} 0.0
                lockstep_market_data_state{instrument="SLOW.spot",state="SYNCED",} 0.0
                lockstep_market_data_state{instrument="BAD.spot",state="SYNCED",} 0.0
                lockstep_owned_position{shard="HELD.spot#0",owner="trend",stop_state="NONE",} 2.0
                """, List.of(ACTIVE));
        final String feed = """
                {"books":[{"instrument":1,"symbol":"SLOW","venue":"BINANCE_SPOT","phase":"X"}],
                 "unserved":[{"instrument":2,"symbol":"BAD","venue":"BINANCE_SPOT","reason":"X"}]}""";

        assertThat(state.restrictions(new UnservedInstruments(List.of(feed), List.of())::isRemoved))
                .map(line -> line.split(" ", -1)[4])
                .containsExactly("HELD.spot", "SLOW.spot", "BAD.spot");
        assertThat(state.restrictions(new UnservedInstruments(List.of(""), List.of())::isRemoved))
                .hasSize(4);
    }

    @Test
    void shouldListPositionsWithTheirStops() {
        final String metrics = """
        lockstep_owned_position{shard="BTCUSDT.spot#0",owner="trend",stop_state="KILLED",} 1.0E-4
        lockstep_owned_position{shard="BTCUSDT.spot#0",owner="unassigned",stop_state="NONE",} 2.0
        lockstep_backstop_quantity{shard="BTCUSDT.spot#0",owner="trend",state="CONFIRMED",} 1.0E-4
        lockstep_backstop_price{shard="BTCUSDT.spot#0",owner="trend",} 940.5
        lockstep_stop_price{shard="BTCUSDT.spot#0",owner="trend",} 950.0
        lockstep_position{shard="BTCUSDT.spot#0",unit="contracts of 0.01 BTC",} 2.0001
        """;
        assertThat(LegacyMetrics.parse(metrics).positions())
                .containsExactly(
                        new TradingStatus.Position(
                                "BTCUSDT.spot#0",
                                "trend",
                                "0.0001",
                                "950",
                                StopState.KILLED,
                                BackstopState.CONFIRMED,
                                "940.5",
                                "0.0001",
                                "contracts of 0.01 BTC",
                                "0.000001",
                                "BTC"),
                        new TradingStatus.Position(
                                "BTCUSDT.spot#0",
                                "unassigned",
                                "2",
                                null,
                                StopState.NONE,
                                BackstopState.NONE,
                                null,
                                null,
                                "contracts of 0.01 BTC",
                                "0.02",
                                "BTC"));
    }

    @Test
    void shouldCombineTheLeadersObstaclesWithTheGateways() {
        final String metrics = METRICS + """
                lockstep_account_environment{account="0",environment="TESTNET",} 1.0
                lockstep_account_environment{account="0",environment="LIVE",} 0.0
                lockstep_strategy_shards{strategy="swing",account="0",obstacle="NONE",subject="",} 19.0
                lockstep_strategy_shards{strategy="swing",account="0",obstacle="STALE_PRICES",subject="ADA",} 1.0
                """;
        final TradingState state = ofMetrics(metrics, List.of(ACTIVE));
        assertThat(state.headline(state.environment().orElseThrow()).lines())
                .containsExactly(
                        "TESTNET: swing can trade, but not on all markets",
                        "swing can trade on 19 of 20 markets: the prices of ADA are stale. Check the feed and its log");
        assertThat(ofMetrics(metrics, List.of(STANDBY))
                        .headline(VenueEnvironment.LIVE)
                        .text())
                .isEqualTo("LIVE: NO STRATEGY CAN TRADE");
    }

    @Test
    void shouldShowAnUnhedgedPositionWithItsFigures() {
        final TradingStatus status = StatusJson.read("""
                {"strategies": [], "rejectedEntries": [], "netPositions": [{"coin": "ETH", "coins": -6}], "ofALaterRelease": 1,
                 "hedges": [{"owner": "carry", "coin": "ETH", "imbalance": -6, "unhedgedSeconds": 0, "longestUnhedgedSeconds": 0,
                   "slippage": 0, "hedgedValue": 0, "first": {"shard": "S#0", "coins": 0, "funding": 0},
                   "second": {"shard": "P#1", "coins": -6, "asset": "USDT", "funding": 12.5, "fundingRate": 1E-4,
                     "fundingIntervalSeconds": 28800, "liquidationDistance": 0.042},
                   "problem": {"kind": "UNHEDGED", "owner": "carry", "leg": "P#1", "cause": "NO_GATEWAY", "imbalance": -6, "coin": "ETH"}}]}
                """, TradingStatus.class).orElseThrow();
        assertThat(String.join(
                        "\n", status.headline(VenueEnvironment.PAPER, Set.of()).lines()))
                .contains("UNHEDGED: -6 ETH", "P#1: no gateway");
        assertThat(HedgeLines.of(status.netPositions(), status.hedges()))
                .startsWith("net: -6 ETH")
                .endsWith(
                        "  -6 ETH on P#1, funding rate 0.01% per 8 h, funding earned 12.50 USDT, 4.2% from liquidation");
    }
}
