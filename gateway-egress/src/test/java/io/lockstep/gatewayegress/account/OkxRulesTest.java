package io.lockstep.gatewayegress.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.outbox.LeaseLeverageEncoder;
import io.lockstep.codecs.outbox.MarginMode;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.MessageHeaderEncoder;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.venue.exchange.listing.Listing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OkxRulesTest {
    @TempDir
    private Path directory;

    /** The engine repeats a pending request with each renewal. */
    private static void requestLeverage(PaperRig rig, int seconds) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        new LeaseLeverageEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .epoch(rig.epoch)
                .requestId(1)
                .marginMode(MarginMode.CROSS)
                .leverage(3)
                .isPending((short) 1);
        for (int i = 0; i < seconds; i++) {
            rig.gateway.extras().onMessage(rig.nowNs, new MessageHeaderDecoder().wrap(buffer, 0), buffer, 0);
            rig.run(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"2, 2, 3", "20, 3, 20"})
    void shouldWaitAFewSecondsForAStopThatBlocksTheLeverage(int stopSeconds, int requests, int leverage)
            throws IOException {
        try (PaperRig rig = new PaperRig(directory, Venue.OKX_SWAP, 1)) {
            final Listing listing = rig.venue.listings().all().getFirst();
            rig.lease();
            rig.place(0, PaperRig.COIN_LOTS, 0);
            rig.run(1);
            rig.place(0, -PaperRig.COIN_LOTS, PaperRig.PRICE_TICKS / 2);
            rig.run(1);

            requestLeverage(rig, stopSeconds);
            rig.venue.algos().cancelAll(PaperRig.KEY, listing);
            requestLeverage(rig, 5);

            assertThat(rig.wire.requests)
                    .filteredOn(each -> each.contains("set-leverage"))
                    .hasSize(requests);
            assertThat(rig.venue.account(PaperRig.KEY).settings().leverage(listing))
                    .isEqualTo(leverage);
        }
    }

    @ParameterizedTest
    @CsvSource({"OKX_SWAP, 4, .*portfolio margin.*", "OKX_SWAP, 3, ''", "OKX_SPOT, 4, ''"})
    void shouldRefusePortfolioMarginForDerivatives(Venue market, int level, String expected) throws IOException {
        try (PaperRig rig = new PaperRig(directory, market, 1)) {
            final List<String> problems = new ArrayList<>();
            rig.wire.replaceNextResponse("{\"code\":\"0\",\"msg\":\"\",\"data\":[{\"acctLv\":\"" + level + "\"}]}");
            rig.session.review().modeProblem(rig.nowNs, VenueAnswer.onOk(problems::add, _ -> {}));
            rig.run(1);

            assertThat(problems).singleElement().asString().matches(expected);
        }
    }
}
