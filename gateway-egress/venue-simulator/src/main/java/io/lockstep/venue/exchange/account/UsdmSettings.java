package io.lockstep.venue.exchange.account;

import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Listings;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.PositionSide;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** An account's USD-M settings.  */
public final class UsdmSettings {
    public static final int LEVERAGE_MAX = 125;
    private static final int LEVERAGE = 20;

    private final Map<Listing, Integer> leverages = new HashMap<>();
    private final Map<Listing, Boolean> isolated = new HashMap<>();
    private final Set<Listing> valuedAtCost = new HashSet<>();

    private int lowestLeverage = LEVERAGE;
    private boolean isHedged;

    UsdmSettings() {}

    /** Whether each contract has two positions, a long and a short one. */
    public boolean isHedged() {
        return isHedged;
    }

    /** An order came to life: it tells the mode, also when a ledger is read back, which holds no settings. */
    public void onOrder(PositionSide side) {
        isHedged = side != PositionSide.BOTH;
    }

    /** @param holdings all of USD-M: nothing may be open while the mode changes */
    public void setHedged(boolean newHedged, List<Holding> holdings) throws Refusal {
        if (newHedged == isHedged) {
            throw new Refusal(VenueError.USDM_POSITION_MODE_SAME);
        }
        for (final Holding holding : holdings) {
            if (!holding.open().isEmpty()) {
                throw new Refusal(VenueError.USDM_POSITION_MODE_ORDERS);
            }
            if (!holding.isFlat()) {
                throw new Refusal(VenueError.USDM_POSITION_MODE_POSITION);
            }
        }
        isHedged = newHedged;
    }

    public int leverage(Listing listing) {
        return leverages.getOrDefault(listing, LEVERAGE);
    }

    /** No contract has a lower leverage. */
    public int lowestLeverage() {
        return lowestLeverage;
    }

    public boolean isIsolated(Listing listing) {
        return isolated.getOrDefault(listing, false);
    }

    public boolean isValuedAtCost(Listing listing) {
        return valuedAtCost.contains(listing);
    }

    /** For a backtest, which liquidates isolated positions itself: their unrealised PnL does not change the available margin. */
    public void setValuedAtCost(Listing listing, boolean isValuedAtCost) {
        if (isValuedAtCost) {
            valuedAtCost.add(listing);
        } else {
            valuedAtCost.remove(listing);
        }
    }

    public void setLeverage(Listing listing, long leverage) throws Refusal {
        if (leverage < 1 || leverage > LEVERAGE_MAX) {
            throw new Refusal(VenueError.USDM_INVALID_LEVERAGE);
        }
        leverages.put(listing, (int) leverage);
        lowestLeverage = leverages.values().stream().reduce(LEVERAGE, Math::min);
    }

    public void setMarginType(Holding holding, String type) throws Refusal {
        final boolean isIsolated = type.equals("ISOLATED");
        if (!isIsolated && !type.equals("CROSSED")) {
            throw new Refusal(VenueError.illegal("marginType", "ISOLATED, CROSSED"));
        }
        if (isIsolated == isIsolated(holding.listing())) {
            throw new Refusal(VenueError.USDM_MARGIN_TYPE_SAME);
        }
        if (!holding.open().isEmpty()) {
            throw new Refusal(VenueError.USDM_MARGIN_TYPE_ORDERS);
        }
        if (!holding.isFlat()) {
            throw new Refusal(VenueError.USDM_MARGIN_TYPE_POSITION);
        }
        isolated.put(holding.listing(), isIsolated);
    }

    void restore(Listings listings, Fact.Margined margin) {
        final Listing listing = listings.find(Market.USDM, margin.symbol());
        if (listing != null) {
            isolated.put(listing, margin.isIsolated());
            leverages.put(listing, Math.clamp(margin.leverage(), 1, LEVERAGE_MAX));
            lowestLeverage = leverages.values().stream().reduce(LEVERAGE, Math::min);
        }
    }
}
