package io.lockstep.simulation.stops;

import io.lockstep.codecs.outbox.RiskLimit;
import io.lockstep.codecs.outbox.RiskLimitChangedDecoder;
import io.lockstep.codecs.outbox.Scope;
import io.lockstep.codecs.outbox.StateCause;
import io.lockstep.codecs.outbox.TradingState;
import io.lockstep.simulation.world.Exemption;
import io.lockstep.simulation.world.TradedWorld;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The trading states and limits, as the engine has announced them. */
final class Restrictions {
    record Area(Scope kind, int id) {
        /** From an input, whose schema has its own enum. */
        static Area of(Enum<?> kind, int id) {
            return new Area(Scope.valueOf(kind.name()), id);
        }

        boolean covers(Holding holding) {
            return switch (kind) {
                case ACCOUNT -> id == TradedWorld.account(holding.shard.id);
                case STRATEGY -> id == holding.owner;
                case SHARD -> id == holding.shard.id;
                default -> true;
            };
        }
    }

    private final Set<Area> halts = new HashSet<>();
    private final Set<Area> kills = new HashSet<>();
    private final Map<RiskLimit, Map<Area, Long>> limits = new EnumMap<>(RiskLimit.class);

    void onState(Area area, TradingState state, StateCause cause) {
        if (state != TradingState.HALTED) {
            halts.remove(area);
            kills.remove(area);
            return;
        }
        halts.add(area);
        if (cause == StateCause.COMMAND) {
            kills.add(area);
        }
    }

    void onLimit(RiskLimitChangedDecoder change) {
        limits.computeIfAbsent(change.limitKind(), _ -> new HashMap<>())
                .put(new Area(change.scopeKind(), change.scopeId()), change.newValue());
    }

    boolean isHalted(Holding holding) {
        return !halts.isEmpty() && halts.stream().anyMatch(area -> area.covers(holding));
    }

    boolean isKilled(Holding holding) {
        return !kills.isEmpty() && kills.stream().anyMatch(area -> area.covers(holding));
    }

    boolean closesOnLoss(Area area) {
        return limits.getOrDefault(RiskLimit.CLOSE_ON_LOSS, Map.of()).getOrDefault(area, 0L) > 0;
    }

    /** The smallest value that applies; 0 without one. */
    long limit(RiskLimit limit, Holding holding) {
        long least = 0;
        for (Map.Entry<Area, Long> each : limits.getOrDefault(limit, Map.of()).entrySet()) {
            if (each.getValue() > 0 && each.getKey().covers(holding) && (least == 0 || each.getValue() < least)) {
                least = each.getValue();
            }
        }
        return least;
    }

    /** What keeps this owner's exits from being sent. */
    Set<Exemption> obstacles(Holding holding, long nowNs) {
        final ShardRecord shard = holding.shard;
        final Set<Exemption> causes = EnumSet.noneOf(Exemption.class);
        if (isKilled(holding)) {
            causes.add(Exemption.KILL);
        }
        if (shard.hasKillFile) {
            causes.add(Exemption.KILL_FILE);
        }
        if (!shard.hasGateway) {
            causes.add(Exemption.NO_GATEWAY);
        }
        if (!shard.isSynced || nowNs - shard.quotedNs > limit(RiskLimit.STALE_AFTER_NS, holding)) {
            causes.add(Exemption.NO_PRICES);
        }
        return causes;
    }
}
