package io.lockstep.python;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * A column of a bot, for the chart of a report.
 *
 * @param pane empty for the pane of the candles
 * @param firstNs the open of the first value's period
 * @param values one for each period, as at its close
 */
@SuppressWarnings("ArrayRecordComponent")
public record Indicator(String name, String pane, long firstNs, long periodNs, float[] values) {
    private static final int MAX_COUNT = 100;

    /** To be called after {@link BotProcess#endBacktest}. The period is at least one bar. */
    public static List<Indicator> request(BotProcess bot, int leg, long periodNs) throws BotException {
        if (!bot.spec().hasColumns() || bot.spec().protocol() < Protocol.CHART_VERSION) {
            return List.of();
        }
        final RecordReader in =
                bot.query(new RecordWriter().put(Protocol.CHART).put(leg).put(periodNs));
        final List<Indicator> indicators = new ArrayList<>();
        for (int i = in.within("the number of indicators", 0, MAX_COUNT); i > 0; i--) {
            indicators.add(new Indicator(in.text(), in.text(), in.word(), in.word(), floats(in.bytes())));
        }
        return indicators;
    }

    private static float[] floats(byte[] bytes) {
        final float[] values = new float[bytes.length / Float.BYTES];
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer().get(values);
        return values;
    }
}
