package io.lockstep.edge.view;

import io.lockstep.edge.store.HistoryStore;
import io.lockstep.events.Fill;
import io.lockstep.events.decode.EngineUnits;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.Liquidity;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;

/** Fee rates as the latest fills show them. Fees depend on the account, so most venues do not list them with the instrument. */
public final class FeeRates {
    private record Key(int shardId, boolean isMaker) {}

    private record Row(int shardId, boolean maker, long ppm) {}

    private final Map<Key, Long> latestPpm = new ConcurrentHashMap<>();

    /** Ignores a fee in a third asset, whose rate would need that asset's price. */
    void onFill(Fill fill, Instrument instrument) {
        final String feeAsset = fill.feeAsset();
        final long units = EngineUnits.quantityUnits(instrument, fill.quantity());
        final boolean isInBase = instrument.kind().isSpot() && feeAsset.equals(instrument.baseAsset());
        final long basis =
                isInBase ? units : Math.abs(instrument.valueUnits(EngineUnits.ticks(instrument, fill.price()), units));
        if (basis > 0 && (isInBase || feeAsset.equals(instrument.settleAsset()))) {
            latestPpm.put(
                    new Key(fill.shard().id(), fill.liquidity() == Liquidity.MAKER),
                    Math.round((double) EngineUnits.units(fill.fee()) * Money.PPM / basis));
        }
    }

    /** The rate of the shard's latest such fill, or else the instrument's; empty if neither is known. */
    public OptionalLong ppm(Shard shard, boolean isMaker) {
        final Long observed = latestPpm.get(new Key(shard.shardId(), isMaker));
        if (observed != null) {
            return OptionalLong.of(observed);
        }
        final long listed =
                isMaker ? shard.instrument().makerFeePpm() : shard.instrument().takerFeePpm();
        return listed == 0 ? OptionalLong.empty() : OptionalLong.of(listed);
    }

    void save(HistoryStore store) {
        store.write(
                "fee-rates",
                latestPpm.entrySet().stream()
                        .map(each -> new Row(each.getKey().shardId, each.getKey().isMaker, each.getValue()))
                        .toList());
    }

    void restore(HistoryStore store) {
        for (final Row row : store.read("fee-rates", Row[].class)) {
            latestPpm.put(new Key(row.shardId, row.maker), row.ppm);
        }
    }
}
