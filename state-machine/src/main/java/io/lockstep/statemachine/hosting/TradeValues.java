package io.lockstep.statemachine.hosting;

import io.lockstep.statemachine.engine.portfolio.OpenTrade;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.TradeRequest;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Converts between the API's times and tags and the numbers of a {@link TradeRequest}. */
final class TradeValues {
    private static final Duration MAX_DURATION = Duration.ofNanos(TradeRequest.MAX_DURATION_NS);
    private static final int TAG_BYTES = OpenTrade.TAG_WORDS * Long.BYTES;

    private TradeValues() {}

    static long nanos(String method, Duration duration) {
        if (duration.isNegative() || duration.compareTo(MAX_DURATION) > 0) {
            throw new IllegalArgumentException(method + "(): the duration must be from 0 to " + MAX_DURATION.toDays()
                    + " days, but is " + duration);
        }
        return duration.toNanos();
    }

    static @Nullable Instant time(long timeNs) {
        return timeNs == 0 ? null : Instant.ofEpochSecond(0, timeNs);
    }

    static void setTag(PortfolioLeg leg, String text) {
        final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > TAG_BYTES) {
            throw new IllegalArgumentException("a tag can have " + TAG_BYTES + " bytes, but has " + bytes.length);
        }
        final ByteBuffer words =
                ByteBuffer.wrap(Arrays.copyOf(bytes, TAG_BYTES)).order(ByteOrder.LITTLE_ENDIAN);
        for (int i = 0; i < OpenTrade.TAG_WORDS; i++) {
            TradeRequest.TAG.apply(leg, words.getLong(), i);
        }
    }

    static String tag(OpenTrade trade) {
        final ByteBuffer words = ByteBuffer.allocate(TAG_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        for (int i = 0; i < OpenTrade.TAG_WORDS; i++) {
            words.putLong(trade.tagWord(i));
        }
        return new String(words.array(), StandardCharsets.UTF_8).replace("\0", "");
    }
}
