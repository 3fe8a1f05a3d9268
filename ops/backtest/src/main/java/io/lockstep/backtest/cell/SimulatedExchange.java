package io.lockstep.backtest.cell;

import io.lockstep.codecs.venue.Exchange;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.venue.exchange.BacktestControls;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.Execution;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Listings;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** One exchange of a paper cell, with its own books, wallets, fees, latency and margin. */
final class SimulatedExchange {
    /** The venue keeps at least this many ended orders and trades, for the gateway's queries. */
    private static final int HISTORY = 1_024;

    private final VirtualLog log;
    private final Slots<SimulatedInstrument> instruments;
    private final PaperVenue venue;
    private final BacktestControls controls;
    private final Latency latency;
    private final AccountTerms terms;
    private final Map<String, Long> startUnits;
    private final MarginMonitor margins;
    private final Leverages leverages;
    private final DirectOrders direct;
    private final List<PaperSession> sessions = new ArrayList<>();
    private final Map<Listing, Long> liquidatedNs = new HashMap<>();
    private long trimmedAtOrders;
    private long liquidations;

    /** @param instruments those of all exchanges, which the cell adds later */
    SimulatedExchange(
            Exchange exchange, PaperCell.Settings settings, VirtualLog log, Slots<SimulatedInstrument> instruments) {
        this.log = log;
        this.instruments = instruments;
        latency = settings.latency().at(exchange.name());
        terms = settings.terms().at(exchange.name());
        startUnits = settings.startUnits().at(exchange.name());
        final Fees fees = settings.fees().at(exchange.name());
        final List<FeedInstrument> listed = settings.instruments().stream()
                .filter(each -> exchange.venues().contains(each.venue()))
                .toList();
        venue = PaperVenue.unwritten(log.nowNs(), Listings.inContracts(listed), fees, latency, startUnits);
        controls = venue.backtestControls();
        margins = new MarginMonitor(controls);
        leverages = new Leverages(terms, log.state(), instruments);
        direct = new DirectOrders(log, venue, fees, latency, instruments, margins, leverages);
        venue.listen(this::onExecution);
        venue.listenToFunding((account, income, _) -> {
            margins.onBooking();
            sessions.forEach(each -> each.onFunding(account, income));
        });
    }

    SimulatedInstrument instrument(FeedInstrument rules, Book engineBook) {
        final Market market = Objects.requireNonNull(Market.of(rules.venue()));
        final Listing listing = Objects.requireNonNull(venue.listings().find(market, rules.symbol()));
        return new SimulatedInstrument(this, venue.book(listing), engineBook, margins.add(listing));
    }

    PaperGateway openAccount(int accountId, Market market, DeferredOrders deferred) {
        final PaperGateway gateway = new PaperGateway(accountId, market, log, venue, deferred, direct, margins);
        sessions.add(gateway.session());
        if (!terms.hasCapital(market)) {
            CellSetup.withdraw(gateway.session().account(), market, startUnits);
        }
        return gateway;
    }

    private void onExecution(Execution execution) {
        if (execution.trade() != null) {
            instruments.get(execution.order().listing().instrumentId()).margin().onFill(log.nowNs());
        } else if (execution.kind() == Execution.Kind.NEW && execution.order().isForced()) {
            // A large position is closed by several orders at once, one for each margin bracket.
            final Long previousNs = liquidatedNs.put(execution.order().listing(), execution.timeNs());
            liquidations += previousNs == null || previousNs != execution.timeNs() ? 1 : 0;
        }
        for (int i = 0; i < sessions.size(); i++) {
            sessions.get(i).onExecution(execution);
        }
    }

    void trimHistory() {
        if (venue.orders().receivedCount() - trimmedAtOrders >= HISTORY) {
            trimmedAtOrders = venue.orders().receivedCount();
            controls.trimHistory(HISTORY);
        }
    }

    PaperVenue venue() {
        return venue;
    }

    BacktestControls controls() {
        return controls;
    }

    Latency latency() {
        return latency;
    }

    AccountTerms terms() {
        return terms;
    }

    Leverages leverages() {
        return leverages;
    }

    long liquidations() {
        return liquidations;
    }
}
