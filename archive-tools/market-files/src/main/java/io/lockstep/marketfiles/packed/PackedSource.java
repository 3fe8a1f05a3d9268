package io.lockstep.marketfiles.packed;

import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.SourceInstrument;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.DoubleSupplier;

/** The events of a {@link PackedFile}, in terms of the instruments that it is read together with. */
final class PackedSource implements EventSource {
    private final Path path;
    private final BlockInput blocks;
    private final DoubleSupplier progress;
    private final List<SourceInstrument> instruments;

    /** By the file's own number of an instrument: its number among all, and what its terms there differ by. */
    private final int[] numbers;

    private final long[] priceFactors;
    private final long[] quantityDivisors;
    private final MarketEvent event = new MarketEvent();

    PackedSource(
            Path path,
            BlockInput blocks,
            DoubleSupplier progress,
            List<SourceInstrument> own,
            List<SourceInstrument> all,
            List<Integer> numbers) {
        this.path = path;
        this.blocks = blocks;
        this.progress = progress;
        this.instruments = all;
        this.numbers = numbers.stream().mapToInt(Integer::intValue).toArray();
        this.priceFactors = new long[own.size()];
        this.quantityDivisors = new long[own.size()];
        for (int i = 0; i < own.size(); i++) {
            final SourceInstrument common = all.get(this.numbers[i]);
            priceFactors[i] = Series.power(own.get(i).priceExponent() - common.priceExponent());
            quantityDivisors[i] =
                    Series.power(common.quantityExponent() - own.get(i).quantityExponent());
        }
    }

    @Override
    public List<SourceInstrument> instruments() {
        return instruments;
    }

    @Override
    public boolean next() throws IOException {
        try {
            if (!blocks.next(event)) {
                return false;
            }
        } catch (IOException e) {
            throw new IOException(path + ": " + e.getMessage() + ": " + PackedFile.REMEDY, e);
        }
        final int own = event.instrument();
        event.translate(numbers[own], priceFactors[own], quantityDivisors[own]);
        return true;
    }

    @Override
    public double progress() {
        return progress.getAsDouble();
    }

    @Override
    public MarketEvent event() {
        return event;
    }

    @Override
    public void close() throws IOException {
        blocks.close();
    }
}
