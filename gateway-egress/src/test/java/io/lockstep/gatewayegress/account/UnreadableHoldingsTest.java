package io.lockstep.gatewayegress.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.gatewayegress.venue.protocol.VenueWire;
import org.junit.jupiter.api.Test;

/** The account's shards trade BTCUSDT and ETHUSDT. */
final class UnreadableHoldingsTest extends AccountFixture {
    private void respond(String path, String body) {
        responses.put(path, VenueWire.RestAnswer.of(200, body.replace('\'', '"')));
    }

    @Test
    void shouldTradeAndReconcileDespiteUnusedItems() {
        respond("balance", "[{'asset':'XRP','balance':'x'},{'asset':'USDT','balance':'1000','availableBalance':'1'}]");
        respond(
                "positionRisk",
                "[{'symbol':'XRPUSDT'},{'symbol':'BTCUSDT','positionSide':'BOTH','positionAmt':'0.002'}]");
        lease(7);
        run(30);

        assertThat(gateway.isTrading()).isTrue();
        assertThat(holdings).contains("3: 2", "4: 0");
        assertThat(samples).contains("0 uncertain, USDT 100000000000");
    }

    @Test
    void shouldReportOnlyThePositionsWhileTheWalletIsUnreadable() {
        respond("balance", "[{'asset':'USDT','balance':'x'}]");
        lease(7);
        run(30);

        assertThat(gateway.isTrading()).isTrue();
        assertThat(holdings).containsOnly("3: 0", "4: 0");
        assertThat(samples).isEmpty();
    }

    @Test
    void shouldNotReportASkippedPositionAsFlatOnceAShardTradesIt() {
        respond("positionRisk", "[{'symbol':'XRPUSDT'}]");
        lease(7);
        run(30);
        holdings.clear();
        samples.clear();
        gateway.onShard(shard(5, "XRP"));
        run(30);

        assertThat(holdings).containsOnly("3: 0", "4: 0");
        assertThat(samples).noneMatch(each -> each.contains("5:"));
    }
}
