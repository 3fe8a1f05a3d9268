package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.PastOrder;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueBalance;
import io.lockstep.gatewayegress.venue.VenuePosition;
import io.lockstep.gatewayegress.venue.VenueSession;
import io.lockstep.process.VenueExposure.LostShard;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * After a restore, finds the shards that the log has lost although they have no open order. The order history of each holding without a
 * shard shows whether this cell has traded it.
 */
final class LostPositions {
    /** The mark advances during the halt, so a gateway that takes over must look further back. */
    private static final long MARGIN_NS = TimeUnit.DAYS.toNanos(1);

    /** An operator may resume trading before a pair list has acted on the findings. */
    private static final long KEPT_NS = TimeUnit.MINUTES.toNanos(10);

    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(5);

    private final int cell;
    private final VenueSession session;
    private final Collection<VenueShard> shards;
    private final Queue<String> symbols = new ArrayDeque<>();
    private final List<LostShard> found = new ArrayList<>();
    private boolean isRecovering;
    private boolean isListed;
    private long sinceNs;
    private long untilNs;
    private long dueNs;

    /** @param shards a live view */
    LostPositions(int cell, VenueSession session, Collection<VenueShard> shards) {
        this.cell = cell;
        this.session = session;
        this.shards = shards;
    }

    void onMark(long nowNs, HistoryMark mark) {
        if (mark.isRecovering() && (!isRecovering || nowNs > untilNs || mark.comparedNs() - MARGIN_NS < sinceNs)) {
            sinceNs = mark.comparedNs() - MARGIN_NS;
            isListed = false;
        }
        isRecovering = mark.isRecovering();
        untilNs = isRecovering ? nowNs + KEPT_NS : untilNs;
    }

    List<LostShard> found() {
        return found;
    }

    /** Sends one query at a time, because a wallet can have hundreds of small balances. */
    void poll(long nowNs) {
        if (nowNs > untilNs) {
            found.clear();
            symbols.clear();
            return;
        }
        found.removeIf(each -> hasShard(each.symbol()));
        if (nowNs < dueNs || session.isHeldUp()) {
            return;
        }
        if (!isListed) {
            listSymbols(nowNs);
        } else if (!symbols.isEmpty()) {
            readHistory(nowNs, symbols.remove());
        }
    }

    private boolean hasShard(String symbol) {
        return shards.stream().anyMatch(shard -> shard.symbol().equals(symbol));
    }

    private void listSymbols(long nowNs) {
        dueNs = Long.MAX_VALUE;
        final Consumer<VenueAnswer<Stream<String>>> then = answer -> {
            dueNs = nowNs + RETRY_NS;
            if (answer instanceof VenueAnswer.Ok<Stream<String>>(var held)) {
                held.distinct().filter(symbol -> !hasShard(symbol)).forEach(symbols::add);
                isListed = true;
                dueNs = 0;
            }
        };
        if (shards.stream().anyMatch(VenueShard::isSpot)) {
            session.balances(nowNs, VenueAnswer.map(all -> all.stream().flatMap(this::symbolsOf), then));
        } else {
            session.positions(
                    nowNs,
                    VenueAnswer.map(
                            all -> all.stream()
                                    .filter(each -> each.quantityUnits() != 0)
                                    .map(VenuePosition::symbol),
                            then));
        }
    }

    /** The asset against each quote asset that the cell trades, spelled like the shards' symbols. */
    private Stream<String> symbolsOf(VenueBalance balance) {
        return shards.stream()
                .filter(shard -> balance.walletUnits() > 0
                        && !shard.quoteAsset().equals(balance.asset())
                        && shard.symbol().startsWith(shard.baseAsset()))
                .map(shard -> balance.asset()
                        + shard.symbol().substring(shard.baseAsset().length()));
    }

    private void readHistory(long nowNs, String symbol) {
        dueNs = Long.MAX_VALUE;
        session.latestOrders(nowNs, symbol, answer -> {
            if (answer instanceof VenueAnswer.Ok<List<PastOrder>>(var past)) {
                dueNs = 0;
                past.stream()
                        .filter(each -> each.createdNs() >= sinceNs)
                        .sorted(Comparator.comparingLong(PastOrder::createdMs).reversed())
                        .flatMap(each -> Stream.ofNullable(
                                ClientOrderId.find(each.order().clientOrderId())))
                        .filter(id -> id.cell() == cell)
                        .findFirst()
                        .ifPresent(id -> found.add(new LostShard(id.shardId(), symbol)));
            } else {
                dueNs = nowNs + RETRY_NS;
                symbols.add(symbol);
            }
        });
    }
}
