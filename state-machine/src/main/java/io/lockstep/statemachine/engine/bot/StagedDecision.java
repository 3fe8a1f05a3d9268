package io.lockstep.statemachine.engine.bot;

import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.StateBlocks;

/** Collects the messages of a decision, so that a process that dies between two of them leaves no trace. */
final class StagedDecision {
    private static final IntentKind[] KINDS = IntentKind.values();

    private static final int INTENT_COUNT = 0;
    private static final int WORD_COUNT = 1;

    private static final int KIND_AND_SHARD = 0;
    private static final int VALUE = 1;
    private static final int PRICE_TICKS = 2;
    private static final int KEY = 3;
    private static final int FIELDS = 4;

    private final long[] counts;
    private final long[] intents;
    private final long[] words;

    StagedDecision(StateBlocks blocks) {
        counts = blocks.declare("the size of the bot's staged decision", 2);
        intents = blocks.declare("the bot's staged intents", FIELDS * DecisionPart.MAX_INTENTS);
        words = blocks.declare("the bot's staged checkpoint", BotCheckpoint.MAX_WORDS);
    }

    /** @throws IllegalArgumentException if the decision becomes too large */
    void add(DecisionPart part) {
        if (size() + part.intentCount() > DecisionPart.MAX_INTENTS || wordCount() + part.wordCount() > words.length) {
            throw new IllegalArgumentException("a bot's decision can have " + DecisionPart.MAX_INTENTS
                    + " intents and a checkpoint of " + BotCheckpoint.MAX_BYTES
                    + " bytes: place fewer orders in one callback, or keep less state");
        }
        for (int i = 0; i < part.intentCount(); i++) {
            final int at = FIELDS * size();
            intents[at + KIND_AND_SHARD] = ((long) part.kind(i).ordinal() << Integer.SIZE) | part.shardId(i);
            intents[at + VALUE] = part.value(i);
            intents[at + PRICE_TICKS] = part.priceTicks(i);
            intents[at + KEY] = part.key(i);
            counts[INTENT_COUNT]++;
        }
        for (int i = 0; i < part.wordCount(); i++) {
            words[wordCount()] = part.word(i);
            counts[WORD_COUNT]++;
        }
    }

    /** @throws IllegalArgumentException if the staged checkpoint has another length */
    void requireCheckpointOf(int bytes) {
        if (bytes != DecisionPart.SAME_CHECKPOINT && (bytes < 0 || BotCheckpoint.wordsFor(bytes) != wordCount())) {
            throw new IllegalArgumentException(
                    "the bot announced a checkpoint of " + bytes + " bytes, but sent " + wordCount() + " words");
        }
    }

    void saveTo(BotCheckpoint checkpoint, int bytes) {
        if (bytes != DecisionPart.SAME_CHECKPOINT) {
            checkpoint.replace(words, bytes);
        }
    }

    /** Drops the intents for other shards than these. */
    void retain(Slots<PortfolioLeg> legsByShard) {
        int kept = 0;
        for (int i = 0; i < size(); i++) {
            // Fill hedging without its second leg stays and faults the bot, whose orders would otherwise be unhedged.
            final boolean lacksSecondLeg = kind(i).hedges()
                    && kind(i) != IntentKind.HEDGE_FILLS
                    && legsByShard.find(Math.clamp(key(i), 0, Integer.MAX_VALUE)) == null;
            if (kind(i) == IntentKind.CANCEL || (legsByShard.find(shardId(i)) != null && !lacksSecondLeg)) {
                System.arraycopy(intents, FIELDS * i, intents, FIELDS * kept++, FIELDS);
            }
        }
        counts[INTENT_COUNT] = kept;
    }

    void clear() {
        counts[INTENT_COUNT] = 0;
        counts[WORD_COUNT] = 0;
    }

    private int wordCount() {
        return (int) counts[WORD_COUNT];
    }

    /** The number of intents. */
    int size() {
        return (int) counts[INTENT_COUNT];
    }

    IntentKind kind(int intent) {
        return KINDS[(int) (intents[FIELDS * intent + KIND_AND_SHARD] >>> Integer.SIZE)];
    }

    int shardId(int intent) {
        return (int) intents[FIELDS * intent + KIND_AND_SHARD];
    }

    long value(int intent) {
        return intents[FIELDS * intent + VALUE];
    }

    long priceTicks(int intent) {
        return intents[FIELDS * intent + PRICE_TICKS];
    }

    long key(int intent) {
        return intents[FIELDS * intent + KEY];
    }
}
