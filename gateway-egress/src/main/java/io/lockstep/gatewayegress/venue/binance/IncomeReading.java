package io.lockstep.gatewayegress.venue.binance;

import io.lockstep.gatewayegress.venue.Skipping;
import io.lockstep.gatewayegress.venue.TradePayment;
import io.lockstep.gatewayegress.venue.UnreadableItem.Kind;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBooking;
import io.lockstep.gatewayegress.venue.VenueFunding;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import io.lockstep.gatewayegress.venue.protocol.AssetNames;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Reads an account's incomes of USD-M but those that trades tell, from a time on. The list has all kinds in it: a short one is
 * read page by page; where trades made it long, each other kind is asked for by itself.
 */
final class IncomeReading {
    /** Asks for one page. */
    interface Source {
        /** @param kind "" is all */
        void ask(long nowNs, String kind, long fromNs, Consumer<VenueAnswer<List<Income>>> then);
    }

    /** An entry of the list. */
    record Income(String kind, long units, VenueBooking booking) {
        /** An unreadable row becomes one without an amount, so that a full page stays full. */
        static List<Income> readPage(List<FlatJson> rows, Skipping skipping) throws IOException {
            final List<Income> page = new ArrayList<>();
            for (final FlatJson row : rows) {
                final long previousNs =
                        page.isEmpty() ? 0 : page.getLast().booking.venueTimeNs();
                page.add(skipping.read(Kind.BOOKING, row.find("symbol"), row.find("asset"), () -> read(row))
                        .orElse(new Income("", 0, new VenueTransfer("", 0, 0, previousNs))));
            }
            return page;
        }

        static Income read(FlatJson json) throws IOException {
            final String kind = AssetNames.symbol(json.text("incomeType"));
            final long units = BinanceDialect.units(json.text("income"));
            final long timeNs = json.timeNs("time");
            final String asset = BinanceDialect.asset(json.text("asset"));
            if (OF_TRADES.contains(kind)) {
                final String symbol = json.optional("symbol");
                final long id = number(kind + symbol, asset, json.number("tranId"));
                return new Income(kind, units, new TradePayment(symbol, asset, id, units, timeNs));
            } else if (kind.equals(FUNDING)) {
                return new Income(
                        kind,
                        units,
                        new VenueFunding(
                                AssetNames.symbol(json.text("symbol")), json.number("tranId"), units, timeNs, asset));
            }
            return new Income(
                    kind, units, new VenueTransfer(asset, number(kind, asset, json.number("tranId")), units, timeNs));
        }

        /** The venue numbers each kind by itself, and may give both sides of an exchange one number. */
        private static long number(String kind, String asset, long transactionId) {
            if (kind.equals("TRANSFER")) {
                return transactionId | BinanceDialect.TRANSFER;
            }
            final long mixed = (transactionId * 31 + kind.hashCode()) * 31 + asset.hashCode();
            return (mixed & (BinanceDialect.TRANSFER - 1)) | BinanceDialect.TRANSFER;
        }
    }

    static final int AT_ONCE = 1_000;

    private static final String ALL = "";
    private static final String FUNDING = "FUNDING_FEE";

    /** What the account's trades tell themselves, those by which the venue closes a position included. */
    private static final Set<String> OF_TRADES = Set.of("REALIZED_PNL", "COMMISSION", "DELIVERED_SETTELMENT");

    private static final List<String> OTHERS = List.of(
            FUNDING,
            "SPECIAL_FUNDING_FEE",
            "TRANSFER",
            "INTERNAL_TRANSFER",
            "CROSS_COLLATERAL_TRANSFER",
            "STRATEGY_UMFUTURES_TRANSFER",
            "COIN_SWAP_DEPOSIT",
            "COIN_SWAP_WITHDRAW",
            "AUTO_EXCHANGE",
            "INSURANCE_CLEAR",
            "REFERRAL_KICKBACK",
            "COMMISSION_REBATE",
            "API_REBATE",
            "FEE_RETURN",
            "POSITION_LIMIT_INCREASE_FEE",
            "WELCOME_BONUS",
            "CONTEST_REWARD",
            "BFUSD_REWARD",
            "OPTIONS_PREMIUM_FEE",
            "OPTIONS_SETTLE_PROFIT");

    private static final long LONG_NS = TimeUnit.HOURS.toNanos(1);

    private final Source source;
    private final long nowNs;
    private final long fromNs;
    private final Consumer<VenueAnswer<List<VenueBooking>>> then;
    private final Set<VenueBooking> found = new LinkedHashSet<>();
    private int unanswered;
    private boolean includesTrades;

    IncomeReading(Source source, long nowNs, long fromNs, Consumer<VenueAnswer<List<VenueBooking>>> then) {
        this.source = source;
        this.nowNs = nowNs;
        this.fromNs = fromNs;
        this.then = then;
    }

    IncomeReading withTrades() {
        includesTrades = true;
        return this;
    }

    /** It calls back once. */
    void begin() {
        unanswered = 1;
        ask(ALL, fromNs);
    }

    private void ask(String kind, long pageFromNs) {
        source.ask(nowNs, kind, pageFromNs, answer -> {
            if (unanswered > 0) {
                onAnswer(kind, pageFromNs, answer);
            }
        });
    }

    private void onAnswer(String kind, long pageFromNs, VenueAnswer<List<Income>> answer) {
        switch (answer) {
            case VenueAnswer.Ok<List<Income>>(var incomes) -> onPage(kind, pageFromNs, incomes);
            case VenueAnswer.Refused<List<Income>>(var code, var message) -> {
                if (kind.equals(ALL) || VenueSession.isNotSent(code)) {
                    fail(new VenueAnswer.Refused<>(code, message));
                } else {
                    end(); // a kind that this venue does not have
                }
            }
            case VenueAnswer.Unknown<List<Income>>(var why) -> fail(new VenueAnswer.Unknown<>(why));
        }
    }

    private void onPage(String kind, long pageFromNs, List<Income> incomes) {
        final boolean isFull = incomes.size() >= AT_ONCE;
        if (isFull && !includesTrades && kind.equals(ALL) && nowNs - fromNs > LONG_NS) {
            unanswered = OTHERS.size();
            OTHERS.forEach(other -> ask(other, fromNs));
            return;
        }
        incomes.stream()
                .filter(income -> income.units != 0 && (includesTrades || !OF_TRADES.contains(income.kind)))
                .forEach(income -> found.add(income.booking));
        final long lastNs = isFull ? incomes.getLast().booking.venueTimeNs() : 0;
        if (lastNs > pageFromNs) {
            ask(kind, lastNs);
        } else {
            end();
        }
    }

    private void end() {
        unanswered--;
        if (unanswered == 0) {
            then.accept(new VenueAnswer.Ok<>(found.stream()
                    .sorted(Comparator.comparingLong(VenueBooking::venueTimeNs))
                    .toList()));
        }
    }

    private void fail(VenueAnswer<List<VenueBooking>> answer) {
        unanswered = 0;
        then.accept(answer);
    }
}
