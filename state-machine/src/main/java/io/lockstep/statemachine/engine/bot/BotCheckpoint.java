package io.lockstep.statemachine.engine.bot;

import io.lockstep.statemachine.engine.portfolio.StateBlocks;

/** A bot's own state, which the engine stores without reading it, and the log position at which the bot had that state. */
public final class BotCheckpoint {
    public static final int MAX_BYTES = 16 * 1024;

    static final int MAX_WORDS = MAX_BYTES / Long.BYTES;

    private static final int POSITION = 0;
    private static final int BYTES = 1;
    private static final int WORDS = 2;

    private final long[] state;

    BotCheckpoint(StateBlocks blocks) {
        state = blocks.declare("the bot's checkpoint", WORDS + MAX_WORDS);
    }

    public static int wordsFor(int bytes) {
        return Math.ceilDiv(bytes, Long.BYTES);
    }

    void replace(long[] words, int bytes) {
        state[BYTES] = bytes;
        System.arraycopy(words, 0, state, WORDS, wordsFor(bytes));
    }

    void advanceTo(long position) {
        state[POSITION] = Math.max(state[POSITION], position);
    }

    public long position() {
        return state[POSITION];
    }

    public int bytes() {
        return (int) state[BYTES];
    }

    /** Eight bytes, little-endian. */
    public long word(int index) {
        return state[WORDS + index];
    }
}
