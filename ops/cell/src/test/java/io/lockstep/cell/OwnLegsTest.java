package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.gatewayingress.command.CellConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OwnLegsTest {
    @TempDir
    private Path directory;

    private int secondLeg(String name, String source) throws IOException {
        final CellConfig cell = CellConfig.load(null, List.of());
        return OwnStrategies.of(TurnsStrategy.jar(directory, name, source), Map.of())
                .in(new CellInstruments(cell, cell.instruments()))
                .cell()
                .strategies()
                .getFirst()
                .otherShardId();
    }

    @Test
    void shouldGiveASecondLegOnlyToAStrategyThatUsesOne() throws IOException {
        assertThat(secondLeg("one", TurnsStrategy.SOURCE)).isEqualTo(CellConfig.NO_SHARD);
        assertThat(secondLeg("two", TurnsStrategy.SOURCE.replace("submit(shard", "submit(context.otherShard()")))
                .isEqualTo(1);
    }
}
