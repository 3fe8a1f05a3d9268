package io.lockstep.venue.okx;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.face.Row;
import io.lockstep.venue.face.TradeFaults;
import io.lockstep.venue.server.Connection;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Where the answer to a request goes: back over HTTP, or over the web socket, with the request's own number.
 *
 * @param op empty over HTTP
 * @param isTimed whether it tells how long it took, as answers about orders do
 */
record Reply(PaperVenue venue, Connection connection, String id, String op, boolean isTimed, long receivedNs)
        implements TradeFaults.Reply {
    private static final int OK = 200;

    static Reply overHttp(PaperVenue venue, Connection connection, boolean isTimed) {
        return new Reply(venue, connection, "", "", isTimed, venue.time().epochNs());
    }

    boolean isHttp() {
        return op.isEmpty();
    }

    void send(List<? extends Json.Body> data) {
        send(OK, bytes(0, "", Row.array(data)));
    }

    @Override
    public void refuse(VenueError error) {
        send(error.httpStatus(), bytes(error.code(), error.message(), Row.array(List.of())));
    }

    /** @param code 0 where all went well, 1 where nothing did, 2 where some did */
    byte[] bytes(int code, String message, Json.Body data) {
        final Row row = isHttp() ? new Row() : new Row().put("id", id).put("op", op);
        row.put("code", code).put("msg", message).object("data", data);
        if (isTimed) {
            row.put("inTime", TimeUnit.NANOSECONDS.toMicros(receivedNs));
            row.put("outTime", TimeUnit.NANOSECONDS.toMicros(venue.time().epochNs()));
        }
        return row.bytes();
    }

    @Override
    public void send(int status, byte[] json) {
        if (isHttp()) {
            connection.answer(status, json);
        } else {
            connection.sendText(json);
        }
    }
}
