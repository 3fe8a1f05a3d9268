package io.lockstep.commands;

import io.lockstep.codecs.Unit;
import io.lockstep.commands.cell.CellQueries;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.cell.Target;
import io.lockstep.commands.validation.CommandValidator;
import io.lockstep.commands.validation.Conventions;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.protection.BlockedLeg;
import io.lockstep.statemachine.engine.protection.HedgedLegs;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A cell with a spot shard in USDT, a derivative shard in BTC and two strategies, whose facts a test can change. */
final class FixedCell implements CellQueries {
    static final Directory.Shard SPOT = new Directory.Shard(
            0,
            "BTCUSDT.spot#0",
            10,
            0,
            0,
            PositionSide.NET,
            Unit.amount(-2, "USDT"),
            Unit.amount(-5, "BTC"),
            "BTC",
            "USDT");
    static final Directory.Shard INVERSE = new Directory.Shard(
            1,
            "BTC-USD-SWAP.okx#1",
            11,
            1,
            1,
            PositionSide.NET,
            Unit.amount(-1, "USD"),
            Unit.amount(0, "contracts of 100 USD"),
            "BTC",
            "BTC");

    final Map<Target, Map<RiskLimit, Long>> limits = new HashMap<>();
    int level = STATUS_LEVEL;
    boolean isStale;
    boolean hasKillFile;
    List<OwnedPosition> positions = List.of();
    ShardStatus status = new ShardStatus(0, 1, Long.MAX_VALUE, 6_000_000, 6_000_001);

    List<Directory.Strategy> strategies = List.of(strategy(2, "my-own"), strategy(3, "2"));

    /** By strategy id; only a portfolio strategy has one. */
    final Map<Integer, Long> capital = new HashMap<>();

    CommandValidator validator() {
        return new CommandValidator(this, Conventions.JSON, () -> 1_700_000_000_000_000_000L);
    }

    @Override
    public Directory directory() {
        return new Directory(List.of(SPOT, INVERSE), strategies, level, level);
    }

    private static Directory.Strategy strategy(int id, String name) {
        return new Directory.Strategy(id, 0, Directory.NO_SHARD, StrategyState.RUNNING, "momentum", name);
    }

    @Override
    public Optional<Instrument> instrument(int id) {
        return id > 1 ? Optional.empty() : Optional.of(new Instrument("BTC", id == 0));
    }

    @Override
    public List<Parameter> parameters(Directory.Strategy strategy) {
        final Long units = capital.get(strategy.id());
        return List.of(
                units == null
                        ? new Parameter("cooldownNs", 1, 1, 0, Long.MAX_VALUE)
                        : new Parameter("capital:dec", units, 0, 0, Long.MAX_VALUE));
    }

    @Override
    public Map<RiskLimit, Long> limits(Target target) {
        return limits.getOrDefault(target, Map.of());
    }

    @Override
    public List<Wallet> wallets() {
        return List.of(new Wallet(0, "USDT", 0, 0));
    }

    @Override
    public Optional<ShardStatus> status(Directory.Shard shard) {
        return Optional.of(status);
    }

    @Override
    public Optional<String> reportingAsset() {
        return Optional.empty();
    }

    @Override
    public Optional<OpenOrder> openOrder(long orderId) {
        return Optional.empty();
    }

    @Override
    public boolean hasStalePrices(Directory.Shard shard) {
        return isStale;
    }

    @Override
    public boolean hasKillFile(Directory.Shard shard) {
        return hasKillFile;
    }

    @Override
    public List<OwnedPosition> positions(Directory.Shard shard) {
        return positions;
    }

    @Override
    public List<BlockedLeg> blockedLegs() {
        return List.of();
    }

    @Override
    public List<HedgedLegs> hedges() {
        return List.of();
    }
}
