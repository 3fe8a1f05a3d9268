package io.lockstep.archivetools.why;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Playhead;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.codecs.outbox.AttemptChangedDecoder;
import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.OrderState;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.codecs.outbox.ProposalRejectedDecoder;
import java.io.IOException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Finds orders by what became of them, for people who do not know their numbers. */
public final class Latest implements Watcher {
    /** Which one is wanted. */
    public enum Kind {
        /** The last that was sent. */
        ORDER,
        /** The last that risk refused. */
        REFUSAL,
        /** The last that the venue refused. */
        REJECTION,
        /** The last that was filled. */
        FILL,
        /** The last of which nobody knew for a while whether the venue had it. */
        DOUBT,
        /** The one that waited longest for its answer. */
        SLOWEST
    }

    private final Map<Kind, Long> found = new EnumMap<>(Kind.class);
    private final Map<Long, Long> waiting = new HashMap<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final PlaceOrderDecoder place = new PlaceOrderDecoder();
    private final AttemptChangedDecoder attempt = new AttemptChangedDecoder();
    private final ProposalRejectedDecoder refused = new ProposalRejectedDecoder();
    private final FillAppliedDecoder fill = new FillAppliedDecoder();
    private @Nullable Playhead playhead;
    private long longestNs;

    private Latest() {}

    /**
     * Looks from the log's end backwards, from snapshot to snapshot. Only for the slowest one all of it is read.
     *
     * @return null where there is none of the kind
     */
    static @Nullable Long find(History history, Kind kind) throws IOException {
        long to = history.end();
        while (to > 0) {
            final Latest latest = new Latest();
            final Playhead part = history.before(kind == Kind.SLOWEST ? 0 : to - 1, latest);
            final long from = part.position();
            if (from >= to) {
                return null; // the log that is here begins there
            }
            part.moveTo(to);
            if (kind == Kind.SLOWEST || latest.found.containsKey(kind)) {
                return latest.found.get(kind);
            }
            to = from;
        }
        return null;
    }

    @Override
    public void onBegin(Playhead at) {
        playhead = at;
    }

    @Override
    public void onOutput(long sessionId, DirectBuffer buffer, int offset, int length) {
        header.wrap(buffer, offset);
        switch (header.templateId()) {
            case PlaceOrderDecoder.TEMPLATE_ID -> {
                place.wrapAndApplyHeader(buffer, offset, header);
                found.put(Kind.ORDER, place.orderId());
                waiting.putIfAbsent(place.orderId(), place.committedTimeNs());
            }
            case ProposalRejectedDecoder.TEMPLATE_ID ->
                found.put(
                        Kind.REFUSAL,
                        refused.wrapAndApplyHeader(buffer, offset, header).orderId());
            case FillAppliedDecoder.TEMPLATE_ID -> {
                fill.wrapAndApplyHeader(buffer, offset, header);
                if (fill.orderId() != 0) {
                    found.put(Kind.FILL, fill.orderId());
                }
            }
            case AttemptChangedDecoder.TEMPLATE_ID -> changed(attempt.wrapAndApplyHeader(buffer, offset, header));
            default -> {} // says nothing of orders
        }
    }

    private void changed(AttemptChangedDecoder to) {
        if (to.state() == OrderState.IN_DOUBT) {
            found.put(Kind.DOUBT, to.orderId());
            return; // it waits on
        } else if (to.state() == OrderState.REJECTED) {
            found.put(Kind.REJECTION, to.orderId());
        }
        final Long sinceNs = waiting.remove(to.orderId());
        if (sinceNs != null && playhead != null && playhead.timeNs() - sinceNs > longestNs) {
            longestNs = playhead.timeNs() - sinceNs;
            found.put(Kind.SLOWEST, to.orderId());
        }
    }
}
