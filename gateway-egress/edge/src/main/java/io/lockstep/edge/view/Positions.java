package io.lockstep.edge.view;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.Position;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.ThirdAssetFees;
import java.io.IOException;
import java.util.Map;

/** What shards hold, as JSON. */
public final class Positions {
    private Positions() {}

    /** Of one shard; open positions are valued at the middle of the market. */
    public static void writeFields(JsonGenerator json, EngineState state, Shard shard, Names names) throws IOException {
        final Instrument instrument = shard.instrument();
        final Position position = shard.position();
        final long twiceMidTicks = shard.book().twiceMidTicks();
        final long open = position.units() == 0 || twiceMidTicks == 0
                ? 0
                : position.unrealisedUnits(instrument, twiceMidTicks / 2);
        json.writeStringField("shard", names.shard(shard.shardId()));
        json.writeNumberField("instrument", instrument.instrumentId());
        json.writeNumberField("account", shard.account().accountId());
        json.writeStringField("quantity", quantity(instrument, position));
        json.writeStringField("quantityAsset", Names.quantityUnit(instrument));
        if (position.lots() != 0 && position.units() != 0) {
            final long ticks = instrument.ticksOf(Math.abs(position.costUnits()), Math.abs(position.units()));
            json.writeStringField("averagePrice", Amounts.price(instrument, ticks));
        }
        json.writeStringField("asset", instrument.settleAsset());
        json.writeStringField("closed", Amounts.money(position.realisedUnits()));
        json.writeStringField("open", Amounts.money(open));
        final long feesUnits = ThirdAssetFees.allInSettlement(state, shard);
        json.writeStringField("fees", Amounts.money(feesUnits));
        json.writeObjectFieldStart("unpricedFees");
        for (final Map.Entry<String, Long> fee :
                ThirdAssetFees.unpriced(state, shard).entrySet()) {
            json.writeStringField(fee.getKey(), Amounts.money(fee.getValue()));
        }
        json.writeEndObject();
        json.writeStringField("funding", Amounts.money(position.fundingUnits()));
        final long total =
                open == Money.OVERFLOW ? open : position.realisedUnits() + open - feesUnits + position.fundingUnits();
        json.writeStringField("profit", Amounts.money(total));
    }

    /** Exactly: a fee in the base asset may leave a part of a lot. */
    private static String quantity(Instrument instrument, Position position) {
        return position.units() % instrument.unitsPerLot() == 0
                ? Amounts.quantity(instrument, position.units() / instrument.unitsPerLot())
                : Amounts.money(position.units());
    }
}
