package io.lockstep.venue.bybit;

import static io.lockstep.venue.bybit.OrderRows.money;
import static io.lockstep.venue.bybit.OrderRows.price;
import static io.lockstep.venue.bybit.OrderRows.size;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperIncome;
import io.lockstep.venue.exchange.account.PaperMark;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.account.Position;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.margin.Margin;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.order.PaperTrade;
import io.lockstep.venue.exchange.order.PositionSide;
import io.lockstep.venue.face.Row;
import io.lockstep.venue.server.Restrictions;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The signed queries and settings. Totals in dollars are left empty, because the paper venue has no exchange rates. */
record AccountApi(PaperVenue venue, Restrictions restrictions, boolean hasLastPageCursor) {
    private static final int UNIFIED_ACCOUNT_2 = 5;
    private static final int PPM_EXPONENT = -6;

    Call.Query query(String endpoint, Call call) throws Refusal {
        return switch (endpoint) {
            case "order/realtime" -> account -> orders(call, account, false);
            case "order/history" -> account -> orders(call, account, true);
            case "execution/list" -> account -> executions(call, account);
            case "account/transaction-log" -> account -> transactions(call, account);
            case "account/wallet-balance" -> account -> call.list(List.of(wallet(account)));
            case "position/list" -> account -> selectedPositions(call, account);
            case "account/fee-rate" ->
                _ -> call.list(call.listings().stream().map(this::fees).toList());
            case "account/info" ->
                account -> new Row()
                        .number("unifiedMarginStatus", UNIFIED_ACCOUNT_2)
                        .put("marginMode", marginMode(account));
            case "user/query-api" -> _ -> key();
            case "asset/coin/query-info" -> _ -> new Row().list("rows", List.of());
            default -> throw new Refusal(BybitErrors.NO_ROUTE);
        };
    }

    private Row orders(Call call, PaperAccount account, boolean isHistory) throws Refusal {
        final Page page = isHistory ? new Page(call, 20, 50).withinPeriod(7) : new Page(call, 20, 50);
        final long number = orderNumber(call);
        final boolean isOne = number != 0 || call.args().find("orderLinkId") != null;
        final boolean wantsOpen = !isHistory && call.args().number("openOnly", 0) == 0;
        for (final Listing listing : call.listings()) {
            for (final PaperOrder order : account.holding(listing).all()) {
                final boolean isWanted = isOne
                        ? isNamed(call, number, order)
                        : order.status().isOpen() == wantsOpen
                                && call.matches("orderFilter", OrderRows.filter(order))
                                && call.matches("orderStatus", OrderRows.status(order));
                if (isWanted) {
                    page.add(order.acceptedNs(), order.orderId(), () -> OrderRows.order(order));
                }
            }
        }
        return page.result(hasLastPageCursor);
    }

    private static long orderNumber(Call call) throws Refusal {
        return call.args().find("orderId") == null
                ? 0
                : OrderRows.orderNumber(call.args().text("orderId"));
    }

    private static boolean isNamed(Call call, long number, @Nullable PaperOrder order) {
        return number == 0
                ? call.matches("orderLinkId", order == null ? "" : order.clientOrderId())
                : order != null && order.orderId() == number;
    }

    private Row executions(Call call, PaperAccount account) throws Refusal {
        final Page page = new Page(call, 50, 100).withinPeriod(7);
        final long number = orderNumber(call);
        for (final Listing listing : call.listings()) {
            for (final PaperTrade trade : account.holding(listing).trades()) {
                final PaperOrder order = venue.orders().find(trade.orderId());
                if (isNamed(call, number, order) && call.matches("execType", OrderRows.executionType(order))) {
                    page.add(trade.timeNs(), trade.tradeId(), () -> OrderRows.execution(listing, trade, order));
                }
            }
            for (final PaperIncome income : account.incomes()) {
                if (income.kind() == PaperIncome.Kind.FUNDING_FEE
                        && income.listing() == listing
                        && isNamed(call, number, null)
                        && call.matches("execType", "Funding")) {
                    page.add(income.timeNs(), -income.transactionId(), () -> OrderRows.funding(income));
                }
            }
        }
        return page.result(hasLastPageCursor);
    }

    private Row transactions(Call call, PaperAccount account) throws Refusal {
        final Page page = new Page(call, 20, 50).withinPeriod(1);
        final Stream<PaperIncome> transfers = account.transfers().stream()
                .map(each -> new PaperIncome(
                        each.transactionId(),
                        null,
                        PaperIncome.Kind.TRANSFER,
                        each.units().longValueExact(),
                        each.asset(),
                        each.timeNs(),
                        0));
        Stream.concat(account.incomes().stream().filter(each -> each.kind() != PaperIncome.Kind.TRANSFER), transfers)
                .filter(each -> call.matches("type", type(each)) && call.matches("currency", each.asset()))
                .forEach(each -> page.add(each.timeNs(), each.transactionId(), () -> transaction(each)));
        for (final Holding holding : account.holdings(Market.SPOT)) {
            if (call.matches("type", "TRADE")) {
                holding.trades().forEach(trade -> addSpotTrade(page, call, holding.listing(), trade));
            }
        }
        return page.result(hasLastPageCursor);
    }

    private static void addSpotTrade(Page page, Call call, Listing listing, PaperTrade trade) {
        for (int leg = 0; leg < 2; leg++) {
            final String asset =
                    leg == 0 ? listing.rules().baseAsset() : listing.rules().quoteAsset();
            final long units =
                    trade.side().sign() * (leg == 0 ? listing.baseUnits(trade.quantityLots()) : -trade.quoteUnits())
                            - (asset.equals(trade.feeAsset()) ? trade.feeUnits() : 0);
            final long id = -2 * trade.tradeId() - leg;
            final PaperIncome row =
                    new PaperIncome(id, listing, PaperIncome.Kind.REALIZED_PNL, units, asset, trade.timeNs(), 0);
            if (call.matches("currency", asset)) {
                page.add(trade.timeNs(), id, () -> transaction(row).put("category", "spot"));
            }
        }
    }

    /** Null if the endpoint changes no setting. */
    Call.@Nullable Query setting(String endpoint, Call call) {
        return switch (endpoint) {
            case "position/set-leverage" -> account -> setLeverage(call, account);
            case "account/set-margin-mode" ->
                account -> setMarginMode(call.args().require("setMarginMode"), account);
            default -> null;
        };
    }

    private Row setLeverage(Call call, PaperAccount account) throws Refusal {
        final long leverage = call.args().number("buyLeverage", 0);
        if (call.isSpot() || leverage != call.args().number("sellLeverage", 0)) {
            throw BybitErrors.invalid("leverage");
        } else if (leverage == account.settings().leverage(call.listing())) {
            throw new Refusal(BybitErrors.SAME_LEVERAGE);
        }
        venue.margins().setLeverage(account, call.listing(), leverage);
        return new Row();
    }

    private Row setMarginMode(String mode, PaperAccount account) throws Refusal {
        if (!mode.matches("(ISOLATED|REGULAR)_MARGIN")
                || !account.holdings(Market.USDM).stream().allMatch(Holding::isIdle)) {
            throw BybitErrors.invalid("setMarginMode");
        }
        for (final Listing listing : venue.listings().in(Market.USDM)) {
            venue.margins().ensureMode(account, listing, mode.startsWith("ISOLATED"));
        }
        return new Row().list("reasons", List.of());
    }

    private String marginMode(PaperAccount account) {
        return venue.listings().in(Market.USDM).stream().anyMatch(account.settings()::isIsolated)
                ? "ISOLATED_MARGIN"
                : "REGULAR_MARGIN";
    }

    private static String type(PaperIncome income) {
        return switch (income.kind()) {
            case FUNDING_FEE -> "SETTLEMENT";
            case TRANSFER -> income.units() > 0 ? "TRANSFER_IN" : "TRANSFER_OUT";
            case COMMISSION, REALIZED_PNL -> "TRADE";
        };
    }

    private static Row transaction(PaperIncome income) {
        return new Row()
                .put("id", "paper_" + income.symbol() + "_" + income.transactionId())
                .put("type", type(income))
                .put("category", income.listing() == null ? "" : "linear")
                .put("symbol", income.symbol())
                .put("currency", income.asset())
                .put("change", money(income.units()))
                .put("funding", income.kind() == PaperIncome.Kind.FUNDING_FEE ? money(income.units()) : "")
                .put("transactionTime", VenueTime.toMs(income.timeNs()));
    }

    Row wallet(PaperAccount account) {
        final List<Row> coins = new ArrayList<>();
        for (final Map.Entry<String, BigInteger> each : account.balances(Market.SPOT)) {
            final Margin margin = venue.margins().margin(account, each.getKey());
            final BigDecimal wallet = account.withFraction(each.getKey(), each.getValue());
            coins.add(new Row()
                    .put("coin", each.getKey())
                    .put("walletBalance", wallet.toPlainString())
                    .put(
                            "equity",
                            wallet.add(new BigDecimal(money(margin.unrealisedUnits())))
                                    .toPlainString())
                    .put("locked", money(account.lockedUnits(each.getKey())))
                    .put("unrealisedPnl", money(margin.unrealisedUnits()))
                    .put("totalOrderIM", money(margin.orderUnits()))
                    .put("totalPositionIM", money(margin.positionUnits()))
                    .put("totalPositionMM", money(margin.maintenanceUnits()))
                    .put("spotBorrow", "0")
                    .empty("availableToWithdraw usdValue"));
        }
        return new Row()
                .put("accountType", "UNIFIED")
                .empty("totalEquity totalWalletBalance totalAvailableBalance")
                .list("coin", coins);
    }

    /** Flat positions are listed only for a named symbol. */
    private Row selectedPositions(Call call, PaperAccount account) throws Refusal {
        final boolean isOne = call.args().find("symbol") != null;
        if (call.isSpot() || (!isOne && call.args().find("settleCoin") == null)) {
            throw BybitErrors.invalid(call.isSpot() ? "category" : "settleCoin");
        }
        return call.list(call.listings().stream()
                .flatMap(listing -> positions(account, listing).stream())
                .filter(row -> isOne || !row.text("side").isEmpty())
                .toList());
    }

    List<Row> positions(PaperAccount account, Listing listing) {
        return account.holding(listing).positions().stream()
                .filter(position -> account.settings().isHedged() != (position.side() == PositionSide.BOTH))
                .map(position -> position(account, listing, position))
                .toList();
    }

    private Row position(PaperAccount account, Listing listing, Position position) {
        final PaperMark mark = venue.funding().mark(listing);
        final long liquidationTicks = position.lots() == 0 ? 0 : venue.margins().liquidationTicks(account, position);
        return new Row()
                .put("category", "linear")
                .put("symbol", listing.symbol())
                .number("positionIdx", OrderRows.positionIndex(position.side()))
                .put("side", position.lots() == 0 ? "" : position.lots() > 0 ? "Buy" : "Sell")
                .put("size", size(listing, Math.abs(position.lots())))
                .put("avgPrice", position.entryPrice())
                .put("positionValue", money(Math.abs(position.costUnits())))
                .put("leverage", account.settings().leverage(listing))
                .put("markPrice", mark == null ? "" : price(listing, mark.markTicks()))
                .put("liqPrice", liquidationTicks == 0 ? "" : price(listing, liquidationTicks))
                .put("unrealisedPnl", mark == null ? "" : money(position.unrealisedUnits(mark.markTicks())))
                .put("positionStatus", "Normal")
                .put("updatedTime", VenueTime.toMs(account.holding(listing).updatedNs()));
    }

    private Row fees(Listing listing) {
        final Fees fees = venue.accounts().fees();
        return new Row()
                .put("symbol", listing.symbol())
                .put("makerFeeRate", Decimals.shortest(fees.makerPpm(listing.market()), PPM_EXPONENT, 0))
                .put("takerFeeRate", Decimals.shortest(fees.takerPpm(listing.market()), PPM_EXPONENT, 0));
    }

    private Row key() {
        final Row permissions = new Row()
                .object("Spot", Row.texts(restrictions.keyMayTrade() ? List.of("SpotTrade") : List.of()))
                .object(
                        "ContractTrade",
                        Row.texts(restrictions.keyMayTrade() ? List.of("Order", "Position") : List.of()))
                .object("Wallet", Row.texts(restrictions.keyMayWithdraw() ? List.of("Withdraw") : List.of()));
        return new Row()
                .number("readOnly", 0)
                .put("expiredAt", Instant.ofEpochMilli(venue.keyExpiryMs()).toString())
                .number("unified", 0)
                .number("uta", 1)
                .object("permissions", permissions)
                .object("ips", Row.texts(List.of(restrictions.isKeyIpRestricted() ? "127.0.0.1" : "*")));
    }
}
