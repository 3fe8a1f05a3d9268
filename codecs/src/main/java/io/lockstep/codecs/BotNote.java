package io.lockstep.codecs;

import io.lockstep.codecs.log.BotDecisionEncoder;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A text that a bot's host adds to the reasons of a decision. It fills consecutive labels of one message, each beginning with a control
 * character, so older releases show it as log lines. No decision depends on it.
 */
public enum BotNote {
    /** {@code NAME=VALUE}. */
    PARAMETER('\1'),
    /** The error that ends the bot, such as {@code bot.py:12: NameError: ...}. */
    ERROR('\2');

    /** Begins each further label of a note. */
    public static final char CONTINUATION = '\3';

    private static final int MAX_LABELS = 5;

    private final char marker;

    BotNote(char marker) {
        this.marker = marker;
    }

    /** Begins the note's first label. */
    public char marker() {
        return marker;
    }

    public static boolean isMarker(int first) {
        return first >= PARAMETER.marker && first <= CONTINUATION;
    }

    /** Splits the text's first line between characters, and cuts it after about 300 bytes. */
    public List<String> labels(String text) {
        final CharBuffer rest =
                CharBuffer.wrap(ReasonText.oneLine(text.lines().findFirst().orElse("")));
        final List<String> labels = new ArrayList<>();
        while (rest.hasRemaining() && labels.size() < MAX_LABELS) {
            final byte[] bytes = new byte[BotDecisionEncoder.ReasonsEncoder.labelLength() - 1];
            final ByteBuffer part = ByteBuffer.wrap(bytes);
            StandardCharsets.UTF_8.newEncoder().encode(rest, part, true);
            labels.add((labels.isEmpty() ? marker : CONTINUATION)
                    + new String(bytes, 0, part.position(), StandardCharsets.UTF_8));
        }
        return labels;
    }
}
