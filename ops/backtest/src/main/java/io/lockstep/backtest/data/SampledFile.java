package io.lockstep.backtest.data;

import io.lockstep.marketfiles.MarketFiles;
import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.MarketFile;
import io.lockstep.marketfiles.events.SourceInstrument;
import io.lockstep.marketfiles.order.MergedSource;
import java.util.List;
import java.util.Map;

/** A file, with the sample of each of its instruments by the instrument's place among all. */
record SampledFile(MarketFile file, Map<Integer, Sample> samples) {
    boolean isUnfitFor(long barNs) {
        return samples.values().stream().allMatch(sample -> sample.isUnfitFor(barNs));
    }

    boolean hasPrices() {
        return samples.values().stream().anyMatch(sample -> sample.price() > 0);
    }

    /** Merges some of a market's files, whose instruments keep their places. */
    static EventSource merge(List<SampledFile> files, List<SourceInstrument> all) {
        final MergedSource source = new MergedSource(all);
        for (final SampledFile each : files) {
            source.add(
                    each.file,
                    each.file.instruments().stream()
                            .map(one -> MarketFiles.place(all, one))
                            .toList());
        }
        return new TradableEvents(source);
    }
}
