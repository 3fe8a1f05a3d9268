package io.lockstep.venue.okx;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.Execution;
import io.lockstep.venue.exchange.account.FundingPayments;
import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperIncome;
import io.lockstep.venue.exchange.account.Position;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.face.Args;
import io.lockstep.venue.face.Row;
import io.lockstep.venue.server.EventFaults;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What accounts are told unasked: orders, fills, balances, positions. An event goes behind the answer to the request that led to
 * it.
 */
final class PrivateChannels implements Execution.Listener, FundingPayments.Listener {
    private static final String ORDERS = "orders";
    private static final String FILLS = "fills";
    private static final String ACCOUNT = "account";
    private static final String POSITIONS = "positions";
    private static final String BOTH = "balance_and_position";

    static final Set<String> NAMES = Set.of(ORDERS, FILLS, ACCOUNT, POSITIONS, BOTH);

    /** @param arg as it was subscribed to */
    private record Subscription(Session session, String account, Args arg) {
        private boolean is(String channel) {
            return arg.text("channel").equals(channel);
        }
    }

    private final PaperVenue venue;
    private final Instruments instruments;
    private final OrderRows orders;
    private final AccountRows accounts;
    private final EventFaults faults;
    private final List<Subscription> subscriptions = new ArrayList<>();

    PrivateChannels(
            PaperVenue venue, Instruments instruments, OrderRows orders, AccountRows accounts, EventFaults faults) {
        this.venue = venue;
        this.instruments = instruments;
        this.orders = orders;
        this.accounts = accounts;
        this.faults = faults;
        venue.listen(this);
        venue.listenToFunding(this);
    }

    /** @return tells what there is: channels of balances and positions begin with all of it */
    Runnable subscribe(Session session, Args arg) throws Refusal {
        final Subscription wanted = new Subscription(session, session.account(), arg);
        if (wanted.is(ORDERS) || wanted.is(POSITIONS)) {
            arg.require("instType");
        }
        if (subscriptions.contains(wanted)) {
            return () -> {};
        }
        subscriptions.add(wanted);
        return () -> begin(wanted);
    }

    private void begin(Subscription wanted) {
        final Args arg = wanted.arg;
        final PaperAccount account = venue.account(wanted.account);
        if (wanted.is(ACCOUNT)) {
            tell(wanted, null, List.of(accounts.balance(account, arg.text("ccy"))));
        } else if (wanted.is(POSITIONS)) {
            tell(wanted, null, accounts.positions(account, arg));
        } else if (wanted.is(BOTH)) {
            tell(
                    wanted,
                    null,
                    List.of(accounts.balanceAndPosition(account, "snapshot", accounts.positions(account, Args.NONE))));
        }
    }

    void unsubscribe(Session session, Args arg) {
        subscriptions.removeIf(each -> each.session == session && each.arg.equals(arg));
    }

    void onClosed(Session session) {
        subscriptions.removeIf(each -> each.session == session);
    }

    @Override
    public void onExecution(Execution execution) {
        final Instrument instrument = instruments.of(execution.order().listing());
        if (instrument == null) {
            return;
        }
        for (final Subscription each : subscriptions) {
            if (!each.account.equals(execution.order().account())) {
                continue;
            }
            if (each.is(ORDERS) && Instruments.isWanted(instrument, each.arg)) {
                tell(each, execution, List.of(orders.event(instrument, execution)));
            } else if (each.is(FILLS) && execution.trade() != null && Instruments.isWanted(instrument, each.arg)) {
                tell(each, execution, List.of(orders.fill(instrument, execution.trade())));
            } else if (!each.is(ORDERS) && !each.is(FILLS)) {
                tellHoldings(each, instrument, execution.trade() == null ? "" : "filled");
            }
        }
    }

    @Override
    public void onFunding(PaperAccount account, PaperIncome income, long walletUnits) {
        final Instrument instrument = income.listing() == null ? null : instruments.of(income.listing());
        for (final Subscription each : subscriptions) {
            if (instrument != null && each.account.equals(account.name()) && !each.is(ORDERS) && !each.is(FILLS)) {
                tellHoldings(each, instrument, "funding_fee");
            }
        }
    }

    /** @param event why balances and positions changed; empty where only what is available did */
    private void tellHoldings(Subscription subscription, Instrument instrument, String event) {
        final PaperAccount account = venue.account(subscription.account);
        if (subscription.is(ACCOUNT)) {
            tell(subscription, null, List.of(accounts.balance(account, subscription.arg.text("ccy"))));
            return;
        }
        if (event.isEmpty()) {
            return;
        }
        final List<Row> positions = instrument.isSpot() ? List.of() : positions(account, instrument);
        if (subscription.is(BOTH)) {
            tell(subscription, null, List.of(accounts.balanceAndPosition(account, event, positions)));
        } else if (!positions.isEmpty() && Instruments.isWanted(instrument, subscription.arg)) {
            tell(subscription, null, positions);
        }
    }

    /** Of an instrument, also one that has just been closed. */
    private List<Row> positions(PaperAccount account, Instrument instrument) {
        final Holding holding = account.holdingOf(instrument.listing());
        final boolean isHedged = account.settings().isHedged();
        final List<Row> rows = new ArrayList<>();
        for (final Position position : holding.positions()) {
            if (isHedged != OrderRows.position(instrument, position.side()).equals("net")) {
                rows.add(accounts.position(account, instrument, holding, position));
            }
        }
        return rows;
    }

    private void tell(Subscription subscription, @Nullable Execution execution, List<Row> data) {
        final Row arg = new Row();
        subscription.arg.values().forEach(arg::put);
        final byte[] text = new Row()
                .object("arg", arg.put("uid", AccountModes.user(subscription.account)))
                .list("data", data)
                .bytes();
        final Session session = subscription.session;
        venue.later(0, () -> {
            session.touch(venue.time().monotonicNs());
            faults.send(session.connection(), execution, text);
        });
    }
}
