package io.lockstep.gatewayegress.account;

import static io.lockstep.gatewayegress.account.PaperRig.COIN_LOTS;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.process.VenueExposure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a gateway finds in the venue's history for a log that was restored from a backup. */
final class RestoredAccountTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_SPOT", "OKX_SPOT", "BYBIT_SPOT", "BINANCE_USDM", "OKX_SWAP", "BYBIT_LINEAR"})
    void shouldReportTheLastBackstopOfEachOpenPosition(Venue market) throws IOException {
        try (PaperRig rig = new PaperRig(directory, market, 6)) {
            rig.lease();
            rig.shards.forEach(shard -> trade(rig, shard.shardId(), 5));
            cancelledBackstop(rig, 0, 900_00);
            rig.run(30);
            final long backupNs = rig.nowNs;

            cancelledBackstop(rig, 1, 910_00);
            cancelledBackstop(rig, 1, 911_00);

            cancelledBackstop(rig, 2, 920_00);
            trade(rig, 2, -1);

            cancelledBackstop(rig, 3, 930_00);
            trade(rig, 3, -4);
            trade(rig, 3, 4);

            cancelledBackstop(rig, 4, 940_00);
            rig.place(4, -4 * COIN_LOTS, 939_00);

            cancelledBackstop(rig, 5, 950_00);

            rig.restore(backupNs, rig.shards.subList(0, 5));
            assertThat(rig.endedBackstops).containsExactlyInAnyOrder("4 at 91100", "3 at 92000");

            rig.gateway.onShard(rig.shards.get(5));
            rig.run(15);
            assertThat(rig.endedBackstops).hasSize(3).endsWith("4 at 95000");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_SPOT", "OKX_SPOT", "BYBIT_SPOT", "BINANCE_USDM", "OKX_SWAP", "BYBIT_LINEAR"})
    void shouldFindALostShardWithoutAnOpenOrder(Venue market) throws Exception {
        try (PaperRig rig = new PaperRig(directory, market, 3)) {
            rig.lease();
            final long backupNs = rig.nowNs;
            trade(rig, 1, 1);
            rig.buyOutside(2);
            rig.run(1);

            rig.restore(backupNs, rig.shards.subList(0, 1));
            rig.run(12);
            assertThat(lostShards(rig))
                    .containsExactly(
                            new VenueExposure.LostShard(1, rig.shards.get(1).symbol()));

            assertThat(rig.watch.warnings()).noneMatch(each -> each.contains("API keys"));

            rig.gateway.onShard(rig.shards.get(1));
            rig.run(12);
            assertThat(lostShards(rig)).isEmpty();
            assertThat(rig.watch.warnings()).noneMatch(each -> each.contains("XAB"));
        }
    }

    private static List<VenueExposure.LostShard> lostShards(PaperRig rig) {
        return rig.watch.survey().exposure(rig.nowNs, true).items().stream()
                .flatMap(item -> Stream.ofNullable(item.lostShard()))
                .toList();
    }

    private static void trade(PaperRig rig, int shardId, long coins) {
        rig.place(shardId, coins * COIN_LOTS, 0);
        rig.run(1);
    }

    private static void cancelledBackstop(PaperRig rig, int shardId, long ticks) {
        final AttemptId id = rig.place(shardId, -4 * COIN_LOTS, ticks);
        rig.run(1);
        rig.gateway.onCancel(id);
        rig.await(10, () -> rig.reports.contains("CANCELLED " + id.orderId()));
        rig.run(1);
    }
}
