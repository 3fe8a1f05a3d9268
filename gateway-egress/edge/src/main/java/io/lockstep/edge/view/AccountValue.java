package io.lockstep.edge.view;

import io.lockstep.edge.model.Decimal;
import io.lockstep.edge.model.Performance;
import io.lockstep.events.pnl.Pnl;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.Assets;
import io.lockstep.statemachine.engine.ledger.LedgerAccount;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.risk.Valuation;
import io.lockstep.statemachine.wire.Names;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The value of all accounts in one asset: their wallets, and the unrealised PnL of their derivatives. */
record AccountValue(String asset, long units, List<String> unpriced, List<Integer> unconfirmed) {
    /** Coins such as SHIB can exceed 64 bits, and are valued in parts. */
    private static final BigInteger PART_UNITS = BigInteger.ONE.shiftLeft(60);

    /** Empty until a venue has reported a balance. */
    static Optional<AccountValue> of(EngineState state) {
        final List<Shard> shards = Section.all(state.shards());
        final List<LedgerAccount> wallets = Accounts.ledgerAccounts(state).stream()
                .filter(each -> each.kind() == LedgerKind.WALLET)
                .toList();
        final Set<Integer> confirmed = wallets.stream()
                .filter(LedgerAccount::isOpened)
                .map(LedgerAccount::ownerId)
                .collect(Collectors.toSet());
        if (shards.isEmpty() || confirmed.isEmpty()) {
            return Optional.empty();
        }
        final int reportingId = state.valuation().reportingAssetId();
        final int inAssetId =
                reportingId == Assets.NONE ? shards.getFirst().instrument().settleAssetId() : reportingId;
        final Names names = new Names(state);
        final List<String> unpriced = new ArrayList<>();
        long total = 0;
        for (final Map.Entry<Integer, BigInteger> held :
                holdings(wallets, shards).entrySet()) {
            final long sum = Money.sum(total, convert(state, held.getKey(), held.getValue(), inAssetId));
            if (sum == Money.OVERFLOW) {
                unpriced.add(names.asset(held.getKey()));
            } else {
                total = sum;
            }
        }
        return Optional.of(new AccountValue(
                names.asset(inAssetId),
                total,
                unpriced,
                shards.stream()
                        .filter(shard -> !shard.isRetired())
                        .map(shard -> shard.account().accountId())
                        .distinct()
                        .filter(id -> !confirmed.contains(id))
                        .toList()));
    }

    /** Units by asset. A spot position is already in its wallet. */
    private static Map<Integer, BigInteger> holdings(List<LedgerAccount> wallets, List<Shard> shards) {
        final Map<Integer, BigInteger> holdings = new TreeMap<>();
        wallets.forEach(wallet -> holdings.merge(wallet.assetId(), Accounts.units(wallet), BigInteger::add));
        for (final Shard shard : shards) {
            final long openUnits = shard.instrument().kind().isSpot() ? 0 : Pnl.unrealisedUnits(shard);
            if (openUnits != Money.OVERFLOW) {
                holdings.merge(shard.instrument().settleAssetId(), BigInteger.valueOf(openUnits), BigInteger::add);
            }
        }
        holdings.values().removeIf(units -> units.signum() == 0);
        return holdings;
    }

    /** {@link Money#OVERFLOW} without a price. It bypasses the engine's valuation, which records what is read. */
    private static long convert(EngineState state, int assetId, BigInteger units, int inAssetId) {
        if (assetId == inAssetId) {
            return units.bitLength() < Long.SIZE ? units.longValue() : Money.OVERFLOW;
        }
        final Book book = state.books().rate(assetId, inAssetId);
        if (book == null) {
            return Money.OVERFLOW;
        }
        final long ticks = book.twiceMidTicks() > 0
                ? book.reportedTicks()
                : book.lastValuationTicks(state.clock().nowNs(), Valuation.STALE_AFTER_NS);
        final BigInteger parts = units.abs().divide(PART_UNITS).add(BigInteger.ONE);
        final long partValue = ticks == 0
                ? Money.OVERFLOW
                : book.instrument().valueUnits(ticks, units.divide(parts).longValue());
        return partValue == Money.OVERFLOW ? partValue : Money.multiply(partValue, parts.longValue());
    }

    boolean isComplete() {
        return unpriced.isEmpty() && unconfirmed.isEmpty();
    }

    Performance.Value describe() {
        return new Performance.Value(asset, Decimal.money(units), unpriced, unconfirmed);
    }
}
