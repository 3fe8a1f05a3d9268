package io.lockstep.edge.stream;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.commands.json.Doc;
import io.lockstep.commands.json.Numeric;
import io.lockstep.edge.model.LogPoint;
import io.lockstep.edge.model.OrderBook;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages of the WebSocket stream. */
public final class Messages {
    private Messages() {}

    @JsonTypeName("StreamRequest")
    @Doc("A client's message. It has either subscribe or unsubscribe")
    public record Subscription(
            @Doc("A channel name") @Nullable String subscribe,
            @Doc("A channel name") @Nullable String unsubscribe,

            @Doc("Event channels: resume after this cursor, without a snapshot") @Nullable
            String after,

            @Doc("State channels: the update interval (default 500, at least 100)") @Numeric @Nullable
            String everyMillis) {}

    @Doc("The first message of an event channel: its latest rows, oldest first")
    public record Snapshot<T>(
            String channel,
            @JsonUnwrapped LogPoint point,

            @Doc("Cursor of the last event that the snapshot includes")
            String at,

            @Doc("Whether it replaces events that the edge no longer has, or that a recovery may have undone")
            boolean hasMissed,

            List<T> snapshot) {}

    @Doc("Consecutive events of a channel, oldest first")
    public record Batch<T>(String channel, List<Event<T>> events) {}

    public record Event<T>(
            @Doc("Cursor of this event") String at,
            @Doc("Cursor of the previous event") String before,
            T data) {}

    @Doc("The latest state of a state channel")
    public record Update<T>(String channel, @JsonUnwrapped LogPoint point, T data) {}

    @JsonTypeName("BookUpdate")
    @Doc("The latest order book of the channel book/ID")
    public record BookUpdate(
            String channel,
            @JsonUnwrapped LogPoint point,

            @Doc("Null while the edge does not know the instrument") @JsonInclude @Nullable
            OrderBook data) {}

    @JsonTypeName("Heartbeat")
    @Doc("Sent every second")
    public record Heartbeat(String channel, @JsonUnwrapped LogPoint point) {}
}
