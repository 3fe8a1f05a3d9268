package io.lockstep.cell.account;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.gatewayegress.BlockingSession;
import io.lockstep.gatewayegress.GatewayConfig;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.AccountInspector;
import io.lockstep.gatewayegress.venue.AccountReview.Terms;
import io.lockstep.gatewayegress.venue.SessionFigures;
import io.lockstep.gatewayegress.venue.UnreadableItem;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.Refusals;
import io.lockstep.gatewayingress.feed.protocol.RulesException;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Checks an account: connectivity, then its settings, then whether the cell's shards can trade on it. */
final class AccountCheck implements AutoCloseable {
    private static final int UNIT_EXPONENT = -8;
    private static final double NS_PER_MS = 1e6;

    private final GatewayConfig config;
    private final GatewayConfig.Account account;
    private final CellConfig cell;
    private final AccountReport report;
    private final BlockingSession client;
    private final AccountInspector inspector;
    private final Set<Integer> refused = new HashSet<>();
    private final Set<UnreadableItem> skipped = new HashSet<>();

    AccountCheck(GatewayConfig config, GatewayConfig.Account account, CellConfig cell, AccountReport report)
            throws IOException {
        this.config = config;
        this.account = account;
        this.cell = cell;
        this.report = report;
        client = new BlockingSession(config, account);
        inspector = account.adapter().inspector(client);
    }

    /**
     * Adds all findings to the report.
     *
     * @param placesOrder whether to place and cancel a test order
     * @throws IOException if the check cannot continue
     */
    void run(boolean placesOrder) throws IOException {
        report.fact("address", config.hosts(account).rest());
        final List<CellConfig.Shard> shards = cell.shards().stream()
                .filter(each -> each.accountId() == account.id())
                .toList();
        if (shards.isEmpty()) {
            report.problem("the cell has no shard for account " + account.id()
                    + ": add one, or name the cell's file with --cell");
        }
        final List<FeedInstrument> instruments = rules(wanted(shards));
        final List<VenueShard> venueShards = new ArrayList<>();
        for (final CellConfig.Shard shard : shards) {
            instruments.stream()
                    .filter(each -> each.instrumentId() == shard.instrumentId())
                    .forEach(each -> venueShards.add(venueShard(account, shard, each)));
        }
        client.skipUnreadable((item, cause) -> onSkipped(item, cause, venueShards));
        client.connect(venueShards);
        checkSession();
        final SettingsCheck settings = new SettingsCheck(client, inspector, report);
        settings.checkPermissions();
        if (!settings.checkModes(venueShards)) {
            return;
        }
        checkHoldings(venueShards);
        // A gateway that cannot read them never starts to trade.
        client.<List<VenueBooking>>ask(
                "funding and transfers",
                (session, nowNs, then) -> session.bookings(nowNs, nowNs - TimeUnit.HOURS.toNanos(1), then));
        for (final CellConfig.Shard shard : shards) {
            if (!refused.contains(shard.instrumentId())) {
                checkShard(shard, instruments, placesOrder);
            }
        }
    }

    /** One instrument's unusable rules fail the request for all, which is then repeated for each half. */
    private List<FeedInstrument> rules(List<InstrumentKey> wanted) throws IOException {
        try {
            return inspector.rules(wanted);
        } catch (RulesException e) {
            if (wanted.isEmpty()) {
                throw e;
            } else if (wanted.size() == 1) {
                refused.add(wanted.getFirst().instrumentId());
                report.problem(Refusals.PREFIX + e.getMessage());
                return List.of();
            }
        }
        final List<FeedInstrument> found = new ArrayList<>(rules(wanted.subList(0, wanted.size() / 2)));
        found.addAll(rules(wanted.subList(wanted.size() / 2, wanted.size())));
        return found;
    }

    private void onSkipped(UnreadableItem item, String cause, List<VenueShard> shards) {
        if (!skipped.add(item)) {
            return;
        } else if (item.affectsAny(shards)) {
            report.problem("the venue lists " + item + ", which would stop entries: " + cause);
        } else {
            report.warning("the venue lists " + item + ", which no shard uses: " + cause);
        }
    }

    private List<InstrumentKey> wanted(List<CellConfig.Shard> shards) {
        return cell.instruments().stream()
                .filter(each -> shards.stream().anyMatch(shard -> shard.instrumentId() == each.id()))
                .map(CellConfig.Instrument::key)
                .toList();
    }

    static VenueShard venueShard(GatewayConfig.Account account, CellConfig.Shard shard, FeedInstrument instrument) {
        return new VenueShard(
                shard.id(),
                instrument.instrumentId(),
                account.venue(),
                instrument.symbol(),
                instrument.priceExponent(),
                instrument.quantityExponent(),
                PositionSide.valueOf(shard.positionSide().name()),
                instrument.baseAsset(),
                instrument.quoteAsset(),
                instrument.terms().settleAsset(),
                0);
    }

    private void checkSession() {
        final SessionFigures figures = client.figures();
        report.fact("clock ahead ms", String.format("%.1f", figures.clockOffsetNs() / NS_PER_MS));
        report.fact("used weight", figures.usedWeight() + " of " + figures.weightLimit());
    }

    private void checkHoldings(List<VenueShard> shards) throws IOException {
        final List<VenueBalance> balances =
                client.ask("balances", (session, nowNs, then) -> session.balances(nowNs, then));
        for (final AccountInspector.Finding finding : inspector.checkBalances(balances)) {
            if (finding.preventsTrading()) {
                report.problem(finding.text());
            } else {
                report.warning(finding.text());
            }
        }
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
            report.problem("the account has no available balance: transfer funds to it");
        }
        final List<VenuePosition> positions =
                client.ask("positions", (session, nowNs, then) -> session.positions(nowNs, then));
        for (final VenuePosition position : positions) {
            if (position.quantityUnits() != 0) {
                final Map<String, String> entry = new LinkedHashMap<>();
                entry.put("symbol", position.symbol());
                entry.put("quantity", Decimals.text(position.quantityUnits(), UNIT_EXPONENT));
                report.entry("positions", entry);
                report.warning(
                        "the account has an open position in " + position.symbol()
                                + (shards.stream()
                                                .anyMatch(
                                                        shard -> shard.symbol().equals(position.symbol()))
                                        ? ". A new cell would halt that shard with a position difference: close the position first"
                                        : ", which no shard trades. Its fees and realised PnL would halt the whole account: close the position first"));
            }
        }
    }

    private void checkShard(CellConfig.Shard shard, List<FeedInstrument> instruments, boolean placesOrder)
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
        final VenueShard at = venueShard(account, shard, instrument);
        final Terms terms =
                client.ask("fees", (session, nowNs, then) -> session.review().terms(nowNs, at, then));
        final List<VenueOrder> open =
                client.ask("open orders", (session, nowNs, then) -> session.openOrdersAndStops(nowNs, at, then));
        final BigDecimal price = lastPrice(inspector, instrument.symbol());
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
            report.warning(
                    open.size() + " open orders on " + instrument.symbol()
                            + " are at the venue. The cell does not manage orders that it did not place, but their fills count in its position");
        }
        CellFit.problems(shard, instrument, price).forEach(report::problem);
        checkAccountLimits(shard, instrument);
        // A gateway that cannot read them never starts to trade.
        client.<List<VenueTrade>>ask(
                "trades of " + at.symbol(), (session, nowNs, then) -> session.trades(nowNs, at, 1, then));
        final List<String> currencies = terms.quoteCurrencies();
        if (!currencies.isEmpty() && !currencies.contains(instrument.quoteAsset())) {
            report.problem("this account cannot pay for " + instrument.symbol() + " in " + instrument.quoteAsset()
                    + ", so every order would be rejected. In cell.conf, set the instrument's quote to one of "
                    + currencies);
        } else if (placesOrder) {
            report.fact("test order", new TestOrder(client, at, instrument).run(price));
        }
    }

    private void checkAccountLimits(CellConfig.Shard shard, FeedInstrument instrument) {
        try {
            final AccountInspector.AccountLimits limits = inspector.limits(instrument.symbol());
            if (limits.maxOpenOrders() > 0) {
                report.fact("max open orders", limits.maxOpenOrders());
            }
            CellFit.beyondAccountLimits(shard.limits(), instrument.baseAsset(), instrument.quoteAsset(), limits)
                    .forEach(warning -> report.warning(instrument.symbol() + ": " + warning));
        } catch (IOException e) {
            report.warning("cannot read the account's own limits on " + instrument.symbol() + ": " + e.getMessage());
        }
    }

    static BigDecimal lastPrice(AccountInspector inspector, String symbol) throws IOException {
        final String text = inspector.lastPrice(symbol);
        if (!text.matches("[0-9]+(\\.[0-9]+)?")) {
            throw new IOException("the venue's last price of " + symbol + " is not a number: \"" + text + "\"");
        }
        final BigDecimal price = new BigDecimal(text);
        if (price.signum() == 0) {
            throw new IOException(symbol + " has no last price because it has not traded yet. Try again later");
        }
        return price;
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
        client.close();
    }
}
