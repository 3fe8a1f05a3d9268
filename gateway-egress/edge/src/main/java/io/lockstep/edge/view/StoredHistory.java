package io.lockstep.edge.view;

import io.lockstep.edge.store.HistoryStore;
import io.lockstep.edge.store.HistoryStore.Checkpoint;
import io.lockstep.edge.store.Table;
import io.lockstep.events.stream.EventContext;
import java.util.Arrays;

/** Writes a history to a store, and reads it back. Both must happen between two log entries. A failure makes the store unusable. */
record StoredHistory(CellHistory history, EventContext context, HistoryStore store) {
    /** The store must be empty, or have been restored into this history. */
    Checkpoint save(long timeNs) {
        final Checkpoint checkpoint = new Checkpoint(context.cell(), context.position(), timeNs);
        store.run(() -> {
            for (final Channel channel : Channel.values()) {
                save(channel, history.channel(channel));
            }
            history.orders().save(store);
            history.trades().save(store);
            history.profits().save(store);
            history.market().save(store);
            history.recorded().save(store);
            history.strategyLogs().save(store);
            history.statistics().save(store);
            history.feeRates().save(store);
            history.outcomes().save(store);
            history.inbox().save(store, context.position());
            store.write("origin", history.origin());
            store.commit(checkpoint);
        });
        return checkpoint;
    }

    /** The history must be at the store's checkpoint. */
    void restore() {
        store.run(() -> {
            for (final Channel channel : Channel.values()) {
                restore(channel, history.channel(channel));
            }
            history.orders().restore(store);
            history.trades().restore(store, context.state());
            history.profits().restore(store, context.state().clock().nowNs());
            history.market().restore(store);
            history.recorded().restore(store);
            history.strategyLogs().restore(store);
            history.statistics().restore(store);
            history.feeRates().restore(store);
            history.outcomes().restore(store);
            history.inbox().restore(store, context);
            history.restore(store.read("origin", CellHistory.Origin.class));
        });
    }

    private <T> void save(Channel channel, EventLog<T> log) {
        store.write(channel.text() + "-extent", log.save(table(channel)));
    }

    private <T> void restore(Channel channel, EventLog<T> log) {
        log.restore(table(channel), store.read(channel.text() + "-extent", EventLog.Extent.class));
    }

    private <T> Table<EventLog.Event<T>> table(Channel channel) {
        return store.table(channel.text(), EventLog.Event.class, channel.type());
    }

    long unsavedEvents() {
        return Arrays.stream(Channel.values())
                .mapToLong(channel -> history.channel(channel).unsaved())
                .sum();
    }

    /** Stops reading from the store. The history is incomplete from then on. */
    void detach() {
        for (final Channel channel : Channel.values()) {
            history.channel(channel).detach();
        }
        history.trades().closed().detach();
        history.restore(new CellHistory.Origin(context.state().clock().nowNs(), history.leader()));
    }
}
