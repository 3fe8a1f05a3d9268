package io.lockstep.venue.okx;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.exchange.service.Outcome;
import io.lockstep.venue.face.Args;
import io.lockstep.venue.face.Row;
import io.lockstep.venue.face.TradeFaults;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Orders placed, amended and cancelled, one or up to twenty in a request; over REST and web socket alike. */
final class TradeDesk {
    private static final int MOST = 20;
    private static final long SHORTEST_SECONDS = 10;
    private static final long LONGEST_SECONDS = 120;

    /** What is asked about an order. */
    private enum Kind {
        PLACE,
        AMEND,
        CANCEL;

        /** By a request's path over REST, or its operation over web socket. @return null for another */
        static @Nullable Kind of(String request) {
            return switch (request) {
                case "order", "batch-orders" -> PLACE;
                case "amend-order", "batch-amend-orders", "amend-batch-orders" -> AMEND;
                case "cancel-order", "batch-cancel-orders", "cancel-batch-orders" -> CANCEL;
                default -> null;
            };
        }

        /** What an unknown order is said to be, where the exchange has one word for it. */
        VenueError of(VenueError error) {
            final VenueError said = OkxErrors.of(error);
            final boolean isUnknown = said.equals(OkxErrors.NO_ORDER) || said.equals(OkxErrors.NOT_CANCELLED);
            if (this == AMEND && isUnknown) {
                return OkxErrors.NOT_AMENDED;
            }
            return this == AMEND && error.equals(VenueError.WOULD_TAKE) ? OkxErrors.AMENDED_WOULD_TAKE : said;
        }
    }

    /** Of all orders of an account, or of those with a tag. */
    private record Countdown(String account, String tag) {}

    private final PaperVenue venue;
    private final Instruments instruments;
    private final AccountModes modes;
    private final OrderRows rows;
    private final TradeFaults faults;
    private final Map<Countdown, Long> countdowns = new HashMap<>();
    private long countdown;

    TradeDesk(PaperVenue venue, Instruments instruments, AccountModes modes, OrderRows rows, TradeFaults faults) {
        this.venue = venue;
        this.instruments = instruments;
        this.modes = modes;
        this.rows = rows;
        this.faults = faults;
    }

    /**
     * Does what is asked.
     *
     * @param request the last part of a path, or an operation
     * @param expiry until when it may take effect; null is any time
     * @return false where there is no such request
     */
    boolean ask(Asker asker, String request, List<Args> orders, @Nullable String expiry, Reply reply) {
        final Kind kind = Kind.of(request);
        if (kind == null) {
            return false;
        }
        if (orders.isEmpty() || orders.size() > MOST) {
            reply.refuse(
                    orders.isEmpty()
                            ? OkxErrors.empty("args")
                            : new VenueError(51111, "Maximum 20 orders can be placed in bulk.", Outcome.OK));
            return true;
        }
        faults.ask(kind == Kind.PLACE, reply, answer -> {
            final Results results = new Results(
                    orders.size(), (code, all) -> answer.send(Outcome.OK, reply.bytes(code, "", Row.array(all))));
            for (int i = 0; i < orders.size(); i++) {
                ask(asker, kind, orders.get(i), expiry, results, i);
            }
        });
        return true;
    }

    private void ask(Asker asker, Kind kind, Args order, @Nullable String expiry, Results results, int index) {
        final Parameters parameters = Asker.now(venue);
        Instrument instrument = null;
        try {
            instrument = instruments.require(order);
            // The ledger has both the expiry and the order, whichever of them is wrong.
            final boolean isLate = kind != Kind.CANCEL
                    && OrderWords.isLate(expiry, venue.time().epochMs(), parameters);
            read(asker, kind, instrument, order, parameters);
            if (isLate && !venue.ignoresDeadlines()) {
                throw new Refusal(OkxErrors.EXPIRY_PAST);
            }
        } catch (Refusal refusal) {
            final Market market =
                    instrument == null ? Market.SPOT : instrument.listing().market();
            if (kind == Kind.PLACE) {
                venue.orderRequests().refuseOrder(asker.on(market), parameters, OkxErrors.of(refusal.error()));
            }
            venue.deliver(asker.connection().lane(), results.failed(index, named(order), kind.of(refusal.error())));
            return;
        }
        final Outcome.Answer answer = outcome -> answer(kind, order, outcome, results, index);
        final Market market = instrument.listing().market();
        switch (kind) {
            case PLACE -> venue.unified().place(asker.on(market), parameters, answer);
            case AMEND -> venue.unified().amend(asker.on(market), parameters, answer);
            case CANCEL -> venue.orderRequests().cancel(asker.on(market), parameters, answer);
        }
    }

    private void read(Asker asker, Kind kind, Instrument instrument, Args order, Parameters parameters) throws Refusal {
        switch (kind) {
            case PLACE -> {
                OrderWords.place(instrument, order, modes.spotMode(asker.apiKey()), parameters);
                modes.checkOrder(asker.apiKey(), instrument, order);
            }
            case AMEND -> OrderWords.amend(instrument, order, parameters);
            case CANCEL -> OrderWords.name(instrument, order, OkxErrors.NO_ORDER_NAMED, parameters);
        }
    }

    private static Runnable answer(Kind kind, Args order, Outcome outcome, Results results, int index) {
        final PaperOrder about = switch (outcome) {
            case Outcome.Placed placed -> placed.order();
            case Outcome.Found found -> found.order();
            case Outcome.Cancelled cancelled -> cancelled.order();
            default -> null;
        };
        if (outcome instanceof Outcome.Refused(var error)) {
            return results.failed(index, named(order), kind.of(error));
        }
        final Row row = about == null ? named(order) : OrderRows.brief(about);
        return results.done(index, kind == Kind.AMEND ? row.put("reqId", order.text("reqId")) : row);
    }

    /** An order that is not there, as the request called it. */
    private static Row named(Args order) {
        return new Row()
                .put("clOrdId", order.text("clOrdId"))
                .put("ordId", order.text("ordId"))
                .put("tag", "")
                .put("ts", "");
    }

    /** Where an order stands. */
    void status(Asker asker, Args args, Reply reply) {
        final Parameters parameters = Asker.now(venue);
        try {
            final Instrument instrument = instruments.require(args);
            OrderWords.name(instrument, args, OkxErrors.NO_ORDER_NAMED, parameters);
            venue.orderRequests().status(asker.on(instrument.listing().market()), parameters, outcome -> {
                if (outcome instanceof Outcome.Found(var order)) {
                    final byte[] json = reply.bytes(0, "", Row.array(List.of(rows.order(instrument, order))));
                    return () -> reply.send(Outcome.OK, json);
                }
                final VenueError error =
                        outcome instanceof Outcome.Refused(var refusal) ? OkxErrors.of(refusal) : OkxErrors.NO_ORDER;
                return () -> reply.refuse(error);
            });
        } catch (Refusal refusal) {
            reply.refuse(OkxErrors.of(refusal.error()));
        }
    }

    /** All orders of the account, or of a tag, are cancelled when so many seconds have passed, unless it is told again before. */
    void countDown(Asker asker, Args args, Reply reply) {
        venue.unified()
                .ask(
                        asker.on(Market.SPOT),
                        Asker.now(venue),
                        outcome -> outcome instanceof Outcome.Refused(var error)
                                ? () -> reply.refuse(OkxErrors.of(error))
                                : () -> reply.send(List.of(((Outcome.Told) outcome).body())),
                        account -> {
                            final long seconds = args.number("timeOut", -1);
                            if (seconds != 0 && (seconds < SHORTEST_SECONDS || seconds > LONGEST_SECONDS)) {
                                throw new Refusal(OkxErrors.wrong("timeOut"));
                            }
                            final String tag = args.text("tag");
                            final Countdown of = new Countdown(account.name(), tag);
                            final long mine = ++countdown;
                            countdowns.put(of, mine);
                            if (seconds > 0) {
                                venue.later(TimeUnit.SECONDS.toNanos(seconds), () -> {
                                    if (countdowns.remove(of, mine)) {
                                        venue.unified().cancelAll(account, tag, OrderRows.COUNTDOWN);
                                    }
                                });
                            }
                            final long nowMs = venue.time().epochMs();
                            return new Outcome.Told(new Row()
                                    .put("triggerTime", seconds == 0 ? 0 : nowMs + TimeUnit.SECONDS.toMillis(seconds))
                                    .put("tag", tag)
                                    .put("ts", nowMs));
                        });
    }
}
