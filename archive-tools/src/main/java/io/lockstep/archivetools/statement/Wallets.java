package io.lockstep.archivetools.statement;

import io.lockstep.events.decode.EngineUnits;
import io.lockstep.events.pnl.Pnl;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.ledger.LedgerAccount;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.portfolio.OwnPosition;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.wire.Names;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The balances of the selected accounts, and their value. */
final class Wallets {
    /** One asset in one account. */
    record Key(int account, String asset) {
        static final Comparator<Key> ORDER =
                Comparator.comparingInt(Key::account).thenComparing(Key::asset);
    }

    private static final BigDecimal MAX_VALUE = BigDecimal.valueOf(10_000_000_000L);

    private final EngineState state;
    private final Selection selection;

    Wallets(EngineState state, Selection selection) {
        this.state = state;
        this.selection = selection;
    }

    /** Of all accounts, because a strategy's accounts are not known before it is defined. */
    Map<Key, BigDecimal> balances() {
        final Names names = new Names(state);
        final Map<Key, BigDecimal> balances = new TreeMap<>(Key.ORDER);
        for (int i = 0; i < state.ledger().size(); i++) {
            final LedgerAccount wallet = state.ledger().get(i);
            if (wallet.kind() == LedgerKind.WALLET) {
                balances.put(
                        new Key(wallet.ownerId(), names.asset(wallet.assetId())),
                        new BigDecimal(Names.balance(wallet)));
            }
        }
        return balances;
    }

    boolean isSelected(int accountId) {
        return selection.usesAccount(state, accountId);
    }

    /** The selected strategy if it has its own {@code capital}, which transfers do not change; otherwise null. */
    @Nullable
    StrategyPortfolio allocated() {
        final StrategySlot slot = selection.slot(state);
        final StrategyPortfolio portfolio = slot == null ? null : slot.portfolio();
        return portfolio != null && portfolio.funds().capitalUnits() > 0 ? portfolio : null;
    }

    private static long allocatedEquityUnits(StrategyPortfolio portfolio) {
        long sum = portfolio.funds().capitalUnits();
        for (final PortfolioLeg leg : portfolio.legs()) {
            final OwnPosition own = leg.position();
            sum += own.realisedUnits() + Pnl.unrealisedUnits(leg.shard(), own.units(), own.costUnits());
        }
        return sum;
    }

    /** The wallets at the mid price, and the unrealised PnL of derivatives. */
    long equityUnits(String asset) {
        final StrategyPortfolio allocated = allocated();
        if (allocated != null) {
            return allocatedEquityUnits(allocated);
        }
        long sum = 0;
        for (final Map.Entry<Key, BigDecimal> wallet : balances().entrySet()) {
            if (isSelected(wallet.getKey().account)) {
                sum += valueUnits(wallet.getValue(), wallet.getKey().asset, asset);
            }
        }
        return sum
                + Selection.shards(state)
                        .filter(shard -> !shard.instrument().kind().isSpot()
                                && shard.instrument().settleAsset().equals(asset)
                                && isSelected(shard.account().accountId()))
                        .mapToLong(Pnl::unrealisedUnits)
                        .sum();
    }

    /** The value of an amount in another asset, at the mid price; 0 if no instrument prices it. */
    long valueUnits(BigDecimal amount, String asset, String inAsset) {
        final BigDecimal value = asset.equals(inAsset) ? amount : amount.multiply(price(asset, inAsset));
        return EngineUnits.units(value.min(MAX_VALUE).max(MAX_VALUE.negate()));
    }

    private BigDecimal price(String asset, String inAsset) {
        for (int id = 0; id < state.books().end(); id++) {
            final Book book = state.books().find(id);
            if (book != null
                    && book.twiceMidTicks() > 0
                    && book.instrument().baseAsset().equals(asset)
                    && book.instrument().quoteAsset().equals(inAsset)) {
                return EngineUnits.price(book.instrument(), book.reportedTicks());
            }
        }
        return BigDecimal.ZERO;
    }
}
