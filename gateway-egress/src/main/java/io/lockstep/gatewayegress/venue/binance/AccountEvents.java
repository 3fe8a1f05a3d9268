package io.lockstep.gatewayegress.venue.binance;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.Skipping;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueSession.Listener;
import io.lockstep.gatewayegress.venue.VenueTransfer;
import io.lockstep.gatewayegress.venue.protocol.Anomalies;
import io.lockstep.gatewayegress.venue.protocol.EndReasons;
import io.lockstep.gatewayegress.venue.protocol.FieldWatch;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.RequestBudget;
import java.io.IOException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The account's events: what each type is, and what is told of it. */
final class AccountEvents {
    /** Types that nothing is told of, for the reason that {@link BinanceFields} gives; the last are about the connection. */
    private static final Map<String, BinanceFields> IGNORED = Map.ofEntries(
            Map.entry("externalLockUpdate", BinanceFields.EXTERNAL_LOCK_UPDATE),
            Map.entry("listStatus", BinanceFields.LIST_STATUS),
            Map.entry("TRADE_LITE", BinanceFields.TRADE_LITE),
            Map.entry("CONDITIONAL_ORDER_TRIGGER_REJECT", BinanceFields.CONDITIONAL_ORDER_TRIGGER_REJECT),
            Map.entry("MARGIN_CALL", BinanceFields.MARGIN_CALL),
            Map.entry("STRATEGY_UPDATE", BinanceFields.STRATEGY_UPDATE),
            Map.entry("GRID_UPDATE", BinanceFields.GRID_UPDATE),
            Map.entry("serverShutdown", BinanceFields.SERVER_SHUTDOWN),
            Map.entry("eventStreamTerminated", BinanceFields.EVENT_STREAM_TERMINATED),
            Map.entry("listenKeyExpired", BinanceFields.LISTEN_KEY_EXPIRED));

    /** Types that are of the account, not of an order. */
    private static final Map<String, BinanceFields> OF_ACCOUNT = Map.of(
            "balanceUpdate", BinanceFields.BALANCE_UPDATE,
            "outboundAccountPosition", BinanceFields.OUTBOUND_ACCOUNT_POSITION,
            "ACCOUNT_CONFIG_UPDATE", BinanceFields.ACCOUNT_CONFIG_UPDATE,
            "ACCOUNT_UPDATE", BinanceFields.ACCOUNT_UPDATE);

    /** Why balances changed, where nothing but a trade was booked. */
    private static final String BY_ORDER = "ORDER";

    private static final Set<String> CHANGES =
            Set.of("NEW", "CANCELED", "REPLACED", "REJECTED", "EXPIRED", "TRADE_PREVENTION", "AMENDMENT", "CALCULATED");

    private final BinanceDialect dialect;
    private final int cell;
    private final Listener listener;
    private final RequestBudget budget;
    private final Anomalies anomalies;
    private final FieldWatch fields;
    private final Skipping skipping = new Skipping();
    private final OutsideSpotTrades outside = new OutsideSpotTrades();
    private final Map<String, Map<PositionSide, VenueShard>> bySymbol = new HashMap<>();

    AccountEvents(
            BinanceDialect dialect,
            int cell,
            Listener listener,
            RequestBudget budget,
            Anomalies anomalies,
            FieldWatch fields) {
        this.dialect = dialect;
        this.cell = cell;
        this.listener = listener;
        this.budget = budget;
        this.anomalies = anomalies;
        this.fields = fields;
        skipping.setListener((item, cause) -> anomalies.add(Anomalies.Kind.SENSELESS, item + ": " + cause));
    }

    OutsideSpotTrades outside() {
        return outside;
    }

    void shards(List<VenueShard> shards) {
        shards.forEach(outside::onShard);
        shards.forEach(shard -> bySymbol.computeIfAbsent(shard.symbol(), _ -> new EnumMap<>(PositionSide.class))
                .put(shard.positionSide(), shard));
    }

    /** @return null for a message that is no event */
    @Nullable
    String type(FlatJson json) {
        return json.find(json.path(envelope(json), "e"));
    }

    /** Spot puts its events into an envelope, but not all. */
    private static String envelope(FlatJson json) {
        return json.has("event.e") ? "event." : "";
    }

    /** @return whether it is understood; where it is not, something of the account may have been missed */
    boolean onEvent(FlatJson json, String type) {
        final String envelope = envelope(json);
        if (!envelope.isEmpty()) {
            fields.look(BinanceFields.ENVELOPE, json, "");
        }
        final boolean isOrder = type.equals(dialect == BinanceDialect.SPOT ? "executionReport" : "ORDER_TRADE_UPDATE");
        final BinanceFields ofAccount = OF_ACCOUNT.get(type);
        if (ofAccount != null) {
            fields.look(ofAccount, json, envelope);
            return onAccountEvent(ofAccount, json, envelope);
        }
        if (type.equals("ALGO_UPDATE")) {
            fields.look(BinanceFields.ALGO_UPDATE, json, envelope);
            return onAlgoEvent(json);
        }
        if (!isOrder) {
            final BinanceFields ignored = IGNORED.get(type);
            if (ignored == null) {
                anomalies.add(Anomalies.Kind.UNKNOWN_EVENT, type);
            } else {
                fields.look(ignored, json, envelope);
            }
            return true;
        }
        fields.look(
                dialect == BinanceDialect.SPOT ? BinanceFields.EXECUTION_REPORT : BinanceFields.ORDER_TRADE_UPDATE,
                json,
                envelope);
        return onOrderEvent(json, dialect == BinanceDialect.SPOT ? envelope : "o.");
    }

    /** Balances and positions are queried regularly anyway. The history of transfers is read only after a gap in the stream. */
    private boolean onAccountEvent(BinanceFields kind, FlatJson json, String p) {
        final Runnable tell;
        try {
            tell = switch (kind) {
                case BALANCE_UPDATE -> {
                    final VenueTransfer transfer = BinanceDialect.balanceUpdate(json, p);
                    yield () -> listener.onTransfer(transfer);
                }
                case ACCOUNT_CONFIG_UPDATE -> {
                    final String symbol = json.find("ac.s"); // missing if the asset mode has changed
                    yield symbol == null ? () -> {} : () -> listener.onMarginChanged(symbol);
                }
                case OUTBOUND_ACCOUNT_POSITION -> {
                    final List<VenueBalance> balances = BinanceHoldings.streamBalances(json, p, skipping);
                    yield () -> balances.forEach(listener::onBalance);
                }
                default -> {
                    final List<VenuePosition> positions = BinanceHoldings.streamPositions(json, skipping);
                    final boolean isBooked = !BY_ORDER.equals(json.find("a.m"));
                    yield () -> {
                        positions.forEach(listener::onPosition);
                        if (isBooked) {
                            listener.onBooked();
                        }
                    };
                }
            };
        } catch (IOException e) {
            anomalies.add(Anomalies.Kind.SENSELESS, kind + ": " + e.getMessage());
            return kind != BinanceFields.BALANCE_UPDATE;
        }
        tell.run();
        return true;
    }

    /** In hedge mode a symbol has a shard for each position side. Null if the cell does not trade the event's position. */
    private @Nullable VenueShard shard(FlatJson json, String p) throws IOException {
        final Map<PositionSide, VenueShard> sides = bySymbol.getOrDefault(json.text(json.path(p, "s")), Map.of());
        return sides.getOrDefault(VenueShard.positionSide(json.find(json.path(p, "ps"))), sides.get(PositionSide.NET));
    }

    /** Any state but a cancellation may involve trades, so the stop is queried. */
    private boolean onAlgoEvent(FlatJson json) {
        try {
            final VenueShard shard = shard(json, "o.");
            final String name = json.text("o.caid");
            final String status = json.text("o.X");
            if (shard == null || !ClientOrderId.isOurs(name) || status.equals("NEW")) {
                return true;
            }
            EndReasons.log(name, json, "o.", "rm");
            if (status.equals("CANCELED")) {
                listener.onOrder(
                        shard,
                        new VenueOrder(name, json.number("o.aid"), VenueOrder.Status.CANCELLED),
                        json.timeNs("T"));
            } else {
                listener.onUnclear(shard, name);
            }
            return true;
        } catch (IOException e) {
            anomalies.add(Anomalies.Kind.SENSELESS, "a conditional order's event: " + e.getMessage());
            return false;
        }
    }

    private boolean onOrderEvent(FlatJson json, String p) {
        VenueShard shard = null;
        try {
            shard = shard(json, p);
            if (shard != null) {
                tell(shard, json, p);
            } else if (dialect == BinanceDialect.SPOT && "TRADE".equals(json.find(p + "x"))) {
                outside.onTrade(json.text(p + "s"), json.timeNs(p + "T"));
            }
            return true;
        } catch (IOException e) {
            anomalies.add(Anomalies.Kind.SENSELESS, "an order's event: " + e.getMessage());
            return shard != null
                    && (isToldUnclear(shard, json.find(p + "C")) || isToldUnclear(shard, json.find(p + "c")));
        }
    }

    /** Of an order of ours on this shard its name says which it is. */
    private boolean isToldUnclear(VenueShard shard, @Nullable String name) {
        if (name == null || !ClientOrderId.isOurs(name)) {
            return false;
        }
        final ClientOrderId id = ClientOrderId.parse(name);
        if (id.cell() != cell || id.shardId() != shard.shardId()) {
            return false;
        }
        listener.onUnclear(shard, name);
        return true;
    }

    /** First all is read, then it is told: a listener's exception is its own. */
    private void tell(VenueShard shard, FlatJson json, String p) throws IOException {
        final String execution = json.text(json.path(p, "x"));
        final var order = BinanceDialect.streamOrder(json, p);
        if (execution.equals("TRADE") || isForcedTrade(json, p, execution)) {
            final long timeNs = json.timeNs(json.path(p, "T"));
            if (dialect == BinanceDialect.SPOT && json.text(json.path(p, "l")).equals(json.find(json.path(p, "z")))) {
                budget.filledOrder(); // its first fill
            }
            listener.onTrade(shard, BinanceDialect.streamTrade(json, p, shard).requireRepresentable());
            if (order.status() == VenueOrder.Status.FILLED) {
                listener.onOrder(shard, order, timeNs);
            }
        } else if (CHANGES.contains(execution)) {
            if (order.status() == VenueOrder.Status.EXPIRED || order.status() == VenueOrder.Status.REJECTED) {
                EndReasons.log(order.clientOrderId(), json, p, "r", "eR");
            }
            listener.onOrder(shard, order, json.timeNs(json.path(p, "T")));
        } else {
            throw new IOException("Binance sent the unknown execution type " + execution);
        }
    }

    /** Liquidations and deleveraging trade under a word of their own. */
    private static boolean isForcedTrade(FlatJson json, String p, String execution) throws IOException {
        return execution.equals("CALCULATED") && json.has(p + "t") && json.number(p + "t") > 0;
    }
}
