package io.lockstep.backtest.cell;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.UsdmSettings;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.listing.Listing;

/** Sets the leverage and the margin mode of a contract at the venue, as its owner would before an order. */
final class Leverages {
    private final AccountTerms terms;
    private final EngineState engine;
    private final Slots<SimulatedInstrument> instruments;

    Leverages(AccountTerms terms, EngineState engine, Slots<SimulatedInstrument> instruments) {
        this.terms = terms;
        this.engine = engine;
        this.instruments = instruments;
    }

    /** 0 if neither the strategy nor the user has chosen one. */
    double of(Shard shard) {
        if (shard.instrument().kind().isSpot()) {
            return 0;
        } else if (shard.leverageRequest().exists()) {
            return shard.leverage();
        }
        final double own = TradeDetails.of(engine)
                .map(details -> details.leverage(shard.shardId()))
                .orElse(0.0);
        return own > 0 ? own : terms.leverage();
    }

    void apply(PaperSession session, Shard shard) {
        final PaperAccount account = session.account();
        final double leverage = of(shard);
        if (leverage == 0) {
            return;
        }
        final SimulatedInstrument instrument =
                instruments.get(shard.instrument().instrumentId());
        if (shard.leverageRequest().exists()) { // the gateway has set it
            if (shard.marginMode() == MarginMode.ISOLATED) {
                instrument.margin().isolate(account, leverage);
            } else {
                instrument.margin().cross(account);
            }
            return;
        }
        final Listing listing = instrument.venueBook().listing();
        final UsdmSettings settings = account.settings();
        try {
            // A strategy that sets its own leverage also limits its own stakes, so the venue only has to allow them.
            settings.setLeverage(
                    listing,
                    Math.max((long) Math.ceil(leverage), terms.leverage() > 0 ? 1 : settings.lowestLeverage()));
        } catch (Refusal refusal) {
            throw new IllegalStateException("the paper venue rejected the leverage " + leverage, refusal);
        }
        if (terms.isIsolated()) {
            instrument.margin().isolate(account, leverage);
        }
        if (isHedgedLeg(shard)) { // the engine needs its real liquidation price
            shard.setMargin(terms.isIsolated() ? MarginMode.ISOLATED : MarginMode.CROSS, settings.leverage(listing));
            session.margins().setIsolated(listing, terms.isIsolated());
        }
    }

    private static boolean isHedgedLeg(Shard shard) {
        for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
            if (owner.hedge() != null) {
                return true;
            }
        }
        return false;
    }
}
