package io.lockstep.cell.account;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.gatewayegress.GatewayConfig;
import io.lockstep.gatewayegress.GatewayConfig.Environment;
import io.lockstep.gatewayegress.VenueVisit;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.AccountReview.Terms;
import io.lockstep.gatewayegress.venue.SessionFigures;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Looks at an account: first whether it can be reached at all, then how it is set, then whether the cell fits. */
final class AccountCheck implements AutoCloseable {
    private static final int UNIT_EXPONENT = -8;
    private static final double NS_PER_MS = 1e6;

    private final GatewayConfig config;
    private final GatewayConfig.Account account;
    private final CellConfig cell;
    private final AccountReport report;
    private final VenueVisit visit;
    private final VenueRules rules;

    AccountCheck(GatewayConfig config, GatewayConfig.Account account, CellConfig cell, AccountReport report)
            throws IOException {
        this.config = config;
        this.account = account;
        this.cell = cell;
        this.report = report;
        visit = new VenueVisit(config, account);
        final boolean isDemo = account.isOkx() && config.environment() == Environment.TESTNET;
        rules = new VenueRules(visit, Venue.valueOf(account.venue().name()), isDemo);
    }

    /**
     * Everything that is found out is in the report.
     *
     * @param placesOrder whether one is placed, far from the market, and cancelled
     * @throws IOException that says why no more could be found out
     */
    void run(boolean placesOrder) throws IOException {
        report.fact("address", config.hosts(account).rest());
        final List<CellConfig.Shard> shards = cell.shards().stream()
                .filter(each -> each.accountId() == account.id())
                .toList();
        if (shards.isEmpty()) {
            report.problem("no shard of cell.conf trades for account " + account.id() + ": is --cell the right file?");
        }
        final List<FeedInstrument> instruments = rules.of(wanted(shards));
        final List<VenueShard> venueShards = new ArrayList<>();
        instruments.forEach(each -> venueShards.add(venueShard(each)));
        visit.connect(venueShards);
        lookAtSession();
        final SettingsCheck settings = new SettingsCheck(visit, account, config.environment(), report);
        settings.checkPermissions();
        if (!settings.checkModes()) {
            return;
        }
        lookAtHoldings(settings);
        for (final CellConfig.Shard shard : shards) {
            lookAtShard(shard, instruments, placesOrder);
        }
    }

    private List<InstrumentKey> wanted(List<CellConfig.Shard> shards) {
        return cell.instruments().stream()
                .filter(each -> shards.stream().anyMatch(shard -> shard.instrumentId() == each.id()))
                .map(CellConfig.Instrument::key)
                .toList();
    }

    private VenueShard venueShard(FeedInstrument instrument) {
        return new VenueShard(
                instrument.instrumentId(),
                instrument.instrumentId(),
                account.venue(),
                instrument.symbol(),
                instrument.priceExponent(),
                instrument.quantityExponent(),
                PositionSide.NET,
                instrument.baseAsset(),
                instrument.quoteAsset(),
                instrument.terms().settleAsset(),
                0);
    }

    private void lookAtSession() {
        final SessionFigures figures = visit.figures();
        report.fact("clock ahead ms", String.format("%.1f", figures.clockOffsetNs() / NS_PER_MS));
        report.fact("used weight", figures.usedWeight() + " of " + figures.weightLimit());
    }

    private void lookAtHoldings(SettingsCheck settings) throws IOException {
        final List<VenueBalance> balances =
                visit.ask("balances", (session, nowNs, then) -> session.balances(nowNs, then));
        settings.checkCreditsMode(balances);
        for (final VenueBalance balance : balances) {
            if (balance.walletUnits() != 0) {
                final Map<String, String> entry = new LinkedHashMap<>();
                entry.put("asset", balance.asset());
                entry.put("wallet", Decimals.text(balance.walletUnits(), UNIT_EXPONENT));
                entry.put("available", Decimals.text(balance.availableUnits(), UNIT_EXPONENT));
                report.entry("balances", entry);
            }
        }
        if (balances.stream().allMatch(each -> each.availableUnits() <= 0)) {
            report.problem("nothing is available on the account: transfer something to it");
        }
        final List<VenuePosition> positions =
                visit.ask("positions", (session, nowNs, then) -> session.positions(nowNs, then));
        for (final VenuePosition position : positions) {
            if (position.quantityUnits() != 0) {
                final Map<String, String> entry = new LinkedHashMap<>();
                entry.put("symbol", position.symbol());
                entry.put("quantity", Decimals.text(position.quantityUnits(), UNIT_EXPONENT));
                report.entry("positions", entry);
                report.warning("there is a position in " + position.symbol()
                        + " that the cell did not make: a new cell halts its shard because of it. Close it first");
            }
        }
    }

    private void lookAtShard(CellConfig.Shard shard, List<FeedInstrument> instruments, boolean placesOrder)
            throws IOException {
        final FeedInstrument instrument = instruments.stream()
                .filter(each -> each.instrumentId() == shard.instrumentId())
                .findFirst()
                .orElse(null);
        if (instrument == null) {
            report.problem("shard " + shard.id() + " trades " + symbol(shard) + ", which " + account.venue()
                    + " does not list");
            return;
        }
        final VenueShard at = venueShard(instrument);
        final Terms terms =
                visit.ask("fees", (session, nowNs, then) -> session.review().terms(nowNs, at, then));
        final List<VenueOrder> open =
                visit.ask("open orders", (session, nowNs, then) -> session.openOrders(nowNs, at, then));
        final BigDecimal price = new BigDecimal(rules.lastPrice(instrument.symbol()));
        final Map<String, String> entry = new LinkedHashMap<>();
        entry.put("symbol", instrument.symbol());
        entry.put("maker fee", terms.makerFee());
        entry.put("taker fee", terms.takerFee());
        entry.put("margin", terms.marginMode());
        entry.put("leverage", terms.leverage());
        entry.put("least order", CellFit.leastQuantity(instrument, price).toPlainString());
        entry.put("open orders", Integer.toString(open.size()));
        report.entry("instruments", entry);
        if (!open.isEmpty()) {
            report.warning(open.size() + " open orders on " + instrument.symbol()
                    + " are none of the cell's: it leaves them alone, and their fills count in its position");
        }
        CellFit.problems(shard, instrument, price).forEach(report::problem);
        final List<String> currencies = terms.quoteCurrencies();
        if (!currencies.isEmpty() && !currencies.contains(instrument.quoteAsset())) {
            report.problem("this account cannot pay for " + instrument.symbol() + " in " + instrument.quoteAsset()
                    + ", so every order would be rejected. In cell.conf, set the instrument's quote to one of "
                    + currencies);
        } else if (placesOrder) {
            report.fact("test order", new TestOrder(visit, at, instrument).run(price));
        }
    }

    private String symbol(CellConfig.Shard shard) {
        return cell.instruments().stream()
                .filter(each -> each.id() == shard.instrumentId())
                .map(CellConfig.Instrument::symbol)
                .findFirst()
                .orElseGet(() -> "instrument " + Objects.toString(shard.instrumentId()));
    }

    @Override
    public void close() {
        visit.close();
    }
}
