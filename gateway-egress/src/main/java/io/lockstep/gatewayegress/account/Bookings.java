package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.risk.AssetRiskGate;
import io.lockstep.gatewayegress.venue.TradePayment;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueFunding;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import java.util.Collection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the venue booked on the account, on its way into the log: trades, funding and transfers, and what the account holds
 * after them. The last check before orders are sent hears of holdings too.
 */
final class Bookings {
    private static final Logger LOG = LoggerFactory.getLogger(Bookings.class);

    private final FeeWallets feeWallets;
    private final WalletChanges spotWallets = new WalletChanges();
    private final ReportWriter reports;
    private final AssetRiskGate gate;
    private final GatewayStatistics statistics;
    private final Collection<VenueShard> shards;
    private final DistinctFills fills = new DistinctFills();
    private final SpotFundsReporter funds;
    private long count;
    private boolean hasTrades;

    /** @param shards the account's, live */
    Bookings(ReportWriter reports, AssetRiskGate gate, GatewayStatistics statistics, Collection<VenueShard> shards) {
        this.reports = reports;
        this.gate = gate;
        this.statistics = statistics;
        this.shards = shards;
        feeWallets = new FeeWallets(shards, LOG::warn);
        funds = new SpotFundsReporter(reports, shards);
    }

    SpotFundsReporter funds() {
        return funds;
    }

    WalletChanges spotWallets() {
        return spotWallets;
    }

    void onLease(long nowNs) {
        fills.onLease(nowNs);
        feeWallets.reset();
        funds.onLease();
    }

    void trade(AttemptId id, VenueTrade trade) {
        if (fills.isNew(id.shardId(), trade)) {
            statistics.filled();
            feeWallets.onNewFill(trade);
            shards.stream()
                    .filter(shard -> shard.shardId() == id.shardId() && shard.isSpot())
                    .forEach(shard -> spotWallets.onSpotFill(shard, trade));
        }
        hasTrades = true;
        count++;
        reports.trade(id, trade);
    }

    void book(VenueBooking booking) {
        count++;
        switch (booking) {
            case VenueFunding funding ->
                shards.stream()
                        .filter(shard -> !shard.isSpot() && shard.symbol().equals(funding.symbol()))
                        .findFirst()
                        .ifPresentOrElse(
                                shard -> reports.funding(shard.shardId(), funding),
                                () -> transfer(funding.asTransfer()));
            case TradePayment payment -> transfer(payment.asTransfer());
            case VenueTransfer transfer -> transfer(transfer);
        }
    }

    private void transfer(VenueTransfer transfer) {
        feeWallets.onTransfer(transfer);
        spotWallets.onTransfer(transfer);
        reports.transfer(transfer);
    }

    /** How many there were: while it does not change, nothing was booked. */
    long count() {
        return count;
    }

    /** Whether no trade of this cell can have changed what the account holds. */
    boolean hasNeverTraded() {
        return !hasTrades && shards.stream().allMatch(shard -> shard.lastTradeId() == 0);
    }

    /** Takes holdings whose bookings have all been reported. */
    HoldingsCheck.Sink holdings() {
        return new HoldingsReporter(reports, shards, feeWallets);
    }

    void seen(Holdings holdings) {
        funds.onHoldings(holdings);
        holdings.balances().forEach(gate::onBalance);
        shards.stream().filter(holdings::knows).forEach(shard -> gate.onPosition(shard, holdings.lots(shard)));
    }

    void seen(VenueBalance balance) {
        gate.onBalance(balance);
        funds.onBalance(balance);
    }

    void seen(VenuePosition position) {
        for (final VenueShard shard : shards) {
            if (Holdings.isOf(shard, position)) {
                gate.onPosition(shard, position.lots(shard.quantityExponent()));
            }
        }
    }
}
