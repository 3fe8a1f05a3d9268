package io.lockstep.archivetools.profit;

import io.lockstep.archivetools.Replay;
import io.lockstep.archivetools.log.LogListener;
import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.PositionChangedDecoder;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.Position;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.ThirdAssetFees;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;

/**
 * Replays a log, and writes down who earned what on which day. A change of a position belongs to the strategy whose order was
 * filled; what happens without a fill, funding say, to the one that traded the shard last.
 */
final class ProfitBook implements LogListener {
    /**
     * To whom and when a profit belongs.
     *
     * @param day in UTC
     */
    record Owner(LocalDate day, String strategy, String shard, int account, String asset) {
        Owner in(String otherAsset) {
            return new Owner(day, strategy, shard, account, otherAsset);
        }
    }

    private static final String OPERATORS = "by hand";

    private final Map<Owner, Profit> profits = new HashMap<>();
    private final Map<Integer, Profit> booked = new TreeMap<>();
    private final Map<Integer, Integer> traders = new HashMap<>();
    private final ThirdAssetFees thirdAssetFees = new ThirdAssetFees();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FillAppliedDecoder fill = new FillAppliedDecoder();
    private final PositionChangedDecoder position = new PositionChangedDecoder();
    private final Replay replay;
    private final Names names;
    private long day = Long.MIN_VALUE;
    private long firstNs;
    private long lastNs;

    /** @param strategies that the log may have */
    ProfitBook(StrategyFactory strategies) {
        replay = new Replay(
                strategies,
                (session, buffer, offset, length) -> onOutput(buffer, offset),
                (position, timeNs, hash) -> {});
        names = new Names(replay.host().state());
    }

    private void onOutput(DirectBuffer buffer, int offset) {
        header.wrap(buffer, offset);
        if (header.templateId() == FillAppliedDecoder.TEMPLATE_ID) {
            fill.wrapAndApplyHeader(buffer, offset, header);
            final SyntheticOrder order = replay.host().state().orders().find(fill.orderId());
            if (order != null) {
                traders.put(fill.shardId(), order.strategyId());
            }
        } else if (header.templateId() == PositionChangedDecoder.TEMPLATE_ID) {
            book(position.wrapAndApplyHeader(buffer, offset, header).shardId());
        }
    }

    /** Writes down what a shard earned since the last time. */
    private void book(int shardId) {
        final Shard shard = replay.host().state().shards().get(shardId);
        final Profit now = profit(shard);
        final Profit earned = now.minus(booked.getOrDefault(shardId, Profit.NOTHING));
        booked.put(shardId, now);
        final int trader = traders.getOrDefault(shardId, SyntheticOrder.NO_STRATEGY);
        final Owner owner = new Owner(
                LocalDate.ofEpochDay(day),
                trader == SyntheticOrder.NO_STRATEGY ? OPERATORS : names.strategy(trader),
                names.shard(shardId),
                shard.account().accountId(),
                shard.instrument().settleAsset());
        profits.merge(owner, earned, Profit::plus);
        thirdAssetFees
                .takeNew(replay.host().state(), shard)
                .forEach((asset, units) -> profits.merge(owner.in(asset), new Profit(0, 0, units, 0), Profit::plus));
    }

    private static Profit profit(Shard shard) {
        final Position position = shard.position();
        final long twiceMidTicks = shard.book().twiceMidTicks();
        final long open = position.units() == 0 || twiceMidTicks == 0
                ? 0
                : position.unrealisedUnits(shard.instrument(), twiceMidTicks / 2);
        return new Profit(position.realisedUnits(), open, position.feesUnits(), position.fundingUnits());
    }

    /** What is open changes its value without any event of its own. */
    private void bookAll() {
        for (final int shardId : List.copyOf(booked.keySet())) {
            book(shardId);
        }
    }

    private void at(long timeNs) {
        final long now = TimeUnit.NANOSECONDS.toDays(timeNs);
        if (now > day && timeNs > 0) {
            if (day != Long.MIN_VALUE) {
                bookAll();
            }
            day = now;
        }
        firstNs = firstNs == 0 ? timeNs : firstNs;
        lastNs = Math.max(lastNs, timeNs);
    }

    /** The log has ended. */
    Map<Owner, Profit> finish() {
        bookAll();
        return profits;
    }

    long firstNs() {
        return firstNs;
    }

    long lastNs() {
        return lastNs;
    }

    @Override
    public void onMessage(long atPosition, long timeNs, long sessionId, DirectBuffer buffer, int offset, int length) {
        at(timeNs);
        replay.onMessage(atPosition, timeNs, sessionId, buffer, offset, length);
    }

    @Override
    public void onSessionOpened(long atPosition, long timeNs, long sessionId, byte[] encodedPrincipal) {
        replay.onSessionOpened(atPosition, timeNs, sessionId, encodedPrincipal);
    }

    @Override
    public void onSessionClosed(long atPosition, long timeNs, long sessionId) {
        replay.onSessionClosed(atPosition, timeNs, sessionId);
    }

    @Override
    public void onTimer(long atPosition, long timeNs) {
        at(timeNs);
        replay.onTimer(atPosition, timeNs);
    }

    @Override
    public void onNewTerm(long atPosition, long timeNs, long termId, int leaderMemberId, int newestLevel) {
        replay.onNewTerm(atPosition, timeNs, termId, leaderMemberId, newestLevel);
    }

    @Override
    public void onSnapshot(long atPosition, long timeNs) {
        // The log goes on behind it.
    }
}
