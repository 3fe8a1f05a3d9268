package io.lockstep.statemachine.story;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.codecs.snapshot.FormerPortfolioRowEncoder;
import io.lockstep.codecs.snapshot.MessageHeaderEncoder;
import io.lockstep.services.restore.RestoredEngine;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.SnapshotReader;
import io.lockstep.statemachine.wire.SnapshotWriter;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** The comparison of a running engine with a restored one must find planted defects. */
final class RestoredEngineTest {
    private final StrategyFactory strategies = new PortfolioStrategies();
    private final StoryWorld world = new StoryWorld(strategies);

    @Test
    void shouldFindThatASnapshotLacksADroppedPair() {
        run("three-markets", "portfolio 1 scripted 0 2", "portfolio 1 scripted 0");
        assertThat(Restores.differences(world.host(), strategies)).isEmpty();

        final byte[] row = new byte[MessageHeaderEncoder.ENCODED_LENGTH + FormerPortfolioRowEncoder.BLOCK_LENGTH];
        new FormerPortfolioRowEncoder()
                .wrapAndApplyHeader(new UnsafeBuffer(row), 0, new MessageHeaderEncoder())
                .shardId(2)
                .strategyId(1);
        assertThat(RestoredEngine.differences(world.host(), restoredWithout(row)))
                .singleElement()
                .asString()
                .endsWith(".owners.legs.end is 2 in the running engine, but 0 after a restore");
    }

    @Test
    void shouldFindACachedSumThatWasNotInvalidated() throws ReflectiveOperationException {
        run("three-markets", "limit GROSS_EXPOSURE_UNITS 2000", "submit 2 BUY 5@98", "submit 2 BUY 5@97");
        assertThat(Restores.differences(world.host(), strategies)).isEmpty();

        final var dependents = world.host().state().shards().get(2).dependents();
        final var isRead = dependents.getClass().getDeclaredField("isRead");
        isRead.setAccessible(true);
        isRead.set(dependents, false);
        run("cancel 1", "report 1/EA-1 CANCELLED shard=2");

        assertThat(Restores.differences(world.host(), strategies))
                .anyMatch(difference -> difference.contains("a cached sum of"));
    }

    private void run(String... lines) {
        Stream.of(lines).forEach(world::run);
    }

    /** The reader notices the missing row only at the snapshot's end, when it has restored everything else. */
    private EngineHost restoredWithout(byte[] row) {
        final EngineHost restored = Restores.newHost(strategies);
        final SnapshotReader reader = new SnapshotReader(restored);
        assertThatThrownBy(() -> SnapshotWriter.write(world.host(), true, (buffer, offset, length) -> {
                    final byte[] piece = new byte[length];
                    buffer.getBytes(offset, piece);
                    final byte[] rest = new String(piece, ISO_8859_1)
                            .replace(new String(row, ISO_8859_1), "")
                            .getBytes(ISO_8859_1);
                    reader.read(new UnsafeBuffer(rest), 0, rest.length);
                }))
                .hasMessageContaining("rows of");
        return restored;
    }
}
