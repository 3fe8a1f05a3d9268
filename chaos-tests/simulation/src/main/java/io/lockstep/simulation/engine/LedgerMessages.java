package io.lockstep.simulation.engine;

import io.lockstep.codecs.log.CorrectionRequestedEncoder;
import io.lockstep.codecs.log.HoldingsSampledDecoder;
import io.lockstep.codecs.log.HoldingsSampledEncoder;
import io.lockstep.codecs.log.ToleranceSetEncoder;
import io.lockstep.simulation.model.Input;
import java.util.ArrayList;
import java.util.List;
import org.agrona.sbe.MessageEncoderFlyweight;

/** Encodes and decodes the inputs that compare, query and correct the ledger. */
final class LedgerMessages {
    private LedgerMessages() {}

    static MessageEncoderFlyweight encode(InputEncoder encoder, Input.Correct m) {
        return encoder.begin(new CorrectionRequestedEncoder())
                .accountId(m.account())
                .shardId(m.shard())
                .amount(m.amount())
                .priceTicks(m.price())
                .asset(m.asset())
                .reason(m.reason());
    }

    static MessageEncoderFlyweight encode(InputEncoder encoder, Input.SetTolerance m) {
        return encoder.begin(new ToleranceSetEncoder())
                .accountId(m.account())
                .toleranceUnits(m.amount())
                .asset(m.asset())
                .reason(m.reason());
    }

    static MessageEncoderFlyweight encode(InputEncoder encoder, Input.Sample m) {
        final HoldingsSampledEncoder message = encoder.begin(new HoldingsSampledEncoder())
                .accountId(m.account())
                .epoch(m.epoch())
                .uncertainBookings(m.uncertain())
                .venueTimeNs(m.venueNs());
        final HoldingsSampledEncoder.HoldingsEncoder holdings =
                message.holdingsCount(m.holdings().size());
        m.holdings()
                .forEach(held -> holdings.next()
                        .shardId(held.shard())
                        .amount(held.amount())
                        .wraps(held.wraps())
                        .asset(held.asset()));
        return message;
    }

    static Input decode(HoldingsSampledDecoder m) {
        final List<Input.Held> holdings = new ArrayList<>();
        m.holdings()
                .forEach(held ->
                        holdings.add(new Input.Held(held.shardId(), held.asset(), held.amount(), held.wraps())));
        return new Input.Sample(m.accountId(), m.epoch(), m.uncertainBookings(), m.venueTimeNs(), holdings);
    }
}
