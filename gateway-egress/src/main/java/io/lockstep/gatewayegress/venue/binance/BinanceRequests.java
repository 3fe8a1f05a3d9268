package io.lockstep.gatewayegress.venue.binance;

import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueOrder;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.gatewayegress.venue.protocol.FieldWatch;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.PendingRequests;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** The requests that wait for an answer, and how Binance answers: by status, and in an error by its code. */
final class BinanceRequests {
    /** Makes the answer of what REST gave. */
    interface Reader<T> {
        T read(List<FlatJson> documents) throws IOException;
    }

    private static final int OK = 200;

    /** Server errors, rate limits, maintenance, and a request's timestamp or signature. */
    private static final Set<Integer> TRANSIENT =
            Set.of(-1000, -1001, -1003, -1004, -1006, -1007, -1008, -1015, -1016, -1021, -1022);

    private final BinanceDialect dialect;
    private final FieldWatch fields;
    private final PendingRequests pending;
    private final PendingRequests.Reader<VenueOrder> orderReader =
            (status, documents) -> read(status, documents, "error.", json -> result(json.getFirst()));

    BinanceRequests(BinanceDialect dialect, FieldWatch fields, PendingRequests pending) {
        this.dialect = dialect;
        this.fields = fields;
        this.pending = pending;
    }

    /** Whether Binance has rejected a query, and would reject it again. */
    static boolean isLastingRejection(VenueAnswer<?> answer) {
        return answer instanceof VenueAnswer.Refused<?> refused
                && !VenueSession.isNotSent(refused.code())
                && !TRANSIENT.contains(refused.code());
    }

    /** A request over web socket, about an order. @return its number */
    long add(long nowNs, Consumer<VenueAnswer<VenueOrder>> then) {
        return pending.add(nowNs, then, orderReader);
    }

    /** The response to the cancellation of a conditional order has no status. */
    private static VenueOrder result(FlatJson json) throws IOException {
        if (!json.has("result.algoId")) {
            return BinanceDialect.queriedOrder(json, "result.");
        }
        return json.has("result.algoStatus")
                ? AlgoOrders.read(json, "result.").stop()
                : AlgoOrders.order(json, "result.", VenueOrder.Status.CANCELLED);
    }

    <T> long addRest(long nowNs, Consumer<VenueAnswer<T>> then, Reader<T> reader) {
        return pending.add(nowNs, then, (status, documents) -> read(status, documents, "", reader));
    }

    private <T> VenueAnswer<T> read(int status, List<FlatJson> documents, String prefix, Reader<T> reader)
            throws IOException {
        if (status == OK) {
            return new VenueAnswer.Ok<>(reader.read(documents));
        }
        final FlatJson error = FlatJson.only(documents);
        final long code = error.number(prefix + "code");
        final String message = error.text(prefix + "msg");
        if (code >= 0 || code < Integer.MIN_VALUE || status < 300) {
            throw new IOException(
                    "Binance's response is not a definite rejection: HTTP status " + status + ", code " + code);
        }
        if (prefix.isEmpty()) {
            fields.look(BinanceFields.ERROR, error, "");
        }
        return dialect.isOutcomeUnknown(status, code, message)
                ? new VenueAnswer.Unknown<>(code + " " + message)
                : new VenueAnswer.Refused<>((int) code, message);
    }

    /** An answer over web socket. */
    void onAnswer(String id, FlatJson json) {
        pending.onAnswer(id, status(json), json);
    }

    /** 0 where there is none, which says nothing either. */
    private static int status(FlatJson json) {
        try {
            return Math.toIntExact(json.number("status"));
        } catch (IOException | ArithmeticException _) {
            return 0;
        }
    }
}
