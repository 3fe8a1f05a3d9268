package io.lockstep.simulation.model;

import static io.lockstep.simulation.model.Amounts.whole;

import io.lockstep.simulation.model.ModelLedger.LedgerKey;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Compares wallets and positions with what the venue reports. */
final class ModelReconciliation {
    private static final int BOOKINGS_KEPT = 2_048;
    private static final int FAILURES_TO_HALT = 3;
    private static final long MAX_WRAPS = 1_024;
    private static final BigInteger SMALL = whole(1_000);
    private static final BigInteger COIN = whole(100_000_000);
    private static final BigInteger MAX_ALLOWANCE = whole(1L << 60);

    private record Booking(long venueNs, Map<LedgerKey, BigInteger> changes) {}

    private final ModelWorld world;
    private final ModelChanges changes;
    private final Map<Integer, List<Booking>> bookings = new TreeMap<>();
    private final Map<LedgerKey, BigInteger> recentAllowance = new TreeMap<>();
    private final Map<LedgerKey, BigInteger> carriedAllowance = new TreeMap<>();
    private final Map<LedgerKey, Integer> failures = new TreeMap<>();

    private final Map<Integer, BigInteger> costUncertainty = new TreeMap<>();
    final Map<LedgerKey, Long> tolerances = new TreeMap<>();

    ModelReconciliation(ModelWorld world, ModelChanges changes) {
        this.world = world;
        this.changes = changes;
    }

    static LedgerKey wallet(int account, String asset) {
        return new LedgerKey(LedgerKind.WALLET, account, asset);
    }

    static LedgerKey contracts(ModelShard shard) {
        return new LedgerKey(LedgerKind.CONTRACTS, shard.id, shard.instrument.quantityAsset());
    }

    void onFill(ModelShard shard, Side side, Input.Report fill) {
        final BigInteger bought = shard.instrument.units(whole(fill.lots())).multiply(whole(side.sign()));
        shard.greatestTradeRank = Math.max(shard.greatestTradeRank, shard.rank(fill));
        if (shard.isLate(fill)) {
            costUncertainty.merge(
                    shard.id, shard.instrument.value(fill.price(), bought).abs().shiftLeft(1), BigInteger::add);
        } else if (world.position(shard).signum()
                != world.position(shard).subtract(bought).signum()) {
            costUncertainty.remove(shard.id);
        }
        onBooking(shard.account.id, fill.venueNs());
        if (!shard.instrument.isSpot() && !shard.instrument.isInverse()) {
            final BigInteger coins = shard.instrument.units(whole(fill.lots())).divide(COIN);
            allow(wallet(shard.account.id, shard.instrument.settleAsset()), coins.add(BigInteger.ONE));
        }
    }

    void onBooking(int account, long venueNs) {
        final Map<LedgerKey, BigInteger> changed = new TreeMap<>(world.ledger.lastPosted());
        changed.values().removeIf(amount -> amount.signum() == 0);
        changed.keySet().stream()
                .filter(key -> key.kind() == LedgerKind.WALLET)
                .forEach(key -> allow(key, BigInteger.TWO));
        final List<Booking> kept = bookings.computeIfAbsent(account, _ -> new ArrayList<>());
        kept.add(new Booking(venueNs, changed));
        if (kept.size() > BOOKINGS_KEPT) {
            kept.removeFirst();
        }
    }

    private void allow(LedgerKey wallet, BigInteger units) {
        recentAllowance.merge(wallet, units, (before, more) -> before.add(more).min(MAX_ALLOWANCE));
    }

    private BigInteger allowance(LedgerKey key) {
        return recentAllowance
                .getOrDefault(key, BigInteger.ZERO)
                .add(carriedAllowance.getOrDefault(key, BigInteger.ZERO));
    }

    BigInteger tolerance(LedgerKey wallet) {
        final Long own = tolerances.get(wallet);
        if (own != null) {
            return whole(own);
        }
        final ModelScope scope = world.accountScopes.get(wallet.owner());
        final BigInteger shared = whole(scope == null ? 0 : Math.max(0, scope.limit(RiskLimit.DIFFERENCE_UNITS)));
        final boolean settlesAll = world.shards.values().stream()
                .filter(shard -> shard.account.id == wallet.owner())
                .allMatch(shard -> shard.instrument.settleAsset().equals(wallet.asset()));
        return settlesAll ? shared : shared.min(SMALL);
    }

    /** Of open derivative positions with fills that were booked out of order. */
    private BigInteger costUncertainty(LedgerKey wallet) {
        return world.shards.values().stream()
                .filter(shard ->
                        wallet(shard.account.id, shard.instrument.settleAsset()).equals(wallet))
                .filter(shard ->
                        !shard.instrument.isSpot() && world.position(shard).signum() != 0)
                .map(shard -> costUncertainty.getOrDefault(shard.id, BigInteger.ZERO))
                .reduce(BigInteger.ZERO, BigInteger::add)
                .min(MAX_ALLOWANCE);
    }

    private boolean isUnopened(LedgerKey key) {
        return key.kind() == LedgerKind.WALLET && !world.ledger.isOpened(key.owner(), key.asset());
    }

    private boolean differs(LedgerKey key, BigInteger difference) {
        final BigInteger permitted = key.kind() == LedgerKind.WALLET
                ? tolerance(key).add(allowance(key)).add(costUncertainty(key))
                : BigInteger.ZERO;
        return !isUnopened(key) && difference.abs().compareTo(permitted) > 0;
    }

    private void agree(LedgerKey key, BigInteger difference) {
        world.differences.found(key, difference);
        failures.remove(key);
        final boolean mayBeCost =
                difference.signum() != 0 && costUncertainty(key).signum() > 0;
        if (!mayBeCost && difference.abs().compareTo(allowance(key)) <= 0) {
            world.differences.found(key, BigInteger.ZERO);
            if (difference.signum() != 0) {
                world.ledger
                        .move(new LedgerKey(LedgerKind.ROUNDING, key.owner(), key.asset()), key, difference)
                        .post();
            }
            final BigInteger left = recentAllowance
                    .getOrDefault(key, BigInteger.ZERO)
                    .add(carriedAllowance.getOrDefault(key, BigInteger.ZERO).min(SMALL))
                    .subtract(difference.abs());
            carriedAllowance.put(key, left.max(BigInteger.ZERO));
            recentAllowance.remove(key);
        }
    }

    private void open(LedgerKey wallet, BigInteger atVenue) {
        final LedgerKey capital = new LedgerKey(LedgerKind.CAPITAL, wallet.owner(), wallet.asset());
        while (!world.ledger.balance(wallet).equals(atVenue)) {
            world.ledger
                    .move(capital, wallet, ModelLedger.clamp(atVenue.subtract(world.ledger.balance(wallet))))
                    .post();
        }
        world.ledger.setOpened(wallet.owner(), wallet.asset());
    }

    void haltShards(ModelAccount account) {
        world.shards.values().stream().filter(shard -> shard.account == account).forEach(changes::haltWithAccount);
    }

    private void halt(ModelAccount account, LedgerKey key) {
        if (key.kind() == LedgerKind.WALLET) {
            haltShards(account);
        } else {
            changes.haltWithAccount(Objects.requireNonNull(world.shards.get(key.owner())));
        }
    }

    private void compare(ModelAccount account, LedgerKey key, BigInteger atVenue) {
        final BigInteger difference = atVenue.subtract(world.ledger.balance(key));
        if (isUnopened(key)) {
            open(key, atVenue);
        } else if (differs(key, difference)) {
            world.differences.found(key, difference);
            halt(account, key);
        } else {
            agree(key, difference);
        }
    }

    RejectReason balance(int session, Input.Balance report) {
        final ModelAccount account = world.accounts.get(report.account());
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (!account.isHeldBy(session, report.epoch())) {
            return RejectReason.NOT_LEASE_HOLDER;
        }
        if (report.settled()) {
            confirm(account);
        }
        if (report.amount() == Long.MIN_VALUE || report.asset().isEmpty()) {
            return RejectReason.INVALID_VALUE;
        }
        if (report.settled()) {
            compare(account, wallet(account.id, report.asset()), whole(report.amount()));
        }
        return RejectReason.NONE;
    }

    RejectReason position(int session, Input.PositionTold report) {
        final ModelShard shard = world.shards.get(report.shard());
        if (shard == null) {
            return RejectReason.UNKNOWN_SHARD;
        }
        if (!shard.account.isHeldBy(session, report.epoch())) {
            return RejectReason.NOT_LEASE_HOLDER;
        }
        if (report.settled()) {
            confirm(shard.account);
        }
        final BigInteger units = shard.instrument.units(whole(report.lots()));
        if (!Amounts.fits(units)) {
            return RejectReason.INVALID_VALUE;
        }
        if (report.settled() && !shard.instrument.isSpot()) {
            compare(shard.account, contracts(shard), units);
        } else if (report.settled() && !world.positionLots(shard).equals(whole(report.lots()))) {
            changes.haltWithAccount(shard);
        }
        return RejectReason.NONE;
    }

    RejectReason sample(int session, Input.Sample sample) {
        final ModelAccount account = world.accounts.get(sample.account());
        if (account == null) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        if (!account.isHeldBy(session, sample.epoch())) {
            return RejectReason.NOT_LEASE_HOLDER;
        }
        final Map<LedgerKey, BigInteger> atVenue = new LinkedHashMap<>();
        for (final Input.Held held : sample.holdings()) {
            final RejectReason reason = read(account, held, atVenue);
            if (reason != RejectReason.NONE) {
                return reason;
            }
        }
        judge(account, sample, atVenue);
        return RejectReason.NONE;
    }

    private void confirm(ModelAccount account) {
        world.total.unconfirmedAccounts.remove(account.id);
        account.mayLackFills = false;
    }

    private RejectReason read(ModelAccount account, Input.Held held, Map<LedgerKey, BigInteger> atVenue) {
        if (held.shard() == Input.Held.WALLET) {
            final BigInteger units = whole(held.wraps()).shiftLeft(Long.SIZE).add(whole(held.amount()));
            final boolean isValid = !held.asset().isEmpty() && held.wraps() >= 0 && held.wraps() <= MAX_WRAPS;
            return isValid && atVenue.put(wallet(account.id, held.asset()), units) == null
                    ? RejectReason.NONE
                    : RejectReason.INVALID_VALUE;
        }
        final ModelShard shard = world.shards.get(held.shard());
        if (shard == null || shard.account != account) {
            return RejectReason.UNKNOWN_SHARD;
        }
        final BigInteger units = shard.instrument.units(whole(held.amount()));
        final boolean isValid = !shard.instrument.isSpot() && Amounts.fits(units) && held.wraps() == 0;
        return isValid && atVenue.put(contracts(shard), units) == null ? RejectReason.NONE : RejectReason.INVALID_VALUE;
    }

    /** Replays the uncertain bookings forwards, in the venue's order, and keeps the moment that fits the sample best. */
    private void judge(ModelAccount account, Input.Sample sample, Map<LedgerKey, BigInteger> atVenue) {
        final List<Booking> kept = bookings.getOrDefault(account.id, List.of());
        final List<Booking> uncertain =
                new ArrayList<>(kept.subList((int) Math.max(0, kept.size() - sample.uncertain()), kept.size()));
        uncertain.sort(Comparator.comparingLong(Booking::venueNs));
        final Map<LedgerKey, BigInteger> differences = new TreeMap<>();
        atVenue.forEach((key, units) -> differences.put(key, units.subtract(world.ledger.balance(key))));
        final Iterator<Map<LedgerKey, BigInteger>> moments =
                moments(differences, uncertain).iterator();
        Map<LedgerKey, BigInteger> best = moments.next();
        for (final Booking booking : uncertain) {
            differences.putAll(moments.next());
            final boolean isBeforeSample = booking.venueNs <= sample.venueNs();
            final int order = Comparator.comparingLong(this::count)
                    .thenComparing(this::rounding)
                    .compare(differences, best);
            if (order < 0 || (order == 0 && isBeforeSample)) {
                best = new TreeMap<>(differences);
            }
        }
        final boolean matches = count(best) == 0;
        if (matches && !atVenue.isEmpty()) {
            confirm(account);
        }
        if (!matches && sample.uncertain() > BOOKINGS_KEPT) {
            return;
        }
        for (final Map.Entry<LedgerKey, BigInteger> held : atVenue.entrySet()) {
            final LedgerKey key = held.getKey();
            final BigInteger difference = Objects.requireNonNull(best.get(key));
            if (isUnopened(key)) {
                if (uncertain.stream().noneMatch(booking -> booking.changes.containsKey(key))) {
                    open(key, held.getValue());
                }
            } else if (matches) {
                agree(key, difference);
            } else if (failures.merge(key, 1, Integer::sum) >= FAILURES_TO_HALT) {
                if (differs(key, difference)) {
                    world.differences.found(key, difference);
                    halt(account, key);
                } else if (uncertain.stream().noneMatch(booking -> booking.changes.containsKey(key))) {
                    world.differences.found(key, difference);
                }
            }
        }
    }

    /** The differences before each booking, and now. One that does not fit 64 bits is not traced further back. */
    private static List<Map<LedgerKey, BigInteger>> moments(Map<LedgerKey, BigInteger> now, List<Booking> uncertain) {
        final List<Map<LedgerKey, BigInteger>> moments = new ArrayList<>(List.of(new TreeMap<>(now)));
        for (final Booking booking : uncertain.reversed()) {
            final Map<LedgerKey, BigInteger> before = new TreeMap<>(moments.getLast());
            booking.changes.forEach((key, units) -> before.computeIfPresent(
                    key, (_, sum) -> sum.abs().compareTo(whole(Long.MAX_VALUE)) < 0 ? sum.add(units) : sum));
            moments.add(before);
        }
        return moments.reversed();
    }

    private BigInteger rounding(Map<LedgerKey, BigInteger> differences) {
        return differences.entrySet().stream()
                .filter(each -> !isUnopened(each.getKey()))
                .map(each -> each.getValue().abs().min(allowance(each.getKey())))
                .reduce(BigInteger.ZERO, BigInteger::add)
                .min(MAX_ALLOWANCE);
    }

    private long count(Map<LedgerKey, BigInteger> differences) {
        return differences.entrySet().stream()
                .filter(each -> differs(each.getKey(), each.getValue()))
                .count();
    }
}
