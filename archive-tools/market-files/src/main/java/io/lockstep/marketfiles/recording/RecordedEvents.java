package io.lockstep.marketfiles.recording;

import io.lockstep.gatewayingress.feed.FeedAdapter;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FrameSource;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.lockstep.gatewayingress.feed.protocol.FeedSettings;
import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.SourceInstrument;
import java.io.IOException;
import java.util.List;

/** The events of a recording, in the order of its frames. */
final class RecordedEvents implements EventSource {
    private final FrameSource frames;
    private final List<SourceInstrument> instruments;
    private final EventQueue queue;
    private final FeedProtocol<?> protocol;
    private long lastNs = Long.MIN_VALUE;

    RecordedEvents(FrameSource frames, FeedInstrument instrument, List<SourceInstrument> all, int number) {
        this.frames = frames;
        this.instruments = all;
        this.queue = new EventQueue(instrument, all.get(number), number);
        this.protocol = FeedAdapter.playback(List.of(instrument), FeedSettings.STANDARD, queue);
    }

    @Override
    public List<SourceInstrument> instruments() {
        return instruments;
    }

    @Override
    public MarketEvent event() {
        return queue.first();
    }

    @Override
    public boolean next() throws IOException {
        queue.removeFirst();
        while (queue.isEmpty()) {
            if (!frames.next()) {
                return false;
            }
            if (lastNs == Long.MIN_VALUE) {
                protocol.onConnected(frames.venue(), frames.timeNs());
            }
            lastNs = Math.max(lastNs, frames.timeNs());
            protocol.onFrame(frames.kind(), frames.venue(), frames.symbol(), frames.bytes(), frames.length(), lastNs);
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        frames.close();
    }
}
