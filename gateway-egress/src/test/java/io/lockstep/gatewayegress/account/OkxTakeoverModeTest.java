package io.lockstep.gatewayegress.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.VenueEnvironment;
import io.lockstep.codecs.outbox.LeaseGrantedEncoder;
import io.lockstep.codecs.outbox.LeaseShardEncoder;
import io.lockstep.codecs.outbox.MarginMode;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.MessageHeaderEncoder;
import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.discovery.Election;
import io.lockstep.gatewayegress.outbox.OutboxReader;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.statemachine.wire.ShardMarginModes;
import java.io.IOException;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first entry of a lease uses the grant's margin mode, although no LeaseLeverage has arrived. */
final class OkxTakeoverModeTest {
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();

    @TempDir
    private Path directory;

    /** NULL_VAL is a message without a mode, as below behaviour level 11. A repeated LeaseShard changes nothing. */
    @ParameterizedTest
    @CsvSource({"ISOLATED, ISOLATED, isolated", "ISOLATED, CROSS, isolated", "NULL_VAL, NULL_VAL, cross"})
    void shouldSendTheFirstEntryInTheGrantedMode(MarginMode granted, MarginMode repeated, String expected)
            throws IOException {
        try (PaperRig rig = new PaperRig(directory, Venue.OKX_SWAP, 1)) {
            final OutboxReader reader =
                    new OutboxReader(0, 1, VenueEnvironment.PAPER, Election.ALWAYS, rig.writer, rig.gateway);
            new LeaseGrantedEncoder()
                    .wrapAndApplyHeader(buffer, 0, header)
                    .epoch(++rig.epoch)
                    .expiresNs(rig.nowNs)
                    .shardCount(1);
            deliver(rig, reader);
            deliverShard(rig, reader, granted);
            deliverShard(rig, reader, repeated);
            rig.place(0, PaperRig.COIN_LOTS, 0);
            rig.await(4, () -> !rig.fills.isEmpty());

            assertThat(rig.wire.requests)
                    .filteredOn(each -> each.contains("\"tdMode\""))
                    .singleElement()
                    .asString()
                    .contains("\"tdMode\":\"" + expected + "\"");
        }
    }

    private void deliverShard(PaperRig rig, OutboxReader reader, MarginMode mode) {
        final VenueShard shard = rig.shards.getFirst();
        final LeaseShardEncoder message = new LeaseShardEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .accountId(0)
                .shardId(shard.shardId())
                .instrumentId(shard.instrumentId())
                .venue(shard.venue())
                .priceExponent((byte) shard.priceExponent())
                .quantityExponent((byte) shard.quantityExponent())
                .epoch(rig.epoch)
                .lastTradeId(0)
                .positionSide(shard.positionSide())
                .symbol(shard.symbol())
                .baseAsset(shard.baseAsset())
                .quoteAsset(shard.quoteAsset())
                .settleAsset(shard.settleAsset());
        if (mode != MarginMode.NULL_VAL) {
            ShardMarginModes.append(header, message, mode);
        }
        deliver(rig, reader);
    }

    private void deliver(PaperRig rig, OutboxReader reader) {
        reader.onMessage(rig.nowNs, new MessageHeaderDecoder().wrap(buffer, 0), buffer, 0);
    }
}
