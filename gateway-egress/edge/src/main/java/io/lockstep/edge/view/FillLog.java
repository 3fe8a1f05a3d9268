package io.lockstep.edge.view;

import io.lockstep.events.Fill;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.wire.Names;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each new fill, if {@code up} shows them to a person. The edge does it, because it knows every owner, and delays no order. */
public final class FillLog {
    public static final String VARIABLE = "LOCKSTEP_LOG_FILLS";

    private static final Logger LOG = LoggerFactory.getLogger(FillLog.class);

    /** Earlier fills are replayed ones. */
    private static final Instant SINCE = System.getenv(VARIABLE) == null
            ? Instant.MAX
            : ProcessHandle.current().info().startInstant().orElseGet(Instant::now);

    private FillLog() {}

    static void onFill(EngineState state, Fill fill, long lots, String owner) {
        if (fill.header().time().isAfter(SINCE)) {
            LOG.info(
                    "{}: filled {} {} {} at {}",
                    owner,
                    fill.side(),
                    new Names(state).coins(fill.shard().id(), lots),
                    fill.shard().name(),
                    fill.price().toPlainString());
        }
    }
}
