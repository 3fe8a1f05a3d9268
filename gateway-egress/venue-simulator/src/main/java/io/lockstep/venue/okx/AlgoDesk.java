package io.lockstep.venue.okx;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.entry.AlgoRequest;
import io.lockstep.venue.exchange.order.AlgoOrder;
import io.lockstep.venue.exchange.request.Parameters;
import io.lockstep.venue.exchange.service.Outcome;
import io.lockstep.venue.face.Args;
import io.lockstep.venue.face.Row;
import io.lockstep.venue.face.TradeFaults;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Places, cancels and lists OKX's algo orders. Only stop-market orders are simulated. */
final class AlgoDesk {
    private static final VenueError DUPLICATE = new VenueError(51065, "algoClOrdId already exists.", Outcome.OK);

    private final PaperVenue venue;
    private final Instruments instruments;
    private final AccountModes modes;
    private final TradeFaults faults;

    AlgoDesk(PaperVenue venue, Instruments instruments, AccountModes modes, TradeFaults faults) {
        this.venue = venue;
        this.instruments = instruments;
        this.modes = modes;
        this.faults = faults;
    }

    /** @param expiry of the request's signature */
    void change(Asker asker, AlgoRequest kind, List<Args> orders, @Nullable String expiry, Reply reply) throws Refusal {
        if (orders.isEmpty()) {
            throw new Refusal(OkxErrors.empty("instId"));
        }
        faults.ask(kind == AlgoRequest.PLACE, reply, answer -> {
            final Results results = new Results(
                    orders.size(), (code, all) -> answer.send(Outcome.OK, reply.bytes(code, "", Row.array(all))));
            for (int i = 0; i < orders.size(); i++) {
                final int index = i;
                submit(asker, kind, orders.get(i), expiry, outcome -> respond(outcome, results, index));
            }
        });
    }

    private void submit(Asker asker, AlgoRequest kind, Args order, @Nullable String expiry, Outcome.Answer answer) {
        final Parameters parameters = Asker.now(venue);
        try {
            final Instrument instrument = instruments.require(order);
            if (OrderWords.isLate(expiry, venue.time().epochMs(), parameters)) {
                throw new Refusal(OkxErrors.TIMESTAMP_EXPIRED);
            }
            if (kind == AlgoRequest.PLACE) {
                OrderWords.placeStop(instrument, order, modes.spotMode(asker.apiKey()), parameters);
                modes.checkOrder(asker.apiKey(), instrument, order);
            } else {
                OrderWords.nameStop(order, parameters);
            }
            venue.orderRequests().unifiedAlgo(asker.on(instrument.listing().market()), kind, parameters, answer);
        } catch (Refusal refusal) {
            venue.deliver(asker.connection().lane(), answer.prepare(new Outcome.Refused(refusal.error())));
        }
    }

    private static Runnable respond(Outcome outcome, Results results, int index) {
        return switch (outcome) {
            case Outcome.Algos placed ->
                results.done(index, brief(placed.orders().getFirst()));
            case Outcome.AlgoCancelled(var order) -> results.done(index, brief(Objects.requireNonNull(order)));
            case Outcome.Refused(var error) ->
                results.failed(
                        index,
                        new Row().empty("algoId algoClOrdId clOrdId tag"),
                        error.equals(VenueError.USDM_DUPLICATE_ORDER) ? DUPLICATE : OkxErrors.of(error));
            default -> throw new IllegalStateException("unexpected outcome of an algo request: " + outcome);
        };
    }

    /** The leverage of a margin mode cannot change while a stop rests in it. */
    void requireNoStop(String account, Instrument instrument, String marginMode) throws Refusal {
        final List<AlgoOrder> stops = venue.algos()
                .find(
                        account,
                        order -> order.status() == AlgoOrder.Status.NEW && order.listing() == instrument.listing());
        if (!stops.isEmpty() && marginMode.equals(modes.marginMode(account, instrument.listing()))) {
            throw new Refusal(new VenueError(
                    marginMode.equals("cross") ? 59669 : 59668,
                    "Cancel the stop orders before changing the leverage.",
                    Outcome.OK));
        }
    }

    Row status(PaperAccount account, Args args) throws Refusal {
        final long id = args.number("algoId", 0);
        final List<AlgoOrder> found = venue.algos()
                .find(
                        account.name(),
                        order ->
                                id == 0 ? order.clientAlgoId().equals(args.text("algoClOrdId")) : order.algoId() == id);
        final Instrument instrument =
                found.isEmpty() ? null : instruments.of(found.getLast().listing());
        if (instrument == null) {
            throw new Refusal(OkxErrors.NO_ORDER);
        }
        return row(instrument, found.getLast());
    }

    List<Row> list(PaperAccount account, Args args, String state) throws Refusal {
        final List<String> types = List.of(args.require("ordType").split(","));
        final Page page = Page.of(args);
        final List<Page.Line> lines = new ArrayList<>();
        for (final Instrument instrument : instruments.wanted(args)) {
            final List<AlgoOrder> found = venue.algos()
                    .find(
                            account.name(),
                            order -> state(order).equals(state)
                                    && order.listing() == instrument.listing()
                                    && types.contains(type(order)));
            page.addTo(
                    lines,
                    found,
                    order -> List.of(new Page.Line(
                            order.algoId(),
                            TimeUnit.MILLISECONDS.toNanos(order.createdMs()),
                            () -> row(instrument, order))));
        }
        return page.cut(lines);
    }

    private static String type(AlgoOrder order) {
        return order.text("dialectType", "conditional");
    }

    private static Row brief(AlgoOrder order) {
        return new Row()
                .put("algoId", order.algoId())
                .put("algoClOrdId", order.clientAlgoId())
                .put("clOrdId", "")
                .put("tag", order.text("tag", ""));
    }

    private static Row row(Instrument instrument, AlgoOrder order) {
        final boolean isTrigger = type(order).equals("trigger");
        final List<String> orderIds =
                order.status() == AlgoOrder.Status.TRIGGERED ? List.of(Long.toString(order.orderId())) : List.of();
        final BigDecimal size =
                new BigDecimal(order.text("quantity", "0")).scaleByPowerOfTen(-instrument.contractExponent());
        return brief(order)
                .put("instType", instrument.instType())
                .put("instId", instrument.instId())
                .put("ordType", type(order))
                .put("side", OrderRows.side(order.stop().side()))
                .put("posSide", order.text("positionSide", "net").toLowerCase(Locale.ROOT))
                .put("sz", size.toPlainString())
                .put("reduceOnly", order.text("reduceOnly", "false"))
                .put(
                        isTrigger ? "triggerPx" : "slTriggerPx",
                        instrument.price(order.stop().ticks()))
                .put(isTrigger ? "ordPx" : "slOrdPx", "-1")
                .put("state", state(order))
                .object("ordIdList", Row.texts(orderIds))
                .put("cTime", order.createdMs())
                .put("uTime", order.updatedMs());
    }

    private static String state(AlgoOrder order) {
        return switch (order.status()) {
            case NEW -> "live";
            case TRIGGERED -> "effective";
            case CANCELED -> "canceled";
            case REJECTED, EXPIRED -> "order_failed";
        };
    }
}
