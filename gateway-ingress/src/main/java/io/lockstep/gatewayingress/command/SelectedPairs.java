package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.log.PairsSelectedEncoder;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.commands.cell.Directory;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.portfolio.PairSelection;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The result of a pair list, as an input of the log.
 *
 * @param rule for people
 * @param intervalMs the time until the next selection is due
 * @param shardIds of the strategy, in the order of rank
 */
public record SelectedPairs(String rule, long intervalMs, int candidates, List<Integer> shardIds) {
    /** Lets the strategy trade all its shards again. */
    public static final SelectedPairs NO_LIST = new SelectedPairs("", 0, 0, List.of());

    public static void requireLevel(Directory directory) throws IOException {
        if (directory.level() < Behaviour.PAIR_LISTS.level()) {
            throw new IOException("pair lists need behaviour level " + Behaviour.PAIR_LISTS.level()
                    + ", but the cell is at " + directory.level() + ": run lockstep command upgrade");
        }
    }

    public void send(Desk desk, int strategyId) throws IOException {
        if (shardIds.size() > PairSelection.MAX_PAIRS) {
            throw new IOException("the pair list selects " + shardIds.size() + " pairs, but at most "
                    + PairSelection.MAX_PAIRS + " are possible: add a line such as \"top 100 by volume\"");
        }
        final String ascii = rule.replaceAll("[^ -~]", "?");
        final PairsSelectedEncoder message = desk.begin(new PairsSelectedEncoder())
                .strategyId(strategyId)
                .candidates(candidates)
                .intervalSeconds(Math.min(TimeUnit.MILLISECONDS.toSeconds(intervalMs), Integer.MAX_VALUE))
                .rule(ascii.substring(0, Math.min(ascii.length(), PairsSelectedEncoder.ruleLength())));
        final PairsSelectedEncoder.ShardsEncoder shards = message.shardsCount(shardIds.size());
        shardIds.forEach(id -> shards.next().shardId(id));
        final RejectReason reason = desk.carryOut(message);
        if (reason != RejectReason.NONE) {
            throw new IOException(
                    reason == RejectReason.UNKNOWN_STRATEGY
                            ? "only a bot or a portfolio strategy can have a pair list"
                            : "the selection was rejected: " + reason);
        }
    }
}
