package io.lockstep.gatewayegress.account;

import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.DamagedFill;
import io.lockstep.gatewayegress.venue.Skipping;
import io.lockstep.gatewayegress.venue.UnreadableItem;
import io.lockstep.gatewayegress.venue.UnreadableItem.Kind;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The items that an account's lists have left out. Each stops the entries of the shards whose money it may hold, until a later reading of
 * its list has completed without skipping it.
 */
final class UnreadableItems implements Skipping.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(UnreadableItems.class);
    private static final int MAX_REMEMBERED = 10_000;
    private static final int MAX_WARNINGS = 5;
    private static final long REVIEW_NS = TimeUnit.SECONDS.toNanos(1);

    /** @param symbol empty for a list of the whole account */
    private record Listing(Kind kind, String symbol) {}

    /** One pass over a list, which may take several requests. It also counts what an overlapping pass skips. */
    final class Reading {
        private final Listing listing;
        private final long start = count;

        private Reading(Listing listing) {
            this.listing = listing;
        }

        List<UnreadableItem> skipped() {
            return count == start
                    ? List.of()
                    : lastSkips.keySet().stream()
                            .filter(item -> item.kind() == listing.kind && lastSkips.getOrDefault(item, 0L) > start)
                            .filter(item -> listing.symbol.isEmpty() || item.isOf(listing.symbol))
                            .toList();
        }

        /** An upper bound of the rows that are missing from its responses. */
        long skips() {
            return count - start;
        }

        /** The skipped fills with a readable trade id. Overlapping passes repeat them. */
        List<DamagedFill> damagedFills() {
            return damaged.tailMap(start, false).values().stream()
                    .filter(fill -> fill.symbol().equals(listing.symbol))
                    .distinct()
                    .toList();
        }

        /** Whether those are all the skipped fills that may be of its symbol. */
        boolean hasAllTradeIds() {
            return skipped().stream().allMatch(item -> lastAnonymous.getOrDefault(item, 0L) <= start);
        }

        /** Whether it has read everything that a shard may use. */
        boolean isComplete() {
            return skipped().stream().noneMatch(item -> item.affectsAny(shards));
        }

        /** It has reached the end of the list, so the earlier items that it did not skip are readable or gone. */
        void end() {
            readFrom.merge(listing, start, Math::max);
        }
    }

    private final Collection<VenueShard> shards;
    private final Predicate<VenueShard> hasUnreadableTerms;

    /** Skips are numbered from 1. */
    private final Map<UnreadableItem, Long> lastSkips = new LinkedHashMap<>();

    /** The same for the skips of fills without a readable trade id. */
    private final Map<UnreadableItem, Long> lastAnonymous = new HashMap<>();

    /** The symbols whose unreadable fills are all booked. */
    private final Set<String> booked = new HashSet<>();

    /** By the number of their skip. */
    private final NavigableMap<Long, DamagedFill> damaged = new TreeMap<>();

    private final Map<Listing, Long> readFrom = new HashMap<>();

    /** The cell's orders with a fill that was booked as an outside trade, by shard. No reading can correct that. */
    private final Map<Integer, AttemptId> misnamed = new TreeMap<>();

    private long count;
    private long reviewNs;
    private List<Integer> stoppedShards = List.of();

    /** @param shards a live view */
    UnreadableItems(Collection<VenueShard> shards, Predicate<VenueShard> hasUnreadableTerms) {
        this.shards = shards;
        this.hasUnreadableTerms = hasUnreadableTerms;
    }

    @Override
    public void onSkipped(UnreadableItem item, String cause) {
        skip(item, cause);
        if (item.kind() == Kind.FILL) {
            lastAnonymous.put(item, count);
        }
    }

    @Override
    public void onDamaged(UnreadableItem item, String cause, DamagedFill fill) {
        skip(item, cause);
        if (damaged.size() >= MAX_REMEMBERED) {
            damaged.pollFirstEntry();
        }
        damaged.put(count, fill);
    }

    private void skip(UnreadableItem item, String cause) {
        if (!isCurrent(item)) {
            booked.removeIf(symbol -> item.kind() == Kind.FILL && item.isOf(symbol));
            LOG.warn("{}: {}", describe(item), cause);
        }
        if (lastSkips.size() >= MAX_REMEMBERED) {
            lastSkips.keySet().removeIf(each -> !each.affectsAny(shards));
            lastAnonymous.keySet().retainAll(lastSkips.keySet());
        }
        lastSkips.put(item, ++count);
        reviewNs = 0;
    }

    void setBooked(VenueShard shard, boolean isBooked) {
        if (isBooked) {
            booked.add(shard.symbol());
        } else {
            booked.remove(shard.symbol());
        }
    }

    void onMisnamedFill(AttemptId order) {
        misnamed.put(order.shardId(), order);
        reviewNs = 0;
        LOG.error(describe(order));
    }

    Reading begin(Kind kind) {
        return new Reading(new Listing(kind, ""));
    }

    /** For open orders and fills, which are read by symbol. */
    Reading begin(Kind kind, VenueShard shard) {
        return new Reading(new Listing(kind, shard.symbol()));
    }

    /** Begins to read a list of the whole account that is of use only if it is complete. Otherwise the callback gets a failure. */
    <T> Consumer<VenueAnswer<T>> whole(Kind kind, Consumer<VenueAnswer<T>> then) {
        final Reading reading = begin(kind);
        return answer -> {
            if (answer instanceof VenueAnswer.Ok) {
                reading.end();
            } else if (answer instanceof VenueAnswer.Unknown<T>(var why) && answer.isUnreadable()) {
                onSkipped(new UnreadableItem(kind, "", ""), why);
            }
            then.accept(
                    reading.isComplete() ? answer : new VenueAnswer.Unknown<>(VenueAnswer.INVALID + reading.skipped()));
        };
    }

    /** The item that stops a shard's entries; null if there is none. */
    @Nullable
    UnreadableItem obstacle(VenueShard shard) {
        if (hasUnreadableTerms.test(shard)) {
            return new UnreadableItem(Kind.INSTRUMENT, shard.symbol(), "");
        } else if (!misnamed.isEmpty() && misnamed.containsKey(shard.shardId())) {
            return new UnreadableItem(Kind.FILL, shard.symbol(), "");
        }
        return lastSkips.isEmpty() ? null : obstacles(shard).findFirst().orElse(null);
    }

    /** The ids of the shards with an obstacle. The result is cached, because every duty cycle needs it. */
    List<Integer> stoppedShards(long nowNs) {
        if (nowNs >= reviewNs) {
            reviewNs = nowNs + REVIEW_NS;
            stoppedShards = shards.stream()
                    .filter(shard -> obstacle(shard) != null)
                    .map(VenueShard::shardId)
                    .sorted()
                    .toList();
        }
        return stoppedShards;
    }

    boolean affects(Kind kind, VenueShard shard) {
        return !lastSkips.isEmpty() && obstacles(shard).anyMatch(item -> item.kind() == kind);
    }

    boolean affectsAny(Kind kind) {
        return shards.stream().anyMatch(shard -> affects(kind, shard));
    }

    private Stream<UnreadableItem> obstacles(VenueShard shard) {
        return lastSkips.keySet().stream().filter(item -> stops(item, shard));
    }

    private boolean stops(UnreadableItem item, VenueShard shard) {
        final boolean isBySymbol = item.kind() == Kind.OPEN_ORDER || item.kind() == Kind.FILL;
        return isUnread(item, isBySymbol ? shard.symbol() : "") && item.affects(shard, shards);
    }

    private boolean isUnread(UnreadableItem item, String symbol) {
        return lastSkips.getOrDefault(item, 0L) > readFrom.getOrDefault(new Listing(item.kind(), symbol), 0L);
    }

    private boolean isCurrent(UnreadableItem item) {
        return item.affectsAny(shards) ? shards.stream().anyMatch(shard -> stops(item, shard)) : isUnread(item, "");
    }

    /** Past orders are read once, so they are only logged. */
    Stream<String> warnings() {
        final Stream<String> items = Stream.concat(
                        shards.stream().filter(hasUnreadableTerms).map(this::obstacle),
                        lastSkips.keySet().stream().filter(item -> item.kind() != Kind.PAST_ORDER && isCurrent(item)))
                .distinct()
                .map(this::describe)
                .sorted(Comparator.comparing((String text) -> !text.contains(AccountWatch.NO_STOP))
                        .thenComparing(Comparator.naturalOrder()));
        return Stream.concat(misnamed.values().stream().map(UnreadableItems::describe), items)
                .limit(MAX_WARNINGS);
    }

    private static String describe(AttemptId misnamed) {
        return "entries are stopped on shards [" + misnamed.shardId() + "], because the venue reported a fill of order "
                + misnamed.orderId()
                + " with a wrong client order id. It is booked as an outside trade, so " + AccountWatch.NO_STOP
                + ": close that position or set a stop, and restart the gateway";
    }

    private String describe(UnreadableItem item) {
        final List<Integer> stopped = shards.stream()
                .filter(shard -> item.affects(shard, shards))
                .map(VenueShard::shardId)
                .toList();
        if (stopped.isEmpty()) {
            return "skipping " + item + ", on which no shard depends";
        }
        return "entries are stopped on " + (stopped.size() == shards.size() ? "all shards" : "shards " + stopped)
                + ", because the venue lists " + item
                + switch (item.kind()) {
                    case FILL ->
                        booked.contains(item.symbol())
                                ? ". It is booked, so stops cover it. An unreadable price counts as the order's average."
                                        + " An unreadable fee counts as 0, or for a spot purchase as 1% of the coins"
                                : ". It may not be booked yet, so " + AccountWatch.NO_STOP
                                        + ": compare the position with the exchange's, and close the difference there or set a stop there";
                    case INSTRUMENT -> ". Exits may fail too: check the position and its backstop at the exchange";
                    default -> "";
                };
    }
}
