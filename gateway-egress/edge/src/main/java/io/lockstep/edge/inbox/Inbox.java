package io.lockstep.edge.inbox;

import io.lockstep.edge.store.HistoryStore;
import io.lockstep.events.EpochNanos;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.alerts.Alert;
import io.lockstep.events.alerts.AlertMonitor;
import io.lockstep.events.alerts.ClusterWatch;
import io.lockstep.events.alerts.MonitorState;
import io.lockstep.events.alerts.Notification;
import io.lockstep.events.alerts.PlannedOutages;
import io.lockstep.events.alerts.Thresholds;
import io.lockstep.events.alerts.Topic;
import io.lockstep.events.stream.EventContext;
import io.lockstep.events.stream.EventListener;
import io.lockstep.process.ProcessClock;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The latest notifications. Thread-safe. */
public final class Inbox implements EventListener {
    private static final Logger LOG = LoggerFactory.getLogger(Inbox.class);

    /** For each topic, so that fills do not evict halts. */
    private static final int CAPACITY = 200;

    /** @param sequence orders notifications of the same time */
    private record Entry(long sequence, Notification notification) {}

    private static final Comparator<Entry> NEWEST_FIRST = Comparator.comparing(
                    (Entry entry) -> entry.notification().time())
            .thenComparingLong(Entry::sequence)
            .reversed();

    private record Row(MonitorState monitor, List<Entry> latest, List<Entry> firing) {}

    private UnaryOperator<List<Alert>> redundancy = UnaryOperator.identity();
    private PlannedOutages planned = PlannedOutages.NONE;
    private volatile AlertMonitor monitor = monitor(MonitorState.startingAt(Instant.EPOCH));
    private final Set<EventKind> kinds = monitor.kinds();
    private final ClusterWatch cluster = new ClusterWatch(Thresholds.DEFAULT.clusterTimeout(), null);
    private final Map<Topic, Deque<Entry>> byTopic = new EnumMap<>(Topic.class);
    private final Map<String, Entry> firing = new HashMap<>();
    private long sequence;
    private volatile long logTimeNs;

    private AlertMonitor monitor(MonitorState state) {
        return new AlertMonitor(Thresholds.DEFAULT, state, Set::of, (notifications, _) -> add(notifications));
    }

    @Override
    public Set<EventKind> kinds() {
        return kinds;
    }

    @Override
    public void onStart(EventContext context) {
        monitor.onStart(context);
    }

    @Override
    public void onEntryStart(long position, long timeNs) {
        monitor.onEntryStart(position, timeNs);
    }

    /** Accepts other kinds too, because it shares the edge's stream. */
    @Override
    public void onEvent(Event event) {
        if (kinds.contains(EventKind.of(event))) {
            monitor.onEvent(event);
        }
    }

    /** An error in a rule must not stop the observer, which also reports the outcomes of commands. */
    @Override
    public void onEntryEnd(long position, long timeNs) {
        logTimeNs = timeNs;
        try {
            monitor.onEntryEnd(position, timeNs);
        } catch (RuntimeException e) {
            LOG.error("cannot evaluate the alert rules at log position {}", position, e);
        }
    }

    /** Checks once a second whether the cluster is lost, until the executor shuts down. */
    @SuppressWarnings("FutureReturnValueIgnored")
    public void watchCluster(ScheduledExecutorService executor) {
        executor.scheduleWithFixedDelay(
                () -> checkCluster(EpochNanos.toInstant(ProcessClock.epochNs())), 1, 1, TimeUnit.SECONDS);
    }

    /** See {@link AlertMonitor#setRedundancy}. */
    public synchronized void watchRedundancy(UnaryOperator<List<Alert>> source) {
        redundancy = source;
        monitor.setRedundancy(source);
    }

    /** See {@link AlertMonitor#setPlanned}. */
    public synchronized void watchRestarts(PlannedOutages source) {
        planned = source;
        monitor.setPlanned(source);
    }

    public synchronized void checkCluster(Instant now) {
        final long timeNs = logTimeNs;
        cluster.setPositions(monitor.openPositions());
        add(cluster.check(now, timeNs, EpochNanos.toInstant(timeNs)));
    }

    private synchronized void add(List<Notification> notifications) {
        for (final Notification notification : notifications) {
            final Entry entry = new Entry(++sequence, notification);
            final Deque<Entry> entries = byTopic.computeIfAbsent(notification.topic(), _ -> new ArrayDeque<>());
            if (entries.size() == CAPACITY) {
                entries.removeFirst();
            }
            entries.addLast(entry);
            if (notification.status() == Notification.Status.FIRING) {
                firing.put(notification.key(), entry);
            } else {
                firing.remove(notification.key());
            }
        }
    }

    /** To be called at the end of an entry. A lost cluster is left out, because the log does not record it. */
    public synchronized void save(HistoryStore store, long position) {
        store.write(
                "inbox",
                new Row(
                        monitor.state(position, EpochNanos.toInstant(logTimeNs)),
                        ofLog(byTopic.values().stream().flatMap(Deque::stream)),
                        ofLog(firing.values().stream())));
    }

    private static List<Entry> ofLog(Stream<Entry> entries) {
        return entries.filter(Inbox::isOfLog).toList();
    }

    private static boolean isOfLog(Entry entry) {
        return entry.notification().topic() != Topic.CLUSTER_LOST;
    }

    public synchronized void restore(HistoryStore store, EventContext context) {
        final Row row = store.read("inbox", Row.class);
        final AlertMonitor restored = monitor(row.monitor);
        restored.setRedundancy(redundancy);
        restored.setPlanned(planned);
        restored.onStart(context);
        monitor = restored;
        logTimeNs = EpochNanos.of(row.monitor.time());
        byTopic.values().forEach(entries -> entries.removeIf(Inbox::isOfLog));
        firing.values().removeIf(Inbox::isOfLog);
        for (final Entry entry : row.latest) {
            byTopic.computeIfAbsent(entry.notification().topic(), _ -> new ArrayDeque<>())
                    .addLast(entry);
            sequence = Math.max(sequence, entry.sequence);
        }
        row.firing.forEach(entry -> firing.put(entry.notification().key(), entry));
    }

    /** Newest first. */
    public synchronized List<Notification> latest(Predicate<Notification> filter) {
        return select(byTopic.values().stream().flatMap(Deque::stream), filter);
    }

    /** The conditions that hold now, newest first. */
    public synchronized List<Notification> firing(Predicate<Notification> filter) {
        return select(firing.values().stream(), filter);
    }

    private static List<Notification> select(Stream<Entry> entries, Predicate<Notification> filter) {
        return entries.filter(entry -> filter.test(entry.notification()))
                .sorted(NEWEST_FIRST)
                .map(Entry::notification)
                .toList();
    }
}
