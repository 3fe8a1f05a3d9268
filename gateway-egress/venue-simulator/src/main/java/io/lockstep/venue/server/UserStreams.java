package io.lockstep.venue.server;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.Execution;
import io.lockstep.venue.exchange.account.FundingPayments;
import io.lockstep.venue.exchange.account.OrderList;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperIncome;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.margin.MarginControl;
import io.lockstep.venue.exchange.order.AlgoOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Who listens to which account. An event travels for the response latency, in order with the answers on its connection. */
final class UserStreams
        implements Execution.Listener,
                FundingPayments.Listener,
                AlgoOrder.Listener,
                MarginControl.Listener,
                OrderList.Listener {
    /** How an event is wrapped. */
    enum Wrapping {
        /** Not at all. */
        NONE,
        /** As one of many streams: {@code {"stream":…,"data":…}}. */
        STREAM,
        /** As one of the subscriptions of a web socket for requests: {@code {"subscriptionId":…,"event":…}}. */
        SUBSCRIPTION
    }

    /** @param name the listen key, or the subscription's number */
    private record Subscription(Connection connection, Market market, String account, Wrapping wrapping, String name) {}

    private final PaperVenue venue;
    private final EventFaults faults;
    private final List<Subscription> subscriptions = new ArrayList<>();
    private final Map<Connection, List<String>> eventTypes = new HashMap<>();
    private final boolean requiresEvents;

    /** @param requiresEvents whether a stream whose URL lists no event types gets none, instead of all */
    UserStreams(PaperVenue venue, EventFaults faults, boolean requiresEvents) {
        this.requiresEvents = requiresEvents;
        this.venue = venue;
        this.faults = faults;
    }

    /** Limits a connection to the event types that its URL lists. */
    void limitTo(Connection connection, List<String> types) {
        if (requiresEvents || !types.isEmpty()) {
            eventTypes.put(connection, types);
        }
    }

    void subscribe(Connection connection, ListenKeys.Owner owner, Wrapping wrapping, String name) {
        final boolean isKnown = subscriptions.stream()
                .anyMatch(each -> each.connection == connection
                        && each.market == owner.market()
                        && each.account.equals(owner.account()));
        if (!isKnown) {
            subscriptions.add(new Subscription(connection, owner.market(), owner.account(), wrapping, name));
        }
    }

    /** @return whether there was such a subscription */
    boolean unsubscribe(Connection connection, String name) {
        return subscriptions.removeIf(each -> each.connection == connection && each.name.equals(name));
    }

    /** A listen key is none any more: whoever listens by it is told so, and hears nothing from here on. */
    void end(String listenKey) {
        final long nowMs = venue.time().epochMs();
        for (final Subscription each : List.copyOf(subscriptions)) {
            if (each.name.equals(listenKey)) {
                send(each, null, Json.object(json -> {
                    json.writeStringField("e", "listenKeyExpired");
                    json.writeNumberField("E", nowMs);
                    json.writeStringField("listenKey", listenKey);
                }));
                subscriptions.remove(each);
            }
        }
    }

    /** The names of a connection's subscriptions, listen keys or numbers. */
    List<String> names(Connection connection) {
        return subscriptions.stream()
                .filter(each -> each.connection == connection)
                .map(Subscription::name)
                .toList();
    }

    void onClosed(Connection connection) {
        subscriptions.removeIf(each -> each.connection == connection);
        eventTypes.remove(connection);
        faults.onClosed(connection);
    }

    @Override
    public void onExecution(Execution execution) {
        final Market market = execution.order().listing().market();
        final String account = execution.order().account();
        if (!hasListener(market, account)) {
            return;
        }
        send(market, account, execution, MarketJson.of(market).event(execution));
        final PaperAccount holder = venue.orders().findAccount(account);
        final Json.Body balances =
                holder == null ? null : MarketJson.of(market).balances(execution, holder, venue.funding());
        if (balances != null) {
            send(market, account, null, balances);
        }
    }

    @Override
    public void onFunding(PaperAccount account, PaperIncome income, long walletUnits) {
        send(Market.USDM, account.name(), null, UsdmAccountJson.funding(income, walletUnits));
    }

    void onTransfer(PaperAccount account, Fact.Transferred transfer) {
        if (transfer.market() == Market.USDM) {
            onFunding(account, account.incomes().getLast(), account.balance(Market.USDM, transfer.asset()));
        } else {
            send(Market.SPOT, account.name(), null, SpotAccountJson.transfer(transfer));
            send(
                    Market.SPOT,
                    account.name(),
                    null,
                    SpotAccountJson.balances(account, List.of(transfer.asset()), transfer.timeNs()));
        }
    }

    @Override
    public void onAlgo(AlgoOrder order) {
        if (order.listing().market() == Market.USDM) {
            send(Market.USDM, order.account(), null, AlgoJson.event(order));
        }
    }

    @Override
    public void onList(OrderList list) {
        final long nowMs = venue.time().epochMs();
        send(Market.SPOT, list.account(), null, OrderListJson.event(list, nowMs));
    }

    @Override
    public void onMarginCall(PaperAccount account, String asset) {
        final long nowMs = venue.time().epochMs();
        send(Market.USDM, account.name(), null, UsdmAccountJson.marginCall(account, asset, venue.funding(), nowMs));
    }

    @Override
    public void onLeverage(PaperAccount account, Listing listing) {
        final long nowMs = venue.time().epochMs();
        send(Market.USDM, account.name(), null, UsdmSettingsJson.leverageEvent(account, listing, nowMs));
    }

    private boolean hasListener(Market market, String account) {
        return subscriptions.stream().anyMatch(each -> each.market == market && each.account.equals(account));
    }

    private void send(Market market, String account, @Nullable Execution execution, Json.Body event) {
        for (final Subscription each : subscriptions) {
            if (each.market == market && each.account.equals(account)) {
                send(each, execution, event);
            }
        }
    }

    private void send(Subscription subscription, @Nullable Execution execution, Json.Body event) {
        final byte[] text = Json.bytes(wrapped(subscription, event));
        final List<String> types = eventTypes.get(subscription.connection);
        if (types == null || isOneOf(types, new String(text, StandardCharsets.UTF_8))) {
            faults.send(subscription.connection, execution, text);
        }
    }

    private static boolean isOneOf(List<String> types, String event) {
        return types.stream().anyMatch(type -> event.contains("\"e\":\"" + type + "\""));
    }

    private static Json.Body wrapped(Subscription subscription, Json.Body event) {
        return switch (subscription.wrapping) {
            case NONE -> event;
            case STREAM ->
                Json.object(json -> {
                    json.writeStringField("stream", subscription.name);
                    json.writeFieldName("data");
                    event.write(json);
                });
            case SUBSCRIPTION ->
                Json.object(json -> {
                    json.writeNumberField("subscriptionId", Integer.parseInt(subscription.name));
                    json.writeFieldName("event");
                    event.write(json);
                });
        };
    }

    int size() {
        return subscriptions.size();
    }
}
