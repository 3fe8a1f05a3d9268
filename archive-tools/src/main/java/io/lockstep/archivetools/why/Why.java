package io.lockstep.archivetools.why;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Playhead;
import io.lockstep.archivetools.history.ReplayIndex;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.codecs.DisplayAmounts;
import io.lockstep.codecs.DisplayNames;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.wire.Names;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Answers why, for the command line and for pages: {@code Why.open(directory, null, List.of()).order(17)}. The log is replayed
 * for each question, from the nearest snapshot; nothing is changed, and the cell may be running.
 */
public final class Why {
    /** What comes later of an order that has ended is not waited for: late fills and repeated reports come within it. */
    private static final long AFTERMATH_NS = TimeUnit.MINUTES.toNanos(1);

    private interface Pass {
        void run(Collector collector, Playhead start) throws IOException;
    }

    private final History history;
    private final List<Path> gateways;
    private volatile @Nullable EngineState replayed;

    /** @param gateways directories with wire journals */
    public Why(History history, List<Path> gateways) {
        this.history = history;
        this.gateways = gateways;
    }

    /**
     * Looks at the logs as they are now.
     *
     * @param dataDir a member's directory, or what holds node-0, node-1, …
     * @param member whose log; null is the first that is not behind the others
     * @param gateways directories with wire journals; none are those beside the members'
     */
    public static Why open(Path dataDir, @Nullable Integer member, List<Path> gateways) throws IOException {
        return new Why(
                History.open(dataDir, member), gateways.isEmpty() ? Journals.find(dataDir) : List.copyOf(gateways));
    }

    /** The gateways' directories beside the members'. */
    public static List<Path> gateways(Path dataDir) throws IOException {
        return Journals.find(dataDir);
    }

    /** The replay index in the user's cache directory. */
    public static ReplayIndex userIndex() {
        return ReplayIndex.ofUser(Why::mentionWatcher);
    }

    /** Reports an order's id wherever its history would get an entry. It uses the same collector, so the two cannot disagree. */
    public static Watcher mentionWatcher(LongConsumer orderIds) {
        return new Collector(orderId -> {
            orderIds.accept(orderId);
            return false;
        });
    }

    /** Converts the text of a log entry to the names for people, with rounded amounts. */
    public UnaryOperator<String> forReading() throws IOException {
        final EngineState known = replayed;
        final DisplayNames names = new Names(
                        known == null
                                ? history.at(history.end(), new Watcher() {}).state()
                                : known)
                .forLogEntries();
        return text -> names.in(DisplayAmounts.inLogEntry(text));
    }

    public History history() {
        return history;
    }

    /** What became of an order, or of a proposal that was refused; null where the log has no such number. */
    public @Nullable Story order(long orderId) throws IOException {
        final Collector collector = collect(
                orderId,
                id -> id == orderId,
                (found, start) -> history.followOrder(orderId, start, found, timeNs -> isOver(found, orderId, timeNs)));
        return tell(collector).stream().findFirst().orElse(null);
    }

    private static boolean isOver(Collector collector, long orderId, long timeNs) {
        final StoryBuilder story = collector.stories().get(orderId);
        return story != null && story.endedNs > 0 && timeNs > story.endedNs + AFTERMATH_NS;
    }

    /** Replays from before an order. Signals are not part of a state, so it starts again earlier if some may have been missed. */
    private Collector collect(long firstOrderId, LongPredicate wanted, Pass pass) throws IOException {
        final Collector collector = new Collector(wanted);
        final Playhead start = history.beforeOrder(firstOrderId, Long.MAX_VALUE, collector);
        final long startNs = start.timeNs();
        pass.run(collector, start);
        replayed = start.state();
        if (startNs < collector.signalsSinceNs()) {
            return collector;
        }
        final Collector again = new Collector(wanted);
        pass.run(again, history.beforeOrder(firstOrderId, collector.signalsSinceNs(), again));
        return again;
    }

    /**
     * The orders that a trade filled, by the venue's number of the trade; 0 is an order that is none of ours.
     *
     * @return by shard: venues number the trades of each market by themselves
     */
    public Map<String, Long> ordersOfTrade(long tradeId) throws IOException {
        final Map<String, Long> orders = new LinkedHashMap<>();
        Trades.find(history, tradeId).forEach(fill -> orders.put(fill.shard().name(), fill.orderId()));
        return orders;
    }

    /** An order by what became of it; null where there is none. */
    public @Nullable Long latest(Latest.Kind kind) throws IOException {
        return Latest.find(history, kind);
    }

    /** The log's entry at a position, and what came of it; null where there is none. */
    public @Nullable Moment moment(long position) throws IOException {
        return position > history.end() ? null : Moments.find(history, position);
    }

    /**
     * Why a position is what it is.
     *
     * @param shard its name or number
     * @throws IllegalArgumentException that names all shards, where there is none of the name
     */
    public Holding holding(String shard) throws IOException {
        return Holdings.find(history, shard);
    }

    /** The last orders and refusals, in the order in which the log speaks of them. */
    public List<Story> last(int count) throws IOException {
        final long next =
                history.at(history.end(), new Watcher() {}).state().orders().nextOrderId();
        final long first = Math.max(1, next - count);
        return tell(collect(first, orderId -> orderId >= first, (_, start) -> start.moveTo(history.end())));
    }

    /** All that is wanted in one go, in the order in which the log speaks of them. */
    public List<Story> orders(LongPredicate wanted) throws IOException {
        final Collector collector = new Collector(wanted);
        history.before(0, collector).moveTo(history.end());
        return tell(collector);
    }

    private List<Story> tell(Collector collector) throws IOException {
        final Map<Long, StoryBuilder> stories = collector.stories();
        Scenes.add(history, stories.values());
        final String journals = Journals.read(gateways, stories);
        return stories.values().stream().map(story -> story.build(journals)).toList();
    }
}
