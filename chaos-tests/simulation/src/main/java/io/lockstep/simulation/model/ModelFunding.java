package io.lockstep.simulation.model;

import static io.lockstep.simulation.model.Amounts.whole;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A shard's funding, divided by what its owners held at the venue's time. Every change of a position is kept. */
final class ModelFunding {
    private static final int REVISED_PAYMENTS = 8;
    private static final long MINUTE_NS = 60_000_000_000L;
    private static final long HOUR_NS = 60 * MINUTE_NS;
    private static final long USUAL_PPB = 3_000_000;

    private record Change(long timeNs, int owner, BigInteger units) {}

    /** @param amount 0 for a funding time that only the market data has announced */
    private record Payment(long timeNs, long amount, long ratePpb, long mark) {}

    private final ModelShard shard;
    private final List<Change> changes = new ArrayList<>();
    private final List<Payment> payments = new ArrayList<>();

    ModelFunding(ModelShard shard) {
        this.shard = shard;
    }

    void onPositions(ModelWorld world, long timeNs) {
        final Map<Integer, BigInteger> now = new TreeMap<>(Map.of(ModelWorld.OPERATORS, world.position(shard)));
        world.strategies.values().stream().filter(each -> each.shard == shard).forEach(each -> {
            now.put(each.id, each.units());
            now.merge(ModelWorld.OPERATORS, each.units(), BigInteger::subtract);
        });
        changes.forEach(change -> now.merge(change.owner, change.units.negate(), BigInteger::add));
        final boolean isLater = payments.stream().anyMatch(each -> each.timeNs == timeNs)
                && payments.stream().noneMatch(each -> each.timeNs == timeNs && lacksPosition(each));
        final long changeNs = timeNs + (isLater ? 1 : 0);
        payments.stream().filter(each -> each.timeNs >= changeNs).forEach(each -> book(world, each, -1));
        now.forEach((owner, units) -> changes.add(new Change(changeNs, owner, units)));
        payments.stream().filter(each -> each.timeNs >= changeNs).forEach(each -> book(world, each, 1));
    }

    void onPayment(ModelWorld world, long timeNs, long amount) {
        final @Nullable Payment last = payments.isEmpty() ? null : payments.getLast();
        if (last != null && last.amount == 0 && last.timeNs == scheduledNs(timeNs)) {
            book(world, payments.removeLast(), -1);
            add(world, dated(timeNs, amount, last.ratePpb, last.mark));
        } else {
            add(world, dated(timeNs, amount, ratePpb(timeNs), shard.instrument.mark));
        }
    }

    void onFundingTime(ModelWorld world, long timeNs, long ratePpb) {
        if (payments.isEmpty() || scheduledNs(payments.getLast().timeNs) < timeNs) {
            add(world, new Payment(timeNs, 0, ratePpb, shard.instrument.mark));
        }
    }

    long ratePpb(long timeNs) {
        return payments.reversed().stream()
                .filter(each -> each.timeNs > 0 && scheduledNs(each.timeNs) == scheduledNs(timeNs))
                .map(Payment::ratePpb)
                .findFirst()
                .orElse(shard.instrument.fundingPpb);
    }

    int paidSide(long timeNs) {
        return held(held(timeNs, 0).signum() != 0 ? timeNs : scheduledNs(timeNs) - 1, 0)
                .signum();
    }

    private Payment dated(long timeNs, long amount, long ratePpb, long mark) {
        final Payment payment = new Payment(timeNs, amount, ratePpb, mark);
        final boolean isLater = error(payment, timeNs + 1).compareTo(error(payment, timeNs)) < 0;
        return isLater ? new Payment(timeNs + 1, amount, ratePpb, mark) : payment;
    }

    private boolean lacksPosition(Payment payment) {
        return payment.amount != 0 && paidSide(payment.timeNs) == 0;
    }

    private void add(ModelWorld world, Payment payment) {
        payments.add(payment);
        if (payments.size() > REVISED_PAYMENTS) {
            payments.removeFirst();
        }
        book(world, payment, 1);
    }

    private void book(ModelWorld world, Payment payment, int sign) {
        final long earlierNs = scheduledNs(payment.timeNs) - 1;
        final boolean isEarlier = payment.amount != 0
                && held(earlierNs, 0).signum() != 0
                && (held(payment.timeNs, 0).signum() == 0
                        || error(payment, earlierNs).compareTo(error(payment, payment.timeNs)) < 0);
        final long timeNs = isEarlier ? earlierNs : payment.timeNs;
        final int side = isAmplified(payment, timeNs) ? ((payment.amount < 0) == (payment.ratePpb >= 0) ? 1 : -1) : 0;
        final BigInteger all = held(timeNs, side);
        BigInteger units = BigInteger.ZERO;
        BigInteger divided = BigInteger.ZERO;
        for (var each : positions(timeNs).entrySet()) {
            final ModelProber strategy = world.strategies.get(each.getKey());
            if (strategy != null && each.getValue().signum() * side >= 0) {
                units = units.add(each.getValue());
                final BigInteger total = all.signum() != 0
                        ? orZero(whole(payment.amount).multiply(units).divide(all))
                        : payment.amount == 0 ? received(payment, units, payment.ratePpb) : BigInteger.ZERO;
                strategy.realised =
                        strategy.realised.add(total.subtract(divided).multiply(whole(sign)));
                divided = total;
            }
        }
    }

    private boolean isAmplified(Payment payment, long timeNs) {
        final BigInteger most = received(payment, held(timeNs, 0), Math.max(USUAL_PPB, 4 * Math.abs(payment.ratePpb)));
        return held(timeNs, 1).signum() != 0
                && held(timeNs, -1).signum() != 0
                && whole(payment.amount).abs().compareTo(most.abs()) > 0
                && (payment.mark != 0 || held(timeNs, 0).signum() == 0);
    }

    private BigInteger error(Payment payment, long timeNs) {
        return whole(payment.amount)
                .subtract(received(payment, held(timeNs, 0), payment.ratePpb))
                .abs();
    }

    private BigInteger received(Payment payment, BigInteger units, long ratePpb) {
        final BigInteger value = payment.mark == 0 ? BigInteger.ZERO : shard.instrument.value(payment.mark, units);
        return orZero(
                orZero(value).abs().multiply(whole(-units.signum() * ratePpb)).divide(whole(1_000_000_000)));
    }

    private Map<Integer, BigInteger> positions(long timeNs) {
        final Map<Integer, BigInteger> positions = new TreeMap<>();
        changes.stream()
                .filter(each -> each.timeNs <= timeNs)
                .forEach(each -> positions.merge(each.owner, each.units, BigInteger::add));
        return positions;
    }

    /** @param side 1 for the long positions, -1 for the short ones, 0 for all */
    private BigInteger held(long timeNs, int side) {
        return positions(timeNs).values().stream()
                .filter(each -> each.signum() * side >= 0)
                .reduce(BigInteger.ZERO, BigInteger::add);
    }

    private static long scheduledNs(long timeNs) {
        return timeNs % HOUR_NS <= MINUTE_NS ? timeNs - timeNs % HOUR_NS : timeNs;
    }

    private static BigInteger orZero(BigInteger amount) {
        return Amounts.fits(amount) ? amount : BigInteger.ZERO;
    }
}
