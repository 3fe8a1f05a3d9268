package io.lockstep.gatewayegress.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.Side;
import io.lockstep.codecs.outbox.TimeInForce;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.PlaceRequest;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueOrder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A gateway is killed and restarted while it has no cluster. */
final class AccountRestartTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource(names = {"BINANCE_SPOT", "BINANCE_USDM", "OKX_SWAP", "BYBIT_LINEAR"})
    void shouldCancelItsEarlierOrdersButNoBackstop(Venue market) throws IOException {
        try (PaperRig rig = new PaperRig(directory, market, 1)) {
            rig.lease();
            rig.place(0, PaperRig.COIN_LOTS, 0);
            rig.run(3);
            final AttemptId backstop = rig.place(0, -PaperRig.COIN_LOTS / 2, PaperRig.PRICE_TICKS / 2);
            final AttemptId limit = placeLimit(rig);
            rig.restart();
            Files.createFile(directory.resolve("kill"));
            rig.run(12);
            assertThat(open(rig)).as("a standby with a cluster cancels nothing").hasSize(2);

            rig.writer.onSessionLost();
            rig.run(12);
            assertThat(open(rig)).containsExactly(backstop.clientOrderId(1));

            rig.writer.onSessionOpened(rig.nowNs);
            rig.run(1);
            rig.writer.onWelcome(rig.nowNs, rig.writer.lastSequence());
            rig.lease(rig.shards, List.of(backstop, limit));
            rig.run(15);
            assertThat(rig.reports).containsOnlyOnce("CANCELLED " + limit.orderId());
        }
    }

    private static AttemptId placeLimit(PaperRig rig) {
        final AttemptId id = new AttemptId(0, 99, 1);
        rig.gateway.onPlace(
                rig.nowNs,
                new PlaceRequest(
                        id,
                        rig.epoch,
                        Side.BUY,
                        OrderType.LIMIT,
                        TimeInForce.GTC,
                        false,
                        false,
                        PaperRig.PRICE_TICKS - 100,
                        PaperRig.COIN_LOTS,
                        rig.nowNs,
                        rig.nowNs + 5 * PaperRig.SECOND_NS,
                        0));
        rig.run(3);
        return id;
    }

    private static List<String> open(PaperRig rig) {
        final List<VenueAnswer<List<VenueOrder>>> answers = new ArrayList<>();
        rig.session.shards(rig.shards);
        rig.session.openOrdersAndStops(rig.nowNs, rig.shards.getFirst(), answers::add);
        rig.await(10, () -> !answers.isEmpty());
        return answers.getFirst() instanceof VenueAnswer.Ok<List<VenueOrder>>(var orders)
                ? orders.stream().map(VenueOrder::clientOrderId).toList()
                : List.of();
    }

    @Test
    void shouldKeepATripUntilTheLogHasIt() throws IOException {
        try (PaperRig rig = new PaperRig(directory, Venue.BINANCE_USDM, 1)) {
            rig.lease();
            rig.gateway.onLeaseLost();
            rig.gateway.parts().sender().stop("too many orders");
            rig.run(1);

            rig.restart();
            assertThat(rig.gate.closedBecause()).contains("too many orders");
            assertThat(rig.reports).doesNotContain("GATE_CLOSED");
            rig.lease();
            assertThat(rig.reports).containsOnlyOnce("GATE_CLOSED");

            rig.restart();
            assertThat(rig.gate.closedBecause()).isNull();
        }
    }
}
