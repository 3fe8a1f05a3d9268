package io.lockstep.bots.run;

import io.lockstep.codecs.BotNote;
import io.lockstep.codecs.log.BotDecisionEncoder;
import io.lockstep.codecs.log.BotRestriction;
import io.lockstep.codecs.log.DecisionEnd;
import io.lockstep.codecs.log.GroupSizeEncodingEncoder;
import io.lockstep.codecs.log.IntentKind;
import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.process.log.LogWriter;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.bot.BotCheckpoint;
import io.lockstep.statemachine.engine.bot.DecisionPart;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.CharBuffer;
import java.nio.LongBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A bot's response to the log up to a position.
 *
 * @param checkpoint null keeps the previous one
 */
@SuppressWarnings("ArrayRecordComponent") // the checkpoint is never changed
record Decision(
        long position,
        long eventTimeNs,
        List<Intent> intents,
        List<Reason> reasons,
        byte @Nullable [] checkpoint,
        DecisionEnd end,
        BotRestriction restriction) {
    record Intent(IntentKind kind, int shardId, long value, long priceTicks, long key) {}

    /** @param value null for a log line */
    record Reason(int shardId, String label, @Nullable Double value) {}

    private static final int GROUPS = 3;
    private static final int ROOM = LogWriter.MAX_MESSAGE_LENGTH
            - MessageHeaderEncoder.ENCODED_LENGTH
            - BotDecisionEncoder.BLOCK_LENGTH
            - GROUPS * GroupSizeEncodingEncoder.ENCODED_LENGTH;

    Decision with(BotNote note, List<String> texts) {
        final List<Reason> all = new ArrayList<>(reasons);
        texts.forEach(text -> note.labels(text).forEach(label -> all.add(new Reason(Shard.NONE, label, null))));
        return new Decision(position, eventTimeNs, intents, all, checkpoint, end, restriction);
    }

    /** Splits it into messages that each fit a frame of the log, with consecutive sequence numbers. */
    List<DirectBuffer> encode(int strategyId, long epoch, long firstSequence) {
        final Deque<Intent> intentsLeft = new ArrayDeque<>(intents);
        final Deque<Reason> reasonsLeft = new ArrayDeque<>(reasons);
        final byte[] bytes = checkpoint == null ? new byte[0] : checkpoint;
        final LongBuffer wordsLeft = ByteBuffer.wrap(
                        Arrays.copyOf(bytes, Long.BYTES * BotCheckpoint.wordsFor(bytes.length)))
                .order(ByteOrder.LITTLE_ENDIAN)
                .asLongBuffer();
        final List<DirectBuffer> messages = new ArrayList<>();
        boolean hasMore = true;
        while (hasMore) {
            final UnsafeBuffer buffer = new UnsafeBuffer(new byte[LogWriter.MAX_MESSAGE_LENGTH]);
            final BotDecisionEncoder message = new BotDecisionEncoder()
                    .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                    .strategyId(strategyId)
                    .epoch(epoch)
                    .sequence(firstSequence + messages.size())
                    .position(position)
                    .eventTimeNs(eventTimeNs)
                    .restriction(restriction)
                    .checkpointBytes(checkpoint == null ? DecisionPart.SAME_CHECKPOINT : bytes.length);
            fill(message, intentsLeft, wordsLeft, reasonsLeft);
            hasMore = !intentsLeft.isEmpty() || wordsLeft.hasRemaining() || !reasonsLeft.isEmpty();
            message.end(hasMore ? DecisionEnd.MORE : end);
            messages.add(new UnsafeBuffer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength()));
        }
        return messages;
    }

    /** Reasons come last, so that they enter the log together with the orders that they explain. */
    private static void fill(
            BotDecisionEncoder message, Deque<Intent> intents, LongBuffer words, Deque<Reason> reasons) {
        final int intentLength = BotDecisionEncoder.IntentsEncoder.sbeBlockLength();
        final int reasonLength = BotDecisionEncoder.ReasonsEncoder.sbeBlockLength();
        final int intentCount = Math.min(intents.size(), ROOM / intentLength);
        final int wordCount = Math.min(words.remaining(), (ROOM - intentCount * intentLength) / Long.BYTES);
        final int reasonCount = fitting(
                List.copyOf(reasons), (ROOM - intentCount * intentLength - wordCount * Long.BYTES) / reasonLength);
        final BotDecisionEncoder.IntentsEncoder intentGroup = message.intentsCount(intentCount);
        for (int i = 0; i < intentCount; i++) {
            final Intent intent = intents.remove();
            intentGroup
                    .next()
                    .kind(intent.kind())
                    .shardId(intent.shardId())
                    .value(intent.value())
                    .priceTicks(intent.priceTicks())
                    .key(intent.key());
        }
        final BotDecisionEncoder.ReasonsEncoder reasonGroup = message.reasonsCount(reasonCount);
        for (int i = 0; i < reasonCount; i++) {
            final Reason reason = reasons.remove();
            reasonGroup
                    .next()
                    .shardId(reason.shardId())
                    .hasValue((short) (reason.value() == null ? 0 : 1))
                    .value(reason.value() == null ? 0 : Double.doubleToLongBits(reason.value()))
                    .putLabel(label(reason.label()), 0);
        }
        final BotDecisionEncoder.CheckpointEncoder wordGroup = message.checkpointCount(wordCount);
        for (int i = 0; i < wordCount; i++) {
            wordGroup.next().word(words.get());
        }
    }

    /** The number of reasons for a message. A note is never split. */
    private static int fitting(List<Reason> reasons, int room) {
        int count = Math.min(reasons.size(), room);
        while (count > 0 && count < reasons.size() && reasons.get(count).label().indexOf(BotNote.CONTINUATION) == 0) {
            count--;
        }
        return count;
    }

    /** As many whole characters as fit. */
    private static byte[] label(String text) {
        final ByteBuffer bytes = ByteBuffer.allocate(BotDecisionEncoder.ReasonsEncoder.labelLength());
        StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text), bytes, true);
        return bytes.array();
    }
}
