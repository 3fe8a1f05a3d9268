package io.lockstep.gatewayingress.feed;

import io.lockstep.gatewayingress.feed.protocol.BookStatus;
import io.lockstep.gatewayingress.feed.protocol.FeedProtocol;
import io.lockstep.process.log.LogWriter;
import java.util.List;

/**
 * A feed's {@code /status}.
 *
 * @param connected whether it has a session with the cluster
 * @param finished whether its source has ended
 * @param acknowledged the sequence number of its last acknowledged input
 */
record FeedProcessStatus(
        boolean connected,
        boolean finished,
        long acknowledged,
        long conflated,
        long resends,
        long unknownFields,
        List<Book> books,
        List<Unserved> unserved) {
    static final FeedProcessStatus STARTING = new FeedProcessStatus(false, false, 0, 0, 0, 0, List.of(), List.of());

    /** An instrument of the cell that the feed does not publish. */
    record Unserved(int instrument, String symbol, String venue, String reason) {}

    record Book(int instrument, String symbol, String venue, String phase) {
        private static Book of(BookStatus status) {
            return new Book(
                    status.instrument().instrumentId(),
                    status.instrument().symbol(),
                    status.instrument().venue().toString(),
                    String.valueOf(status.phase()));
        }
    }

    static FeedProcessStatus of(
            List<FeedProtocol<?>> protocols,
            MarketDataWriter market,
            LogWriter writer,
            boolean finished,
            List<Unserved> unserved) {
        return new FeedProcessStatus(
                writer.isConnected(),
                finished,
                writer.acknowledged(),
                market.conflated(),
                writer.resends(),
                protocols.stream()
                        .mapToLong(protocol -> protocol.unknownFields().total())
                        .sum(),
                FeedMetrics.books(protocols).stream().map(Book::of).toList(),
                unserved);
    }
}
