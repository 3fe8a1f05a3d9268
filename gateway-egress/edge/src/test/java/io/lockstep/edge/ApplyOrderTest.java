package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.gatewayingress.command.CellApply;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.portfolio.Owner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A gateway can report a shard's lost orders after any command of {@code apply}. */
final class ApplyOrderTest {
    private static final String SHARDS = """
            shards=[{ id = 4, account = 2, instrument = 1, limits = { max-order = 1, max-order-notional = 1, price-collar-ppm = 1
              max-position = 1, max-orders = 1, window = 1s, stale-after = 1s, place-within = 1s } }]""";

    @Test
    void shouldSetTheBackstopDistanceBeforeANewShard() throws IOException {
        final List<Runnable> beforeEachEntry = new ArrayList<>();
        final PlayCell cell = new PlayCell(
                1_700_000_000_000_000_000L,
                1,
                CellConfig.load(null, List.of()),
                _ -> beforeEachEntry.forEach(Runnable::run));
        final List<Long> distancesPpm = new ArrayList<>();
        beforeEachEntry.add(() -> {
            final EngineState state = cell.ask(host -> host.state());
            final Shard shard = state.shards().find(4);
            if (shard != null) {
                distancesPpm.add(state.scopes().backstopPpm(shard, Owner.OPERATOR));
            }
        });

        final CellConfig config = CellConfig.load(null, List.of(SHARDS, "strategies=[]", "backstop=1%"));
        new CellApply(new PlayDesk(cell), config, 1_000_000_000).apply();

        assertThat(distancesPpm).isNotEmpty().containsOnly(10_000L);
    }
}
