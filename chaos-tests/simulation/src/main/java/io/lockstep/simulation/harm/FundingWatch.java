package io.lockstep.simulation.harm;

import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.TradedMarket;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.venue.exchange.account.FundingPayments;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Checks that each owner gets the rate times the position that it held at the venue's funding time. */
final class FundingWatch {
    /** A trade this near to the payment may count on either side of it, because venues report milliseconds. */
    private static final long UNCERTAIN_NS = 2 * VirtualTime.MS;

    private static final long ROUNDING_UNITS = 20;

    private record Change(Owner owner, long timeNs, long units) {}

    private final Evidence evidence;
    private final List<Change> changes = new ArrayList<>();
    private final Map<Owner, Long> bookedUnits = new HashMap<>();
    private long uncheckedUntilNs;

    FundingWatch(Evidence evidence) {
        this.evidence = evidence;
    }

    void onStep(Step step) {
        final PnlWatch pnl = evidence.pnl();
        final long nowNs = step.state().clock().nowNs();
        final long timeNs = step.output(new FillAppliedDecoder(), _ -> true)
                .map(each -> evidence.fills().of(each).timeNs())
                .orElse(nowNs);
        for (Owner owner : pnl.owners()) {
            if (pnl.change(owner) != 0) {
                changes.add(new Change(owner, timeNs, pnl.change(owner)));
            }
            if (pnl.fundingUnits(owner) != 0 && step.isChecked()) {
                bookedUnits.merge(owner, pnl.fundingUnits(owner), Long::sum);
            }
        }
        uncheckedUntilNs = step.isChecked() ? uncheckedUntilNs : evidence.nowNs();
    }

    /** To be called when the venues have reported all trades and payments. */
    void finish() {
        for (Owner owner : evidence.pnl().owners()) {
            final TradedMarket market =
                    evidence.markets().get(evidence.world().market().instrument(owner.shardId()));
            double dueUnits = 0;
            double toleranceUnits = 0;
            for (FundingPayments.Paid paid :
                    evidence.world().venue(market).exchange().funding().history()) {
                if (paid.listing().instrumentId() == market.id()) {
                    final double perUnit =
                            -paid.ratePpb() / 1e9 * (double) paid.markTicks() / (double) market.ticksPerUsdt();
                    dueUnits += perUnit * (double) unitsAt(owner, paid.timeNs());
                    toleranceUnits += Math.abs(perUnit * uncertainUnits(owner, paid.timeNs())) + ROUNDING_UNITS;
                }
            }
            final long units = bookedUnits.getOrDefault(owner, 0L);
            if (Math.abs((double) units - dueUnits) > toleranceUnits) {
                evidence.fail(
                        Checker.ACCOUNTED,
                        owner + " has " + units + " units of funding, but its positions at the funding times earned "
                                + (long) dueUnits);
            }
        }
    }

    private double uncertainUnits(Owner owner, long timeNs) {
        if (timeNs <= uncheckedUntilNs) {
            // Level 10 kept no positions of the past, so a payment from before a level raise may go to any owner.
            return 2.0 * largestUnits(each -> each.shardId() == owner.shardId());
        }
        final long netUnits = evidence.pnl().sum(owner.shardId(), each -> unitsAt(each, timeNs));
        // The payment is for the net position, so each owner's part also depends on the others' trades.
        final double netChange = (double) evidence.pnl().sum(owner.shardId(), each -> changeAround(each, timeNs));
        if (netUnits == 0 || !evidence.fills().hasFunding(evidence.market(owner).id(), timeNs)) {
            // The venue pays nothing, and so reports no time. Or it has just liquidated the position, and the operator
            // gets the payment.
            return 2.0 * (largestUnits(owner::equals) + netChange);
        }
        return (double) changeAround(owner, timeNs)
                + (double) Math.abs(unitsAt(owner, timeNs)) * (0.01 + 2 * netChange / (double) Math.abs(netUnits));
    }

    /** An exchange books the funding of a whole hour up to a minute later, so such a payment may also be for the positions at that hour. */
    private long changeAround(Owner owner, long timeNs) {
        final long hourNs = timeNs - timeNs % (3_600 * VirtualTime.SECOND);
        final boolean mayBeLate = timeNs - hourNs <= 60 * VirtualTime.SECOND
                && evidence.pnl().sum(owner.shardId(), each -> unitsAt(each, hourNs - 1)) != 0;
        final long nearNs =
                UNCERTAIN_NS + evidence.fills().clockErrorNs(evidence.world().venue(evidence.market(owner)));
        return changes.stream()
                        .filter(each -> each.owner.equals(owner) && Math.abs(each.timeNs - timeNs) <= nearNs)
                        .mapToLong(each -> Math.abs(each.units))
                        .sum()
                + (mayBeLate ? Math.abs(unitsAt(owner, timeNs) - unitsAt(owner, hourNs - 1)) : 0);
    }

    private double largestUnits(Predicate<Owner> owners) {
        return (double) changes.stream()
                .filter(each -> owners.test(each.owner))
                .mapToLong(each -> Math.abs(unitsAt(each.owner, each.timeNs)))
                .max()
                .orElse(0);
    }

    private long unitsAt(Owner owner, long timeNs) {
        return changes.stream()
                .filter(each -> each.owner.equals(owner) && each.timeNs <= timeNs)
                .mapToLong(Change::units)
                .sum();
    }
}
