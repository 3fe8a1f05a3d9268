package io.lockstep.archivetools.why;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Playhead;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Finds trades by the venue's number. */
final class Trades implements Watcher {
    /**
     * One that was booked.
     *
     * @param orderId 0 where it was no order of ours
     * @param position of the log's entry that told it
     */
    record Trade(String shard, long orderId, long position) {}

    private final long tradeId;
    private final List<Trade> found = new ArrayList<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FillAppliedDecoder fill = new FillAppliedDecoder();
    private @Nullable Playhead playhead;

    private Trades(long tradeId) {
        this.tradeId = tradeId;
    }

    /** Venues number the trades of each market by themselves, so there may be several. */
    static List<Trade> find(History history, long tradeId) throws IOException {
        final Trades trades = new Trades(tradeId);
        history.before(0, trades).moveTo(history.end());
        return trades.found;
    }

    @Override
    public void onBegin(Playhead at) {
        playhead = at;
    }

    @Override
    public void onOutput(long sessionId, DirectBuffer buffer, int offset, int length) {
        header.wrap(buffer, offset);
        if (header.templateId() == FillAppliedDecoder.TEMPLATE_ID && playhead != null) {
            fill.wrapAndApplyHeader(buffer, offset, header);
            if (fill.tradeId() == tradeId) {
                found.add(new Trade(playhead.names().shard(fill.shardId()), fill.orderId(), playhead.position()));
            }
        }
    }
}
