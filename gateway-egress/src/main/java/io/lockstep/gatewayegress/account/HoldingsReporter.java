package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.WideUnits;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.statemachine.engine.ledger.HoldingsSample;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes an account's wallets and positions into the log, where the engine compares them with the ledger. */
final class HoldingsReporter implements HoldingsCheck.Sink {
    /** A wallet in units, or a position in lots. */
    record Held(int shardId, String asset, BigInteger amount) {}

    private static final Logger LOG = LoggerFactory.getLogger(HoldingsReporter.class);
    private static final int WALLET = 65_535;

    private final ReportWriter reports;
    private final FeeWallets feeWallets;
    private final Collection<VenueShard> shards;

    /** @param shards the account's, live */
    HoldingsReporter(ReportWriter reports, Collection<VenueShard> shards, FeeWallets feeWallets) {
        this.reports = reports;
        this.shards = shards;
        this.feeWallets = feeWallets;
    }

    @Override
    public void onSettled(Holdings holdings, long timeNs) {
        reports.onCompared(timeNs);
        feeWallets.onSettled(holdings);
        positions(holdings).forEach(held -> reports.position(held.shardId, held.amount.longValueExact(), timeNs));
        final List<Held> others = new ArrayList<>();
        for (final Held held : wallets(holdings)) {
            if (holdings.isComparableAtAnyLevel(held.asset)) {
                reports.balance(held.asset, held.amount.longValueExact(), timeNs);
            } else {
                others.add(held);
            }
        }
        sample(others, 0, timeNs);
    }

    /** Wallets and positions come from two requests, so each is a sample of its own moment. */
    @Override
    public void onSample(Holdings holdings, long uncertainBookings, long timeNs) {
        reports.onCompared(timeNs);
        sample(positions(holdings), uncertainBookings, orElse(holdings.positionsTimeNs(), timeNs));
        sample(wallets(holdings), uncertainBookings, orElse(holdings.balancesTimeNs(), timeNs));
    }

    private static long orElse(long venueTimeNs, long timeNs) {
        return venueTimeNs == 0 ? timeNs : venueTimeNs;
    }

    private void sample(List<Held> all, long uncertainBookings, long timeNs) {
        for (int from = 0; from < all.size(); from += HoldingsSample.CAPACITY) {
            reports.sample(
                    all.subList(from, Math.min(all.size(), from + HoldingsSample.CAPACITY)), uncertainBookings, timeNs);
        }
    }

    private List<Held> positions(Holdings holdings) {
        final List<Held> positions = new ArrayList<>();
        for (final VenueShard shard : shards) {
            if (!shard.isSpot() && holdings.knows(shard)) {
                positions.add(new Held(shard.shardId(), "", BigInteger.valueOf(holdings.lots(shard))));
            }
        }
        return positions;
    }

    private List<Held> wallets(Holdings holdings) {
        final List<Held> wallets = new ArrayList<>();
        for (final String asset : Holdings.assets(shards)) {
            if (!holdings.knows(asset)) {
                continue;
            }
            final BigInteger units = holdings.walletUnits(asset);
            if (units.compareTo(WideUnits.of(HoldingsSample.MAX_WRAPS, 0)) > 0) {
                LOG.error(
                        "the wallet of {} {} exceeds the ledger's range and is not reconciled",
                        WideUnits.text(units),
                        asset);
            } else {
                wallets.add(new Held(WALLET, asset, units));
            }
        }
        return wallets;
    }
}
