package io.lockstep.gatewayegress.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.Side;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class FeeWalletsTest {
    private final List<String> warnings = new ArrayList<>();
    private final FeeWallets wallets = new FeeWallets(List.of(), warnings::add);

    private void settle(long units) {
        wallets.onSettled(new Holdings(List.of(new VenueBalance("BNB", units, units, 0)), List.of()));
    }

    @BeforeEach
    void payAFee() {
        settle(1_000);
        wallets.onNewFill(new VenueTrade("", 1, 1, Side.BUY, 1, 1, 30, "BNB", false, 1));
    }

    @Test
    void shouldAcceptFeesAndTransfers() {
        wallets.onTransfer(new VenueTransfer("BNB", 1, 500, 1));
        wallets.onTransfer(new VenueTransfer("BNB", 1, 500, 1));
        settle(1_470);
        assertThat(warnings).isEmpty();
    }

    @Test
    void shouldWarnOnceOfAWrongFee() {
        settle(960);
        settle(960);
        assertThat(warnings).singleElement().asString().contains("BNB wallet changed by -0.0000004", "-0.0000003");
    }

    @Test
    void shouldNotCompareAcrossLeases() {
        wallets.reset();
        settle(500);
        assertThat(warnings).isEmpty();
    }
}
