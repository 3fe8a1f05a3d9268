package io.lockstep.venue.okx;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.face.Row;
import io.lockstep.venue.faults.Fault;
import io.lockstep.venue.faults.FaultPlan;
import io.lockstep.venue.server.Connection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Open web sockets: cut when nothing was said on them for half a minute, and met by faults. */
final class Sessions {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(30);

    private final PaperVenue venue;
    private final FaultPlan plan;
    private final Map<Connection, Session> open = new LinkedHashMap<>();
    private int number;

    Sessions(PaperVenue venue, FaultPlan plan) {
        this.venue = venue;
        this.plan = plan;
        venue.later(SECOND_NS, this::everySecond);
    }

    void onOpened(Connection connection, String path) {
        final String id = String.format("%08x", ++number);
        open.put(connection, new Session(connection, path, id, venue.time().monotonicNs()));
    }

    Session of(Connection connection) {
        final Session session = open.get(connection);
        if (session == null) {
            throw new IllegalStateException("received a message on a WebSocket that is not open");
        }
        session.touch(venue.time().monotonicNs());
        return session;
    }

    void onClosed(Connection connection) {
        open.remove(connection);
    }

    private void everySecond() {
        venue.later(SECOND_NS, this::everySecond);
        for (final Session session : List.copyOf(open.values())) {
            final Connection connection = session.connection();
            if (venue.time().monotonicNs() - session.saidNs() > SILENCE_NS || plan.strikes(Fault.CONNECTION_CUT)) {
                connection.cut();
                continue;
            }
            if (plan.strikes(Fault.SILENT_STREAM)) {
                connection.fallSilent();
            }
            if (plan.strikes(Fault.SERVER_SHUTDOWN)) {
                session.tell(new Row()
                        .put("event", "notice")
                        .put("code", "64008")
                        .put("msg", "The connection will soon be closed for a service upgrade. Please reconnect."));
                venue.later(plan.durationNs(Fault.SERVER_SHUTDOWN), connection::cut);
            }
        }
    }
}
