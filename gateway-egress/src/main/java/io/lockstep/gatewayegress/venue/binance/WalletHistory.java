package io.lockstep.gatewayegress.venue.binance;

import io.lockstep.gatewayegress.venue.Skipping;
import io.lockstep.gatewayegress.venue.UnreadableItem.Kind;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import io.lockstep.gatewayegress.venue.protocol.AssetNames;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.VenueNumbers;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** The lists of what has entered or left the spot wallet without a trade. One page of each is read. */
enum WalletHistory {
    DEPOSITS("capital/deposit/hisrec", "", "", 1),
    WITHDRAWALS("capital/withdraw/history", "", "", -1),
    CONVERSIONS("convert/tradeFlow", "", "list", 1),
    FROM_FUTURES("asset/transfer", "UMFUTURE_MAIN", "rows", 1),
    TO_FUTURES("asset/transfer", "MAIN_UMFUTURE", "rows", -1),
    FROM_FUNDING("asset/transfer", "FUNDING_MAIN", "rows", 1),
    TO_FUNDING("asset/transfer", "MAIN_FUNDING", "rows", -1),
    FROM_OTHER_ACCOUNT("sub-account/transfer/subUserHistory", "1", "", 1),
    TO_OTHER_ACCOUNT("sub-account/transfer/subUserHistory", "2", "", -1);

    /** A deposit is listed by the time when it was first seen, which can be hours before it is credited. */
    private static final long CONFIRMATION_NS = TimeUnit.DAYS.toNanos(1);

    /** The longest period that one request for conversions may cover. */
    private static final long CONVERSIONS_NS = TimeUnit.DAYS.toNanos(30);

    private static final Set<String> CREDITED = Set.of("1", "6");

    /** Email sent, awaiting approval, processing and completed. */
    private static final Set<String> DEBITED = Set.of("0", "2", "4", "6");

    private static final Set<String> SPOT_WALLET = Set.of("0", "SPOT");

    private final String path;
    private final String type;
    private final String rows;
    private final int sign;

    WalletHistory(String path, String type, String rows, int sign) {
        this.path = path;
        this.type = type;
        this.rows = rows;
        this.sign = sign;
    }

    /**
     * A list that this account cannot have counts as empty: some are only for sub-accounts, and some only for their master. If all are
     * rejected, the cause is the key.
     */
    static void readAll(
            BinanceQueries queries, long nowNs, long fromNs, Consumer<VenueAnswer<List<VenueTransfer>>> then) {
        final Consumer<VenueAnswer<List<VenueTransfer>>> joined = VenueAnswer.joining(values().length, then);
        final AtomicInteger rejections = new AtomicInteger();
        final Consumer<VenueAnswer<List<VenueTransfer>>> onList = answer -> joined.accept(
                BinanceRequests.isLastingRejection(answer) && rejections.incrementAndGet() < values().length
                        ? new VenueAnswer.Ok<>(List.of())
                        : answer);
        for (final WalletHistory each : values()) {
            queries.rest(
                    nowNs,
                    "/sapi/v1/" + each.path,
                    1,
                    each.params(nowNs, fromNs),
                    null,
                    onList,
                    documents -> each.read(documents, queries.skipping()));
        }
    }

    private Map<String, String> params(long nowNs, long fromNs) {
        final Map<String, String> params = new LinkedHashMap<>();
        if (!type.isEmpty()) {
            params.put("type", type);
        }
        final long startNs = this == CONVERSIONS
                ? Math.max(fromNs, nowNs - CONVERSIONS_NS)
                : fromNs - (this == DEPOSITS ? CONFIRMATION_NS : 0);
        params.put("startTime", Long.toString(TimeUnit.NANOSECONDS.toMillis(startNs)));
        params.put("endTime", Long.toString(TimeUnit.NANOSECONDS.toMillis(nowNs)));
        params.put(rows.equals("rows") ? "size" : "limit", "100");
        return params;
    }

    /** A conversion has two assets, so an unreadable one fails the query, like a row without a name. */
    List<VenueTransfer> read(List<FlatJson> documents, Skipping skipping) throws IOException {
        final List<VenueTransfer> transfers = new ArrayList<>();
        for (final FlatJson json : documents) {
            for (int i = 0; i < (rows.isEmpty() ? 1 : json.size(rows)); i++) {
                final String p = rows.isEmpty() ? "" : rows + "." + i + ".";
                if (isKnownToBeElsewhere(json, p)) {
                    continue;
                }
                final Skipping.Item<List<VenueTransfer>> item =
                        () -> hasChangedSpotWallet(json, p) ? row(json, p) : List.of();
                final String asset = json.find(p + (this == DEPOSITS || this == WITHDRAWALS ? "coin" : "asset"));
                transfers.addAll(
                        this == CONVERSIONS
                                ? item.read()
                                : skipping.read(Kind.TRANSFER, asset, item).orElse(List.of()));
            }
        }
        return transfers;
    }

    /** Such a row needs no asset. */
    private boolean isKnownToBeElsewhere(FlatJson json, String p) {
        try {
            return !hasChangedSpotWallet(json, p);
        } catch (IOException _) {
            return false;
        }
    }

    private boolean hasChangedSpotWallet(FlatJson json, String p) throws IOException {
        return isSpotWallet(json, p + "walletType")
                && isSpotWallet(json, p + (sign > 0 ? "toAccountType" : "fromAccountType"))
                && switch (this) {
                    case DEPOSITS -> CREDITED.contains(code(json, "status"));
                    case WITHDRAWALS -> DEBITED.contains(code(json, "status"));
                    case CONVERSIONS -> code(json, p + "orderStatus").equals("SUCCESS");
                    case FROM_OTHER_ACCOUNT, TO_OTHER_ACCOUNT ->
                        code(json, "status").equals("SUCCESS");
                    default -> code(json, p + "status").equals("CONFIRMED");
                };
    }

    private List<VenueTransfer> row(FlatJson json, String p) throws IOException {
        return switch (this) {
            case DEPOSITS ->
                List.of(transfer(
                        code(json, "id"),
                        json.text("coin"),
                        amount(json, "amount"),
                        json.timeNs(json.has("completeTime") ? "completeTime" : "insertTime")));
            case WITHDRAWALS ->
                List.of(transfer(
                        code(json, "id"),
                        json.text("coin"),
                        amount(json, "amount").add(amount(json, "transactionFee")),
                        utcNs(json.text("applyTime"))));
            case CONVERSIONS -> {
                final String id = code(json, p + "orderId");
                final long timeNs = json.timeNs(p + "createTime");
                yield List.of(
                        transfer(
                                id,
                                json.text(p + "fromAsset"),
                                amount(json, p + "fromAmount").negate(),
                                timeNs),
                        transfer(id, json.text(p + "toAsset"), amount(json, p + "toAmount"), timeNs));
            }
            case FROM_OTHER_ACCOUNT, TO_OTHER_ACCOUNT ->
                List.of(transfer(code(json, "tranId"), json.text("asset"), amount(json, "qty"), json.timeNs("time")));
            default ->
                List.of(transfer(
                        code(json, p + "tranId"),
                        json.text(p + "asset"),
                        amount(json, p + "amount"),
                        json.timeNs(p + "timestamp")));
        };
    }

    /** The id omits the list, because a sub-account's transfer to its futures wallet may be in two of them. */
    private VenueTransfer transfer(String id, String asset, BigDecimal amount, long timeNs) throws IOException {
        final long units = sign * VenueNumbers.units(amount.toPlainString());
        return new VenueTransfer(
                AssetNames.checked(asset), VenueTransfer.listedId(id + " " + asset + " " + units), units, timeNs);
    }

    private static boolean isSpotWallet(FlatJson json, String path) throws IOException {
        return json.optional(path).isEmpty() || SPOT_WALLET.contains(code(json, path));
    }

    /** An id, status or type. Like an asset's name, each has a digit or a capital letter. */
    private static String code(FlatJson json, String path) throws IOException {
        if (!AssetNames.isAsset(json.text(path))) {
            throw new IOException("invalid " + path + ": " + json.text(path));
        }
        return json.text(path);
    }

    private static BigDecimal amount(FlatJson json, String path) throws IOException {
        return VenueNumbers.decimal(json.text(path));
    }

    private static long utcNs(String time) throws IOException {
        try {
            return TimeUnit.SECONDS.toNanos(
                    Instant.parse(time.replace(' ', 'T') + "Z").getEpochSecond());
        } catch (DateTimeException e) {
            throw new IOException("invalid applyTime " + time, e);
        }
    }
}
