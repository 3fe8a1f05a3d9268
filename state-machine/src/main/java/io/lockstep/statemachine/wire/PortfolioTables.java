package io.lockstep.statemachine.wire;

import io.lockstep.codecs.snapshot.PortfolioRowDecoder;
import io.lockstep.codecs.snapshot.PortfolioRowEncoder;
import io.lockstep.codecs.snapshot.PortfolioStateRowDecoder;
import io.lockstep.codecs.snapshot.PortfolioStateRowEncoder;
import io.lockstep.statemachine.engine.Engine;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.portfolio.StateBlocks;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.strategy.StrategySlot;

/** The snapshot rows of a portfolio strategy, which precede its StrategyRow. Each read returns the row's length. */
final class PortfolioTables {
    private static final int VALUES_PER_ROW = 500;

    private PortfolioTables() {}

    static void write(SnapshotRows rows, StrategySlot slot, StrategyPortfolio portfolio) {
        final PortfolioRowEncoder row = rows.begin(new PortfolioRowEncoder())
                .strategyId(slot.strategyId())
                .kind(slot.kind())
                .name(slot.name());
        final PortfolioRowEncoder.ShardsEncoder shards =
                row.shardsCount(slot.shards().end());
        for (int i = 0; i < slot.shards().end(); i++) {
            shards.next().shardId(slot.shards().get(i).shardId());
        }
        rows.done(row);
        final StateBlocks blocks = portfolio.blocks();
        for (int block = 0; block < blocks.count(); block++) {
            for (int from = 0; from < blocks.values(block).length; from += VALUES_PER_ROW) {
                writePart(rows, slot.strategyId(), blocks, 0, block, from);
            }
        }
        final StateBlocks trades = portfolio.tradeBlocks();
        for (int block = 0; block < trades.count(); block++) {
            if (!trades.isZero(block)) {
                writePart(rows, slot.strategyId(), trades, blocks.count(), block, 0);
            }
        }
    }

    private static void writePart(
            SnapshotRows rows, int strategyId, StateBlocks blocks, int firstBlock, int block, int from) {
        final long[] values = blocks.values(block);
        final int count = Math.min(VALUES_PER_ROW, values.length - from);
        final PortfolioStateRowEncoder row = rows.begin(new PortfolioStateRowEncoder())
                .strategyId(strategyId)
                .block(firstBlock + block)
                .keyHash(blocks.key(block).hashCode())
                .blockSize(values.length)
                .firstIndex(from);
        final PortfolioStateRowEncoder.NumbersEncoder numbers = row.numbersCount(count);
        for (int i = 0; i < count; i++) {
            numbers.next().value(values[from + i]);
        }
        rows.done(row);
    }

    static int read(PortfolioRowDecoder row, Engine engine) {
        final PortfolioRowDecoder.ShardsDecoder shards = row.shards();
        final int[] shardIds = new int[shards.count()];
        for (int i = 0; i < shardIds.length; i++) {
            shardIds[i] = shards.next().shardId();
        }
        SnapshotReader.must(engine.configuration().onPortfolio(row.strategyId(), shardIds, row.kind(), row.name()));
        return row.encodedLength();
    }

    static int read(PortfolioStateRowDecoder row, EngineState state) {
        final StrategySlot slot = SnapshotReader.latest(state.strategies().find(row.strategyId()));
        final StrategyPortfolio portfolio = SnapshotReader.latest(slot.portfolio());
        final int declared = portfolio.blocks().count();
        final StateBlocks blocks = row.block() < declared ? portfolio.blocks() : portfolio.tradeBlocks();
        final int block = row.block() < declared ? row.block() : row.block() - declared;
        final long[] values = blocks.values(block);
        if (blocks.key(block).hashCode() != row.keyHash() || values.length != row.blockSize()) {
            throw new CorruptSnapshotException("corrupt snapshot: " + slot.kind() + " declares " + blocks.key(block)
                    + ", but the snapshot has other state in its place");
        }
        final PortfolioStateRowDecoder.NumbersDecoder numbers = row.numbers();
        for (int i = row.firstIndex(); numbers.hasNext(); i++) {
            values[i] = numbers.next().value();
        }
        return row.encodedLength();
    }
}
