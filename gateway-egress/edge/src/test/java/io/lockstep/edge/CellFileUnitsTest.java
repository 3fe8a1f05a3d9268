package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.gatewayingress.command.CellApply;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.wire.Names;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** cell.conf accepts explicit units in parameters and limits. */
final class CellFileUnitsTest {
    private static final long TIMEOUT_NS = 1_000_000_000;

    @Test
    void shouldReadUnitsInTheCellFile() throws IOException {
        final PlayCell cell = new PlayCell(1_700_000_000_000_000_000L, 1);
        final PlayDesk desk = new PlayDesk(cell);
        final List<String> settings = List.of(
                "maker-btc.quantityLots=0.02 BTC",
                "maker-btc.skewPpm=0.1%",
                "btc.max-order=0.05 BTC",
                "btc.price-collar-ppm=0.5%");
        final CellConfig config = CellConfig.load(null, settings);
        new CellApply(desk, config, TIMEOUT_NS).apply();

        final Commands commands = new Commands(desk, TIMEOUT_NS);
        assertThat(commands.set("maker-btc-spot", "quantityLots", "0.01")).endsWith("0.02 BTC → 0.01 BTC");
        assertThat(commands.set("maker-btc-spot", "skewPpm", "1bp")).endsWith("1000 ppm → 100 ppm");
        assertThat(config.shard(0).limits().priceCollarPpm()).isEqualTo(5_000);
        final long maxOrderLots =
                cell.ask(host -> host.state().shards().get(0).scope().limits().of(RiskLimit.MAX_ORDER_LOTS));
        assertThat(maxOrderLots).isEqualTo(5_000);

        final CellConfig wrongAsset = CellConfig.load(null, List.of("maker-btc.quantityLots=0.02 ETH"));
        assertThatThrownBy(() ->
                        new CellApply(new PlayDesk(new PlayCell(cell.nowNs(), 1)), wrongAsset, TIMEOUT_NS).apply())
                .hasMessageContaining("must be an amount in BTC");
    }

    @Test
    @Timeout(120)
    void shouldNotWaitForARefusedInstrument() throws IOException {
        final PlayDesk desk = new PlayDesk(new PlayCell(1_700_000_000_000_000_000L, 1));
        final String limits =
                "limits = { max-order = 1, max-order-notional = 1, price-collar-ppm = 1, max-position = 1, max-orders = 1, window = 1s, stale-after = 1s, place-within = 1s }";
        final CellConfig config = CellConfig.load(
                null,
                List.of(
                        "instruments=[{ id = 1, venue = BINANCE_USDM, symbol = BTCUSDT }, { id = 9, venue = BINANCE_USDM, symbol = NEWUSDT }]",
                        "shards=[{ id = 4, account = 2, instrument = 9, " + limits
                                + " }, { id = 5, account = 2, instrument = 1, " + limits + " }]",
                        "strategies=[]"));

        assertThatThrownBy(() -> new CellApply(desk, config, 3_600 * TIMEOUT_NS)
                        .skipping(() -> Set.of(9))
                        .apply())
                .hasMessageContainingAll("no feed has defined NEWUSDT", "applied: 1 shards");
    }

    @Test
    void shouldDefineBothSidesOfAnAccountInHedgeMode() throws IOException {
        final PlayCell cell = new PlayCell(1_700_000_000_000_000_000L, 1);
        final PlayDesk desk = new PlayDesk(cell);
        final String limits =
                "limits = { max-order = 1, max-order-notional = 1, price-collar-ppm = 1, max-position = 1, max-orders = 1, window = 1s, stale-after = 1s, place-within = 1s }";
        final String shards = "shards=[{ id = 4, account = 2, instrument = 1, position-side = LONG, " + limits
                + " }, { id = 5, account = 2, instrument = 1, position-side = SHORT, " + limits + " }]";

        final CellConfig twoLongs = CellConfig.load(null, List.of(shards.replace("SHORT", "LONG"), "strategies=[]"));
        assertThatThrownBy(() -> new CellApply(desk, twoLongs, TIMEOUT_NS).apply())
                .hasMessageContaining("Nothing was changed");
        new CellApply(desk, CellConfig.load(null, List.of(shards, "strategies=[]")), TIMEOUT_NS).apply();

        final List<String> names =
                cell.ask(host -> List.of(new Names(host.state()).shard(4), new Names(host.state()).shard(5)));
        assertThat(names).containsExactly("BTCUSDT.usdm.long#2", "BTCUSDT.usdm.short#2");
    }
}
