package io.lockstep.statemachine.hosting;

import io.lockstep.strategyapi.Param;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The indicators of one time frame. The state of each begins with a signature of the bars and parameters that it was calculated from.
 * When that no longer matches, the indicators are recalculated from the kept bars.
 */
final class Indicators {
    static final int HEADER = 1;

    /** The signature of an indicator that has never been calculated. */
    private static final long NEW = 0;

    private static final class Entry {
        private final HostedBars bars;
        private final long[] block;
        private final Runnable update;
        private final Param[] params;

        Entry(HostedBars bars, long[] block, Runnable update, Param[] params) {
            this.bars = bars;
            this.block = block;
            this.update = update;
            this.params = params;
        }
    }

    private final HostedTimeframe timeframe;
    private final List<Entry> entries = new ArrayList<>();

    Indicators(HostedTimeframe timeframe) {
        this.timeframe = timeframe;
    }

    void add(HostedBars bars, long[] block, Runnable update, Param[] params) {
        entries.add(new Entry(bars, block, update, params));
    }

    /** Adds the latest bar to each. */
    void update() {
        for (int i = 0; i < entries.size(); i++) {
            final Entry entry = entries.get(i);
            if (entry.bars.size() > 0) {
                entry.update.run();
            }
        }
    }

    /** One outdated indicator invalidates all, because later ones may read it. A new one leaves the others as they are. */
    void refresh(Runnable beforeCall) {
        boolean hasNew = false;
        boolean hasOutdated = false;
        for (int i = 0; i < entries.size(); i++) {
            final Entry entry = entries.get(i);
            hasNew |= entry.block[0] == NEW;
            hasOutdated |= entry.block[0] != NEW && entry.block[0] != signature(entry);
        }
        if (hasOutdated) {
            replay(beforeCall);
        } else if (hasNew) {
            final List<long[]> before =
                    entries.stream().map(entry -> entry.block.clone()).toList();
            replay(beforeCall);
            for (int i = 0; i < entries.size(); i++) {
                if (before.get(i)[0] != NEW) {
                    System.arraycopy(before.get(i), 0, entries.get(i).block, 0, before.get(i).length);
                }
            }
        }
    }

    private void replay(Runnable beforeCall) {
        entries.forEach(entry -> Arrays.fill(entry.block, 0));
        try {
            for (int hidden = timeframe.size() - 1; hidden >= 0; hidden--) {
                timeframe.hide(hidden);
                beforeCall.run();
                update();
            }
        } finally {
            timeframe.hide(0);
        }
        entries.forEach(entry -> entry.block[0] = signature(entry));
    }

    private long signature(Entry entry) {
        long signature = HostedParams.mix(1, timeframe.revision());
        for (Param param : entry.params) {
            signature = HostedParams.mix(signature, Double.doubleToLongBits(param.get()));
        }
        return signature | 1;
    }
}
