package io.lockstep.venue.bybit;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.Execution;
import io.lockstep.venue.exchange.account.FundingPayments;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperIncome;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.PaperTrade;
import io.lockstep.venue.face.Row;
import io.lockstep.venue.server.Connection;
import io.lockstep.venue.server.EventFaults;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An account's events. An order's status is sent before its execution, which Bybit permits and clients must cope with. */
final class PrivateTopics implements Execution.Listener, FundingPayments.Listener {
    private static final long REJECTION_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private record Subscription(Connection connection, String account, String topic) {}

    private final PaperVenue venue;
    private final AccountApi accounts;
    private final EventFaults faults;
    private final Set<Subscription> subscriptions = new LinkedHashSet<>();

    PrivateTopics(PaperVenue venue, AccountApi accounts, EventFaults faults) {
        this.venue = venue;
        this.accounts = accounts;
        this.faults = faults;
        venue.listen(this);
        venue.listenToFunding(this);
    }

    /** Validates a subscription or its end, and returns what applies it. */
    Runnable change(Connection connection, String account, String topic, boolean isOn) throws Refusal {
        if (!topic.matches("(order|execution|position)(\\.(spot|linear))?|wallet")) {
            throw BybitErrors.invalid("topic");
        }
        final Subscription subscription = new Subscription(connection, account, topic);
        return isOn ? () -> subscriptions.add(subscription) : () -> subscriptions.remove(subscription);
    }

    void onClosed(Connection connection) {
        subscriptions.removeIf(each -> each.connection == connection);
        faults.onClosed(connection);
    }

    @Override
    public void onExecution(Execution execution) {
        if (subscriptions.isEmpty()) {
            return;
        }
        final PaperOrder order = execution.order();
        final PaperTrade trade = execution.trade();
        final Listing listing = order.listing();
        final PaperAccount account = venue.account(order.account());
        publish("order", account, listing, execution, () -> List.of(OrderRows.order(order)));
        if (trade != null) {
            publish(
                    "execution",
                    account,
                    listing,
                    execution,
                    () -> List.of(OrderRows.execution(listing, trade, order)));
        }
        if (trade != null && listing.market() == Market.USDM) {
            publish("position", account, listing, null, () -> accounts.positions(account, listing));
        }
        publish("wallet", account, listing, null, () -> List.of(accounts.wallet(account)));
    }

    @Override
    public void onFunding(PaperAccount account, PaperIncome income, long walletUnits) {
        final Listing listing = Objects.requireNonNull(income.listing());
        publish("execution", account, listing, null, () -> List.of(OrderRows.funding(income)));
        publish("wallet", account, listing, null, () -> List.of(accounts.wallet(account)));
    }

    /** Returns the receipt of an order whose rejection follows as an event. */
    Row rejectLater(Call call, Listing listing) {
        final String name = call.args().text("orderLinkId");
        final String id = OrderRows.orderId(listing, venue.time().epochNs());
        final Row event = new Row()
                .put("orderId", id)
                .put("orderLinkId", name)
                .put("symbol", listing.symbol())
                .number(
                        "positionIdx",
                        Integer.parseInt("0" + (call.isSpot() ? "" : call.args().text("positionIdx"))))
                .put("orderStatus", "Rejected")
                .put("rejectReason", "EC_Others")
                .put("cumExecQty", "0")
                .put("updatedTime", venue.time().epochMs());
        venue.later(
                REJECTION_DELAY_NS,
                () -> publish("order", venue.account(call.apiKey()), listing, null, () -> List.of(event)));
        return new Row().put("orderId", id).put("orderLinkId", name);
    }

    /** The event follows the response to the request that caused it. */
    private void publish(
            String topic, PaperAccount account, Listing listing, @Nullable Execution cause, Supplier<List<Row>> data) {
        for (final Subscription each : subscriptions) {
            if (each.account.equals(account.name())
                    && (each.topic.equals(topic) || each.topic.equals(topic + "." + OrderRows.category(listing)))) {
                final byte[] text = new Row()
                        .put("topic", each.topic)
                        .number("creationTime", venue.time().epochMs())
                        .list("data", data.get())
                        .bytes();
                venue.later(0, () -> faults.send(each.connection, cause, text));
            }
        }
    }
}
