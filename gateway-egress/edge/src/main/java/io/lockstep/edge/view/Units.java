package io.lockstep.edge.view;

import io.lockstep.codecs.Unit;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.ledger.Assets;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.wire.Names;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The units of parameters and limits in the API, where a duration without a unit is in milliseconds. */
public final class Units {
    private Units() {}

    public static Unit of(Parameter parameter, Instrument instrument) {
        return inApi(Names.unit(parameter.name(), instrument));
    }

    /** @param instrument null unless the limit is a shard's */
    public static Unit of(RiskLimit limit, @Nullable Instrument instrument, EngineState state) {
        final Unit lots = instrument == null ? Unit.amount(0, "") : Names.unit("Lots", instrument);
        return inApi(Unit.of(limit.name(), lots, moneyAsset(limit, instrument, state)));
    }

    /** Empty if the limit applies to several assets. */
    private static String moneyAsset(RiskLimit limit, @Nullable Instrument instrument, EngineState state) {
        final int reporting = state.valuation().reportingAssetId();
        if (limit == RiskLimit.DIFFERENCE_UNITS) {
            return "";
        } else if (limit == RiskLimit.MAX_ORDER_NOTIONAL_UNITS && instrument != null) {
            return instrument.quoteAsset();
        } else if (reporting != Assets.NONE) {
            return new Names(state).asset(reporting);
        } else if (instrument != null) {
            return instrument.settleAsset();
        }
        final List<String> assets = Section.all(state.shards()).stream()
                .map(shard -> shard.instrument().settleAsset())
                .distinct()
                .toList();
        return assets.size() == 1 ? assets.getFirst() : "";
    }

    private static Unit inApi(Unit unit) {
        return unit.kind() == Unit.Kind.DURATION ? Unit.MILLISECONDS : unit;
    }
}
