package io.lockstep.gatewayegress.conformance;

import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.MarginChange;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueMargin;
import io.lockstep.gatewayegress.venue.VenueTrade;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Changes the test symbol's margin settings while it is flat, and restores them at the end. */
final class MarginTrials {
    private static final int UNIT_DECIMALS = 8;
    private static final BigDecimal ROUNDING = new BigDecimal("0.00001");

    private final Probe probe;
    private final VenueShard shard;
    private final TestOrders orders;
    private @Nullable VenueMargin original;

    MarginTrials(Probe probe, VenueShard shard, TestOrders orders) {
        this.probe = probe;
        this.shard = shard;
        this.orders = orders;
    }

    void leverage() throws CheckEnded {
        final VenueMargin before = begin();
        set(before.isIsolated(), before.leverage() == 1 ? 2 : before.leverage() - 1);
        set(before.isIsolated(), before.leverage());
    }

    void isolated(AccountTrials account) throws CheckEnded {
        final VenueMargin before = begin();
        CheckEnded.skipUnless(
                before.isIsolated() || !probe.session.sharesMarginMode(),
                "the mode applies to the whole account: select isolated margin there to test it");
        set(true, before.leverage());
        final BigDecimal wallet = account.balance();
        final String entry = orders.name(orders.place(TestOrders.Kind.ENTRY));
        probe.await(Probe.SETTLE_NS, () -> probe.events.end(entry).isPresent());
        CheckEnded.skipUnless(!probe.events.fills(entry).isEmpty(), "the market order found no liquidity");
        final long feeUnits = probe.events.fills(entry).stream()
                .filter(fill -> fill.feeAsset().equals(shard.settleAsset()))
                .mapToLong(VenueTrade::feeUnits)
                .sum();
        final BigDecimal expected = wallet.subtract(BigDecimal.valueOf(feeUnits, UNIT_DECIMALS));
        CheckEnded.violatedUnless(probe.eventually(orders::areHoldingsCurrent), "the position is not listed");
        CheckEnded.violatedUnless(
                probe.eventually(
                        () -> account.balance().subtract(expected).abs().compareTo(ROUNDING) <= 0),
                "the wallet changed by more than the fee, which would halt a cell: use cross margin");
        orders.closePosition();
    }

    private VenueMargin begin() throws CheckEnded {
        CheckEnded.skipUnless(!shard.isSpot(), "spot has no leverage");
        orders.closePosition();
        if (original == null) {
            final VenueMargin read = read();
            // An unknown leverage cannot be restored, so the trials end with the lowest.
            original = new VenueMargin(
                    read.isIsolated(), Math.max(1, read.leverage()), read.floorsInLots(), read.brackets());
        }
        return original;
    }

    private VenueMargin read() throws CheckEnded {
        return probe.get("the margin terms", then -> probe.session.margin(probe.nowNs(), shard, then));
    }

    private void set(boolean isIsolated, int leverage) throws CheckEnded {
        final MarginChange change = new MarginChange(read(), isIsolated, leverage);
        if (!change.isDone()) {
            final VenueAnswer<Boolean> answer =
                    probe.ask(then -> probe.session.setMargin(probe.nowNs(), shard, change, then));
            // Multi-asset accounts have no isolated margin.
            CheckEnded.skipUnless(
                    !(change.changesMode() && answer instanceof VenueAnswer.Refused),
                    "the change of the mode was " + Probe.describe(answer));
            CheckEnded.skipUnless(
                    Probe.value("setting the leverage", answer),
                    "open positions or orders prevent a change of the mode");
            CheckEnded.violatedUnless(
                    new MarginChange(read(), isIsolated, leverage).isDone(),
                    "the venue accepted the settings, but reports others");
        }
    }

    /** Returns what could not be restored. */
    List<String> restore() {
        final VenueMargin before = original;
        if (before == null) {
            return List.of();
        }
        try {
            set(before.isIsolated(), before.leverage());
            return List.of();
        } catch (CheckEnded e) {
            return List.of("set " + shard.symbol() + " back to " + (before.isIsolated() ? "isolated" : "cross")
                    + " margin with leverage " + before.leverage() + " (" + e.getMessage() + ")");
        }
    }
}
