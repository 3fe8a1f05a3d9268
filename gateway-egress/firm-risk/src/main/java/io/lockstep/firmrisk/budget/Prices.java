package io.lockstep.firmrisk.budget;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.budget.BudgetLine;
import io.lockstep.statemachine.engine.ledger.Assets;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.Instrument;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The last prices in a cell's books, in the firm's currency. They value what the venues report; budgets themselves are integers. */
final class Prices {
    private static final double ONE = 1e8;

    /** Enough lots that the value of a very cheap one is not rounded away. */
    private static final long LOTS = 1_000_000;

    /**
     * What one of a holding is worth: one of an asset, or one of an instrument's quantity.
     *
     * @param value NaN while the cell has no price
     */
    record Price(String baseAsset, double value) {}

    private final Map<String, Price> assets = new HashMap<>();
    private final Map<String, Price> instruments = new HashMap<>();

    Prices(EngineState state, String currency) {
        final boolean converts = state.valuation().reportingAssetId() != Assets.NONE;
        for (int id = 0; id < state.books().end(); id++) {
            final Book book = state.books().find(id);
            if (book != null && (converts || book.instrument().settleAsset().equals(currency))) {
                add(book.instrument(), lotValue(state, book));
            }
        }
    }

    private static double lotValue(EngineState state, Book book) {
        final Instrument instrument = book.instrument();
        final long ticks = state.valuation().lastTicks(book);
        for (long lots = LOTS; ticks > 0 && lots > 0; lots /= 1_000) {
            final long quantity = Money.multiply(lots, instrument.unitsPerLot());
            final long settled = quantity == Money.OVERFLOW ? quantity : instrument.valueUnits(ticks, quantity);
            final long units = state.valuation().inReporting(instrument.settleAssetId(), settled, true);
            if (units != Money.OVERFLOW) {
                return Math.abs(units) / ONE / lots;
            }
        }
        return Double.NaN;
    }

    private void add(Instrument instrument, double lotValue) {
        final String asset = instrument.baseAsset();
        instruments.put(
                instrument.venue() + instrument.symbol(),
                new Price(asset, lotValue / Math.pow(10, instrument.quantityExponent())));
        final Price known = assets.get(asset);
        if (!instrument.kind().isInverse() && (known == null || Double.isNaN(known.value))) {
            assets.put(asset, new Price(asset, lotValue * ONE / instrument.unitsPerLot()));
        }
    }

    /** Null if the cell has no instrument for it. */
    @Nullable
    Price of(Holding holding) {
        return holding.isWallet() ? assets.get(holding.name()) : instruments.get(holding.venue() + holding.name());
    }

    /** 0 if it is unknown. */
    long unitsOf(String asset) {
        final Price price = assets.get(asset);
        return price == null ? 0 : Math.min(Math.round(price.value * ONE), BudgetLine.MAX_UNITS);
    }
}
