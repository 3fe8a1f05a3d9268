package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.gatewayegress.outbox.AttemptId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.ListedOrder;
import io.lockstep.gatewayegress.venue.UnreadableItem;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.process.VenueExposure;
import io.lockstep.process.VenueExposure.Item;
import io.lockstep.process.VenueExposure.Kind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists the positions and orders of the whole account. After a restore, those without a shard may be the cell's own. */
public final class AccountSurvey {
    private static final Logger LOG = LoggerFactory.getLogger(AccountSurvey.class);
    private static final long INTERVAL_NS = TimeUnit.MINUTES.toNanos(5);
    private static final long MIN_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(30);
    private static final int UNIT_EXPONENT = -8;

    private record Result(long requestedNs, List<Item> items) {}

    private final int accountId;
    private final int cell;
    private final VenueSession session;
    private final Collection<VenueShard> shards;
    private final LostPositions lost;
    private final UnreadableItems unreadable;
    private volatile Result result = new Result(0, List.of());
    private volatile boolean isWanted;
    private boolean isQuerying;
    private int shardCount;
    private int lostCount;
    private long requestedNs;
    private long dueNs;

    /** @param shards a live view */
    AccountSurvey(
            int accountId,
            int cell,
            VenueSession session,
            Collection<VenueShard> shards,
            LostPositions lost,
            UnreadableItems unreadable) {
        this.unreadable = unreadable;
        this.lost = lost;
        this.accountId = accountId;
        this.cell = cell;
        this.session = session;
        this.shards = shards;
    }

    /** Any thread may call it. */
    public void refresh() {
        isWanted = true;
    }

    void poll(long nowNs, boolean isTrading) {
        if (isTrading) {
            lost.poll(nowNs);
        }
        final boolean isDue = isWanted
                || nowNs >= dueNs
                || shards.size() != shardCount
                || lost.found().size() != lostCount;
        if (!isDue || !isTrading || isQuerying || nowNs - requestedNs < MIN_INTERVAL_NS || session.isHeldUp()) {
            return;
        }
        isWanted = false;
        isQuerying = true;
        shardCount = shards.size();
        lostCount = lost.found().size();
        requestedNs = nowNs;
        final UnreadableItems.Reading positions = unreadable.begin(UnreadableItem.Kind.POSITION);
        final UnreadableItems.Reading orders = unreadable.begin(UnreadableItem.Kind.OPEN_ORDER);
        final Consumer<VenueAnswer<List<Item>>> joined =
                VenueAnswer.joining(2, VenueAnswer.map(items -> withSkipped(items, positions, orders), this::onItems));
        session.positions(
                nowNs,
                VenueAnswer.map(
                        all -> all.stream()
                                .filter(each -> each.quantityUnits() != 0)
                                .map(this::item)
                                .toList(),
                        joined));
        session.accountOrders(
                nowNs,
                VenueAnswer.map(
                        all -> all.stream().flatMap(each -> item(each).stream()).toList(), joined));
    }

    /** An unreadable position or order counts as open, so that no shard is retired while it may have one. */
    private List<Item> withSkipped(
            List<Item> items, UnreadableItems.Reading positions, UnreadableItems.Reading orders) {
        orders.end();
        final List<Item> all = new ArrayList<>(items);
        for (final UnreadableItem position : positions.skipped()) {
            shards.stream()
                    .filter(shard -> position.affects(shard, shards))
                    .forEach(shard -> all.add(new Item(Kind.POSITION, shard.shardId(), position.toString())));
            if (!position.affectsAny(shards)) {
                all.add(new Item(Kind.POSITION, VenueExposure.NO_SHARD, position.toString()));
            }
        }
        orders.skipped().stream()
                .filter(order -> !order.affectsAny(shards))
                .forEach(order -> all.add(new Item(Kind.FOREIGN_ORDER, VenueExposure.NO_SHARD, order.toString())));
        return all;
    }

    private static Item item(VenueExposure.LostShard shard) {
        return new Item(
                Kind.OWN_ORDER,
                VenueExposure.NO_SHARD,
                "what this cell's shard " + shard.id() + " has traded on " + shard.symbol(),
                shard);
    }

    private Item item(VenuePosition position) {
        final int shardId = shards.stream()
                .filter(shard -> Holdings.isOf(shard, position))
                .mapToInt(VenueShard::shardId)
                .findFirst()
                .orElse(VenueExposure.NO_SHARD);
        return new Item(
                Kind.POSITION,
                shardId,
                "a position of "
                        + BigDecimal.valueOf(position.quantityUnits(), -UNIT_EXPONENT)
                                .stripTrailingZeros()
                                .toPlainString()
                        + " " + position.symbol());
    }

    private Optional<Item> item(ListedOrder listed) {
        final String name = listed.order().clientOrderId();
        final Stream<VenueShard> ofSymbol =
                shards.stream().filter(shard -> shard.symbol().equals(listed.symbol()));
        final ClientOrderId id = ClientOrderId.find(name);
        if (id != null && id.cell() == cell) {
            final String text = "this cell's " + (AttemptId.of(id).isStop() ? "backstop " : "order ") + name
                    + " of shard " + id.shardId() + " on " + listed.symbol();
            return ofSymbol.anyMatch(shard -> shard.shardId() == id.shardId())
                    ? Optional.empty()
                    : Optional.of(new Item(
                            Kind.OWN_ORDER,
                            VenueExposure.NO_SHARD,
                            text,
                            new VenueExposure.LostShard(id.shardId(), listed.symbol())));
        }
        return ofSymbol.findAny().isPresent()
                ? Optional.empty()
                : Optional.of(
                        new Item(Kind.FOREIGN_ORDER, VenueExposure.NO_SHARD, "open orders on " + listed.symbol()));
    }

    private void onItems(VenueAnswer<List<Item>> answer) {
        isQuerying = false;
        dueNs = requestedNs + RETRY_NS;
        if (answer instanceof VenueAnswer.Ok<List<Item>>(var items)) {
            final List<String> before = outsideTheCell();
            dueNs = requestedNs + INTERVAL_NS;
            result = new Result(
                    requestedNs,
                    Stream.concat(items.stream(), lost.found().stream().map(AccountSurvey::item))
                            .distinct()
                            .toList());
            outsideTheCell().stream()
                    .filter(text -> !before.contains(text))
                    .forEach(text -> LOG.warn("account {}: {}", accountId, text));
        }
    }

    List<String> outsideTheCell() {
        return result.items.stream()
                .filter(item -> item.shardId() == VenueExposure.NO_SHARD)
                .map(item -> "no shard in the log covers " + item.text())
                .sorted()
                .toList();
    }

    /** Any thread may call it. */
    public VenueExposure.Account exposure(long nowNs, boolean isLeased) {
        final Result latest = result;
        return new VenueExposure.Account(
                accountId, isLeased, TimeUnit.NANOSECONDS.toMillis(nowNs - latest.requestedNs), latest.items);
    }
}
