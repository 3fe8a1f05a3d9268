package io.lockstep.statemachine.story;

import static io.lockstep.statemachine.story.StoryWords.lots;
import static io.lockstep.statemachine.story.StoryWords.option;
import static io.lockstep.statemachine.story.StoryWords.text;
import static io.lockstep.statemachine.story.StoryWords.ticks;
import static io.lockstep.statemachine.story.StoryWords.units;
import static io.lockstep.statemachine.story.StoryWords.word;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.OwnerTags;
import io.lockstep.codecs.log.ExecutionKind;
import io.lockstep.codecs.log.ExecutionReportEncoder;
import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.codecs.log.LeaseRenewEncoder;
import io.lockstep.codecs.log.Liquidity;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.log.VenueEnvironment;
import io.lockstep.statemachine.engine.order.Attempt;
import io.lockstep.statemachine.engine.order.ExecutionReport;
import java.util.Arrays;

/** The story lines for a gateway's execution reports. */
final class StoryReports {
    private final StoryWorld world;
    private final LogEncoder log;

    StoryReports(StoryWorld world) {
        this.world = world;
        log = world.log();
    }

    private ExecutionReportEncoder execution(String[] w, ExecutionKind kind) {
        final String[] parts =
                w[1].replace("backstop", "EA-" + Attempt.BACKSTOP).split("/EA-");
        final long epoch = world.epoch((int) option(w, "shard", 0));
        return log.begin(log.executionReport)
                .shardId((int) option(w, "shard", 0))
                .orderId(Long.parseLong(parts[0]))
                .attempt(Integer.parseInt(parts[1]))
                .kind(kind)
                .ownerTag(OwnerTags.forReport((int) option(w, "owner", -1)))
                .side(Side.BUY)
                .liquidity(Liquidity.MAKER)
                .epoch(epoch)
                .venueOrderId(0)
                .tradeId(0)
                .priceTicks(0)
                .quantityLots(0)
                .lotFraction(0)
                .feeUnits(0)
                .venueTimeNs(log.timeNs() - option(w, "ageMs", 0) * 1_000_000L)
                .venueCode((int) option(w, "code", 0))
                .fillOrigin(FillOrigin.ORDER)
                .feeAsset("");
    }

    void report(String[] w) {
        log.send(
                world.as(StoryWorld.GATEWAY),
                execution(w, ExecutionKind.valueOf(w[2]))
                        .venueOrderId(option(w, "venue", 0))
                        .side(word(w, Side.values(), Side.BUY))
                        .priceTicks(option(w, "trigger", 0))
                        .quantityLots(option(w, "completed", option(w, "lots", 0)))
                        .epoch(option(w, "epoch", world.epoch((int) option(w, "shard", 0))))
                        .venueCode((int) option(w, "code", 0)));
    }

    /** {@code fill 1/EA-1 4@100 trade=5 fee=1 TAKER SELL}. */
    void fill(String[] w) {
        final long fraction =
                text(w, "plus").isEmpty() ? 0 : Decimals.parse(text(w, "plus"), -ExecutionReport.FRACTION_DIGITS);
        log.send(
                world.as(StoryWorld.GATEWAY),
                execution(w, ExecutionKind.FILL)
                        .quantityLots(lots(w[2]))
                        .lotFraction(fraction)
                        .venueCode((int) option(w, "code", fraction == 0 ? 0 : ExecutionReport.UNREPRESENTABLE))
                        .priceTicks(ticks(w[2]))
                        .tradeId(option(w, "trade", 0))
                        .epoch(option(w, "epoch", world.epoch((int) option(w, "shard", 0))))
                        .feeUnits(units(w, "fee"))
                        .feeAsset(text(w, "feeAsset"))
                        .fillOrigin(word(w, FillOrigin.values(), FillOrigin.ORDER))
                        .side(Arrays.asList(w).contains("SELL") ? Side.SELL : Side.BUY)
                        .liquidity(Arrays.asList(w).contains("TAKER") ? Liquidity.TAKER : Liquidity.MAKER));
    }

    static LeaseRenewEncoder renewal(LogEncoder log, String[] w) {
        final int shardId = (int) option(w, "killFile", -1);
        final LeaseRenewEncoder renewal = log.begin(log.leaseRenew)
                .comparedNs(option(w, "compared", 0) * Long.MAX_VALUE)
                .hasBookmark((short) option(w, "bookmark", 0))
                .notSentCode((short) option(w, "notSent", 0))
                .isRefused((short) option(w, "refused", 0))
                .supportsOwnerTags((short) option(w, "tags", 0))
                .environment(word(w, VenueEnvironment.values(), VenueEnvironment.UNKNOWN))
                .accountId(Integer.parseInt(w[1]))
                .epoch(Long.parseLong(w[2]))
                .acknowledgedSequence(Long.parseLong(w[3]));
        final int obstructed = (int) option(w, "obstructed", -1);
        if (shardId >= 0) {
            renewal.killFilesCount(1).next().shardId(shardId);
        } else if (obstructed >= 0) {
            renewal.killFilesCount(0);
            renewal.obstructedShardsCount(1).next().shardId(obstructed);
        }
        return renewal;
    }
}
