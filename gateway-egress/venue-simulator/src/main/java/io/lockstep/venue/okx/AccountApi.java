package io.lockstep.venue.okx;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.entry.UnifiedAccountOrders;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.exchange.service.Outcome;
import io.lockstep.venue.face.Args;
import io.lockstep.venue.face.Row;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What accounts ask of themselves over REST, and how they are set. */
final class AccountApi {
    private static final int PPM_EXPONENT = -6;

    /** Answers for an account, as it stands when the question has come to the exchange. */
    private interface Answer {
        List<? extends Json.Body> of(PaperAccount account) throws Refusal;
    }

    private final PaperVenue venue;
    private final Instruments instruments;
    private final AccountModes modes;
    private final OrderRows orders;
    private final AccountRows accounts;
    private final Bills bills;
    private final AlgoDesk algos;
    private final PublicApi publicApi;

    AccountApi(
            PaperVenue venue,
            Instruments instruments,
            AccountModes modes,
            OrderRows orders,
            AccountRows accounts,
            PublicApi publicApi,
            AlgoDesk algos) {
        this.algos = algos;
        this.venue = venue;
        this.instruments = instruments;
        this.modes = modes;
        this.orders = orders;
        this.accounts = accounts;
        this.publicApi = publicApi;
        bills = new Bills(instruments);
    }

    /** @return false where there is no such request */
    boolean ask(Asker asker, String request, Args args, Reply reply) {
        final Answer answer = answer(request, args);
        if (answer != null) {
            ask(asker, reply, account -> new Outcome.Told(Row.array(answer.of(account))));
            return true;
        }
        switch (request) {
            case "GET account/leverage-info" -> ask(asker, reply, account -> leverage(account, args));
            case "POST account/set-leverage" -> setLeverage(asker, args, reply);
            case "POST account/set-position-mode" -> setPositionMode(asker, args, reply);
            default -> {
                return false;
            }
        }
        return true;
    }

    private @Nullable Answer answer(String request, Args args) {
        return switch (request) {
            case "GET account/balance" -> account -> List.of(accounts.balance(account, args.text("ccy")));
            case "GET account/positions" -> account -> accounts.positions(account, args);
            case "GET account/account-position-risk" -> account -> List.of(accounts.risk(account, args));
            case "GET account/config" -> account -> List.of(accounts.config(account));
            case "GET account/bills", "GET account/bills-archive" -> account -> bills.rows(account, args);
            case "GET account/instruments" -> _ -> instruments(args);
            case "GET account/trade-fee" -> _ -> List.of(fees(args));
            case "POST account/set-account-level" -> account -> List.of(setLevel(account, args));
            case "GET trade/orders-pending" -> account -> orders(account, args, true);
            case "GET trade/orders-history", "GET trade/orders-history-archive" ->
                account -> orders(account, args, false);
            case "GET trade/order-algo" -> account -> List.of(algos.status(account, args));
            case "GET trade/orders-algo-pending" -> account -> algos.list(account, args, "live");
            case "GET trade/orders-algo-history" -> account -> algos.list(account, args, args.require("state"));
            case "GET trade/fills", "GET trade/fills-history" -> account -> fills(account, args);
            case "GET asset/currencies" -> account -> currencies(account);
            case "GET asset/balances" -> _ -> List.of(); // all there is, is for trading
            default -> null;
        };
    }

    private void ask(Asker asker, Reply reply, UnifiedAccountOrders.Question question) {
        venue.unified().ask(asker.on(Market.SPOT), Asker.now(venue), answer(reply), question);
    }

    /** An outcome that is told is the data of the answer; what else went well has none. */
    private Outcome.Answer answer(Reply reply) {
        return outcome -> {
            if (outcome instanceof Outcome.Refused refused) {
                return () -> reply.refuse(OkxErrors.of(refused.error()));
            }
            final Json.Body data = outcome instanceof Outcome.Told(var body) ? body : Row.array(List.of());
            final byte[] json = reply.bytes(0, "", data);
            return () -> reply.send(Outcome.OK, json);
        };
    }

    private List<Row> orders(PaperAccount account, Args args, boolean areOpen) throws Refusal {
        final Page page = Page.of(args);
        final List<Page.Line> lines = new ArrayList<>();
        for (final Instrument instrument : instruments.wanted(args)) {
            final Holding holding = account.holdingOf(instrument.listing());
            page.addTo(lines, List.copyOf(areOpen ? holding.open() : holding.all()), (PaperOrder order) -> {
                final Page.Line line =
                        new Page.Line(order.orderId(), order.acceptedNs(), () -> orders.order(instrument, order));
                return order.status().isOpen() == areOpen ? List.of(line) : List.of();
            });
        }
        final List<Row> rows = page.cut(lines);
        final String state = args.text("state");
        return state.isEmpty()
                ? rows
                : rows.stream().filter(row -> row.text("state").equals(state)).toList();
    }

    /** The public list, with the quote currencies of the user's region. */
    private List<Row> instruments(Args args) throws Refusal {
        final List<Row> rows = publicApi.instruments(args);
        final List<Instrument> listed = instruments.wanted(args);
        for (int i = 0; i < rows.size(); i++) {
            if (listed.get(i).isSpot()) {
                rows.get(i).object("tradeQuoteCcyList", Row.texts(modes.quoteCurrencies(listed.get(i))));
            }
        }
        return rows;
    }

    private List<Row> fills(PaperAccount account, Args args) throws Refusal {
        final Page page = Page.of(args);
        final long orderId = args.number("ordId", 0);
        final List<Page.Line> lines = new ArrayList<>();
        for (final Instrument instrument : instruments.wanted(args)) {
            page.addTo(lines, account.holdingOf(instrument.listing()).trades(), trade -> {
                final Page.Line line =
                        new Page.Line(Bills.number(trade), trade.timeNs(), () -> orders.fill(instrument, trade));
                return orderId == 0 || trade.orderId() == orderId ? List.of(line) : List.of();
            });
        }
        return page.cut(lines);
    }

    private Row fees(Args args) throws Refusal {
        final boolean isSpot = args.require("instType").equals("SPOT");
        final Market market = isSpot ? Market.SPOT : Market.USDM;
        final Fees fees = venue.accounts().fees();
        final String maker = rate(fees.makerPpm(market));
        final String taker = rate(fees.takerPpm(market));
        return new Row()
                .put("instType", args.text("instType"))
                .put("level", "Lv1")
                .put("maker", isSpot ? maker : "")
                .put("taker", isSpot ? taker : "")
                .put("makerU", isSpot ? "" : maker)
                .put("takerU", isSpot ? "" : taker)
                .put("ts", venue.time().epochMs())
                .put("category", "1")
                .put("ruleType", "normal")
                .empty("delivery exercise makerUSDC takerUSDC")
                .list("fiat", List.of())
                .list(
                        "feeGroup",
                        List.of(new Row()
                                .put("groupId", PublicApi.FEE_GROUP)
                                .put("maker", maker)
                                .put("taker", taker)
                                .empty("rpiMaker")));
    }

    /** What is paid is negative. */
    private static String rate(long ppm) {
        return Decimals.shortest(-ppm, PPM_EXPONENT, 0);
    }

    private Row setLevel(PaperAccount account, Args args) throws Refusal {
        final long level = args.number("acctLv", 0);
        if (level < 1 || level > 4) {
            throw new Refusal(OkxErrors.wrong("acctLv"));
        }
        for (final Market market : Market.values()) {
            for (final Holding holding : account.holdings(market)) {
                if (!holding.open().isEmpty() || (market == Market.USDM && !holding.isFlat())) {
                    throw new Refusal(OkxErrors.OPEN_POSITIONS);
                }
            }
        }
        modes.setLevel(account.name(), (int) level);
        return new Row().put("acctLv", level);
    }

    private Outcome leverage(PaperAccount account, Args args) throws Refusal {
        final List<Row> rows = new ArrayList<>();
        for (final String instId : args.require("instId").split(",")) {
            final Instrument instrument = instruments.require(args.with("instId", instId));
            rows.add(leverage(instrument, args, modes.leverage(account.name(), instrument.listing())));
        }
        return new Outcome.Told(Row.array(rows));
    }

    private static Row leverage(Instrument instrument, Args args, String leverage) {
        return new Row()
                .put("instId", instrument.instId())
                .put("mgnMode", args.text("mgnMode").equals("isolated") ? "isolated" : "cross")
                .put("posSide", "net")
                .put("lever", leverage)
                .put("ccy", "");
    }

    private void setLeverage(Asker asker, Args args, Reply reply) {
        try {
            final Instrument instrument = instruments.require(args);
            if (instrument.isSpot() || !args.require("mgnMode").matches("cross|isolated")) {
                throw new Refusal(OkxErrors.ACCOUNT_MODE);
            }
            final String leverage = args.require("lever").replaceFirst("\\.0*$", "");
            algos.requireNoStop(asker.apiKey(), instrument, args.text("mgnMode"));
            final Parameters parameters = Asker.now(venue);
            parameters.put("symbol", instrument.listing().symbol());
            parameters.put("leverage", leverage);
            venue.accounts()
                    .setLeverage(
                            asker.on(Market.USDM),
                            parameters,
                            outcome -> answer(reply)
                                    .prepare(
                                            outcome instanceof Outcome.Refused
                                                    ? outcome
                                                    : new Outcome.Told(
                                                            Row.array(List.of(leverage(instrument, args, leverage))))));
        } catch (Refusal refusal) {
            reply.refuse(OkxErrors.of(refusal.error()));
        }
    }

    private void setPositionMode(Asker asker, Args args, Reply reply) {
        final String mode = args.text("posMode");
        if (!mode.equals("long_short_mode") && !mode.equals("net_mode")) {
            reply.refuse(OkxErrors.wrong("posMode"));
            return;
        }
        final Parameters parameters = Asker.now(venue);
        Asker.put(parameters, "dualSidePosition", Boolean.toString(mode.equals("long_short_mode")));
        venue.accounts()
                .setPositionMode(
                        asker.on(Market.USDM),
                        parameters,
                        outcome -> answer(reply)
                                .prepare(
                                        OkxErrors.isRefused(outcome)
                                                ? outcome
                                                : new Outcome.Told(
                                                        Row.array(List.of(new Row().put("posMode", mode))))));
    }

    private static List<Row> currencies(PaperAccount account) {
        return account.balances(Market.SPOT).stream()
                .map(each -> new Row()
                        .put("ccy", each.getKey())
                        .put("name", each.getKey())
                        .put("chain", each.getKey())
                        .flag("canDep", false)
                        .flag("canWd", false)
                        .flag("canInternal", false)
                        .put("minFee", "0")
                        .put("maxFee", "0")
                        .put("minWd", "0")
                        .put("maxWd", "0")
                        .put("wdTickSz", "8")
                        .flag("mainNet", true))
                .toList();
    }
}
