package io.lockstep.gatewayingress.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.outbox.StrategyState;
import io.lockstep.codecs.outbox.Venue;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class DirectoryTest {
    private static final Directory.Shard SPOT =
            new Directory.Shard(0, 0, 0, Venue.BINANCE_SPOT, PositionSide.NET, -2, -5, "BTCUSDT", "BTC", "USDT");
    private static final Directory.Shard LONG =
            new Directory.Shard(1, 4, 1, Venue.BINANCE_USDM, PositionSide.LONG, -1, -3, "BTCUSDT", "BTC", "USDT");

    private static final Directory DIRECTORY =
            new Directory(List.of(SPOT, LONG), List.of(strategy(2, "my-own"), strategy(3, "2")), 2, 2);

    private static Directory.Strategy strategy(int id, String name) {
        return new Directory.Strategy(id, 0, 65_535, StrategyState.RUNNING, "market-maker", name);
    }

    @Test
    void shouldFindByNameBeforeNumber() throws IOException {
        assertThat(DIRECTORY.strategy("My-Own").id()).isEqualTo(2);
        assertThat(DIRECTORY.strategy("2").id()).isEqualTo(3);
        assertThat(DIRECTORY.strategy("3").id()).isEqualTo(3);
        assertThat(DIRECTORY.shard("1").name()).isEqualTo("BTCUSDT.usdm.long#4");
        assertThat(DIRECTORY.shard("btcusdt.spot#0")).isEqualTo(SPOT);
    }

    @Test
    void shouldSayWhatThereIsInPlaceOfWhatThereIsNot() {
        assertThatThrownBy(() -> DIRECTORY.strategy("maker-btc-spot"))
                .hasMessage("this cell has no strategy maker-btc-spot, only [my-own, 2]");
        assertThatThrownBy(() -> DIRECTORY.shard("7")).hasMessageContaining("BTCUSDT.spot#0");
    }

    @Test
    void shouldTellTheEngineWhoIsMeant() throws IOException {
        final Directory.Target target = DIRECTORY.targetStrategy("my-own");
        assertThat(target.scope()).isEqualTo(Scope.STRATEGY);
        assertThat(target.digest()).isNotEqualTo(DIRECTORY.targetStrategy("2").digest());
        assertThat(DIRECTORY.targetShard("0").digest())
                .isNotEqualTo(DIRECTORY.targetShard("1").digest());
    }

    @Test
    void shouldPrintParametersInTheUnitsThatPeopleWrite() {
        assertThat(SPOT.unit("quantityLots").format(2_000)).isEqualTo("0.02 BTC");
        assertThat(SPOT.unit("quantityLots").format(100_000)).isEqualTo("1 BTC");
        assertThat(SPOT.unit("cooldownNs").format(1_500_000_000)).isEqualTo("1500 ms");
        assertThat(SPOT.unit("halfSpreadPpm").format(20)).isEqualTo("20 ppm");
    }
}
