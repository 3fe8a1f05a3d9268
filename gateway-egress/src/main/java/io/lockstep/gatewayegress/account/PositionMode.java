package io.lockstep.gatewayegress.account;

import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.VenueAnswer;
import io.lockstep.gatewayegress.venue.VenueSession;
import java.util.Collection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares the account's position mode (one-way or hedge) with its shards. With a mismatch, the venue rejects every order. */
public final class PositionMode {
    private static final Logger LOG = LoggerFactory.getLogger(PositionMode.class);

    private PositionMode() {}

    static void compare(long nowNs, int accountId, VenueSession session, Collection<VenueShard> shards) {
        if (!session.isReady() || shards.stream().allMatch(VenueShard::isSpot)) {
            return;
        }
        session.isHedging(nowNs, answer -> {
            if (answer instanceof VenueAnswer.Ok<Boolean>(var isHedging)) {
                for (final VenueShard shard : shards) {
                    final String why = difference(isHedging, shard);
                    if (!why.isEmpty()) {
                        LOG.error("account {}: {}", accountId, why);
                    }
                }
            }
        });
    }

    /** @return the mismatch and its remedy; empty if there is none */
    public static String difference(boolean isHedging, VenueShard shard) {
        if (shard.isSpot() || isHedging == (shard.positionSide() != PositionSide.NET)) {
            return "";
        }
        return isHedging
                ? "the account is in hedge mode at the venue, with two positions of " + shard.symbol() + ", and shard "
                        + shard.shardId()
                        + " has a net position: its orders will be rejected. Set the account to one-way mode"
                : "the account is in one-way mode at the venue, with one position of " + shard.symbol() + ", and shard "
                        + shard.shardId()
                        + " is a hedge-mode shard: its orders will be rejected. Set the account to hedge mode";
    }
}
