package io.lockstep.archivetools.why;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Playhead;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.archivetools.why.Holding.Change;
import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.PositionChangedDecoder;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.wire.OutputText;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Follows the position of a shard since there was none. */
final class Holdings implements Watcher {
    private static final int MOST = 200;

    private final int shardId;
    private final Deque<Change> changes = new ArrayDeque<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FillAppliedDecoder fill = new FillAppliedDecoder();
    private final PositionChangedDecoder position = new PositionChangedDecoder();
    private @Nullable Playhead playhead;
    private @Nullable OutputText outputs;
    private String cause = "";
    private long left;
    private boolean isFlat;

    private Holdings(int shardId) {
        this.shardId = shardId;
    }

    /** @throws IllegalArgumentException that names all shards, where there is none of the name */
    static Holding find(History history, String shard) throws IOException {
        final Playhead end = history.at(history.end(), new Watcher() {});
        final List<String> known = new ArrayList<>();
        for (int id = 0; id < end.state().shards().end(); id++) {
            final Shard each = end.state().shards().find(id);
            if (each != null) {
                final String name = end.names().shard(id);
                known.add(name);
                if (shard.equalsIgnoreCase(name) || shard.equals(Integer.toString(id))) {
                    final Holdings holdings = new Holdings(id);
                    history.before(0, holdings).moveTo(history.end());
                    final String held = holdings.changes.isEmpty()
                            ? "nothing was ever traded"
                            : holdings.changes.getLast().position();
                    return new Holding(name, held, List.copyOf(holdings.changes), holdings.left);
                }
            }
        }
        throw new IllegalArgumentException("there is no shard " + shard + ", only " + known);
    }

    @Override
    public void onBegin(Playhead at) {
        playhead = at;
        outputs = new OutputText(at.names());
    }

    @Override
    public void onEntry(Playhead at) {
        cause = "";
    }

    @Override
    public void onOutput(long sessionId, DirectBuffer buffer, int offset, int length) {
        if (playhead == null || outputs == null) {
            return;
        }
        header.wrap(buffer, offset);
        if (header.templateId() == FillAppliedDecoder.TEMPLATE_ID) {
            if (fill.wrapAndApplyHeader(buffer, offset, header).shardId() == shardId) {
                cause = outputs.of(buffer, offset).text();
            }
        } else if (header.templateId() == PositionChangedDecoder.TEMPLATE_ID
                && position.wrapAndApplyHeader(buffer, offset, header).shardId() == shardId) {
            add(new Change(
                    playhead.position(),
                    playhead.timeNs(),
                    cause.isEmpty() ? playhead.line().text() : cause,
                    outputs.of(buffer, offset).text()));
        }
    }

    /** What was held before there was nothing does not matter any more. */
    private void add(Change change) {
        if (isFlat) {
            changes.clear();
            left = 0;
        }
        changes.add(change);
        if (changes.size() > MOST) {
            changes.removeFirst();
            left++;
        }
        isFlat = position.positionUnits() == 0;
    }
}
