package io.lockstep.simulation.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.outbox.DifferenceFoundDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.PostedDecoder;
import io.lockstep.codecs.outbox.PostingReason;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.faults.Fault;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Accounts that never pause are reconciled: engine, gateway and paper venue in virtual time. */
@Tag("slow")
@Tag("long")
final class BusyAccountTest implements ClusterObserver {
    /** The time that positions.md states. */
    private static final int HALTS_WITHIN_S = 35;

    private static final WorldSettings SETTINGS = new WorldSettings(
            new ClusterSettings(VirtualTime.SECOND, 5 * VirtualTime.SECOND, 2, 256, 1_000_000, 64, 0, 0),
            5 * VirtualTime.MS,
            1,
            15,
            100 * VirtualTime.MS,
            600_000,
            100_000,
            Levels.NEWEST);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final List<String> differences = new ArrayList<>();
    private int roundings;

    @TempDir
    private Path directory;

    @SuppressWarnings("NullAway.Init")
    private World world;

    @BeforeEach
    void start() throws IOException {
        world = new World(SETTINGS, 7, directory, this);
        world.start();
    }

    @AfterEach
    void stop() throws IOException {
        world.close();
    }

    private void trade(int seconds) throws IOException {
        final long untilNs = world.time().nowNs() + seconds * VirtualTime.SECOND;
        while (world.time().nowNs() < untilNs && differences.isEmpty()) {
            world.operator().poll(SETTINGS.tickNs());
            world.tick();
        }
    }

    private void transfer(Market market, String amount, String asset, boolean isReported) {
        world.venue()
                .exchange()
                .accounts()
                .transfers()
                .transfer(ModelledWire.API_KEY, market, asset, new BigDecimal(amount), isReported);
    }

    @ParameterizedTest
    @CsvSource({"SPOT, 500, USDT, 0", "SPOT, -0.001, BTC, 0", "USDM, -0.01, USDT, 1"})
    void shouldHaltOnATransferThatTheVenueDoesNotReport(Market market, String amount, String asset, int account)
            throws IOException {
        trade(13);
        assertThat(differences).isEmpty();

        transfer(market, amount, asset, false);
        trade(HALTS_WITHIN_S);

        assertThat(differences).containsExactly(account + " " + asset + " " + amount);
    }

    @Test
    void shouldNotHaltOnRoundingReportedTransfersOrLostEvents() throws IOException {
        trade(5);
        transfer(Market.SPOT, "500", "USDT", true);
        transfer(Market.USDM, "-500", "USDT", true);
        trade(5);
        world.venue().setFault(Fault.EVENT_DROPPED, true);
        trade(80);

        assertThat(differences).isEmpty();
        assertThat(roundings).isPositive();
    }

    @Override
    public void onOutput(LogEntry entry, DirectBuffer buffer, int offset, int length) {
        final int templateId = header.wrap(buffer, offset).templateId();
        if (templateId == DifferenceFoundDecoder.TEMPLATE_ID) {
            final var found = new DifferenceFoundDecoder().wrapAndApplyHeader(buffer, offset, header);
            final BigDecimal amount = BigDecimal.valueOf(found.venueUnits() - found.ledgerUnits(), 8)
                    .setScale(4, RoundingMode.HALF_EVEN);
            differences.add(found.accountId() + " " + world.engine().assets().name(found.assetId()) + " "
                    + amount.stripTrailingZeros().toPlainString());
        } else if (templateId == PostedDecoder.TEMPLATE_ID
                && new PostedDecoder()
                                .wrapAndApplyHeader(buffer, offset, header)
                                .reason()
                        == PostingReason.ROUNDING) {
            roundings++;
        }
    }

    @Override
    public void onViolation(Checker checker, String what) {
        throw new AssertionError(checker + ": " + what);
    }
}
