package io.lockstep.simulation.positions;

import io.lockstep.codecs.log.AdjustmentRequestedEncoder;
import io.lockstep.codecs.log.BotDeploymentChangedEncoder;
import io.lockstep.codecs.log.ChangeDecidedEncoder;
import io.lockstep.codecs.log.CheckpointRequestEncoder;
import io.lockstep.codecs.log.CorrectionRequestedEncoder;
import io.lockstep.codecs.log.DeploymentAction;
import io.lockstep.codecs.log.DirectoryQueryEncoder;
import io.lockstep.codecs.log.FundsMovedEncoder;
import io.lockstep.codecs.log.HistorySuppliedEncoder;
import io.lockstep.codecs.log.InstrumentQueryEncoder;
import io.lockstep.codecs.log.LedgerQueryEncoder;
import io.lockstep.codecs.log.LevelRaisedEncoder;
import io.lockstep.codecs.log.LimitSetEncoder;
import io.lockstep.codecs.log.MarginBracketsSetEncoder;
import io.lockstep.codecs.log.MarginMode;
import io.lockstep.codecs.log.OpenAttemptsQueryEncoder;
import io.lockstep.codecs.log.ParametersQueryEncoder;
import io.lockstep.codecs.log.PortfolioQueryEncoder;
import io.lockstep.codecs.log.PositionSide;
import io.lockstep.codecs.log.PositionsQueryEncoder;
import io.lockstep.codecs.log.ReportingAssetSetEncoder;
import io.lockstep.codecs.log.RiskLimitsSetEncoder;
import io.lockstep.codecs.log.RiskStatusQueryEncoder;
import io.lockstep.codecs.log.Scope;
import io.lockstep.codecs.log.ScopeRetiredEncoder;
import io.lockstep.codecs.log.ShardDefinedEncoder;
import io.lockstep.codecs.log.ShardMarginSetEncoder;
import io.lockstep.codecs.log.ShardStatusQueryEncoder;
import io.lockstep.codecs.log.ToleranceSetEncoder;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.simulation.world.Voice;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.engine.Limit;
import io.lockstep.statemachine.engine.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.agrona.sbe.MessageEncoderFlyweight;

/** The inputs of administration: definitions, margin terms, ledger corrections and queries, with arguments that may be invalid. */
final class RandomCommands {

    private final List<Runnable> commands = new ArrayList<>();

    private final World world;
    private final Voice desk;
    private final SplittableRandom random;

    RandomCommands(World world, Traders traders, SplittableRandom random) {
        this.world = world;
        this.random = random;
        desk = world.desk();
        commands.addAll(
                List.of(traders::defineTickStrategies, traders::definePortfolios, () -> traders.reseed(random)));
        addRiskCommands();
        addLedgerCommands();
        addDefinitions();
        addQueries();
    }

    void act() {
        commands.get(random.nextInt(commands.size())).run();
    }

    private void addRiskCommands() {
        final RandomLimits limits = new RandomLimits(random);

        add(2, new RiskLimitsSetEncoder(), m -> limits.fill(m.shardId(shard())));

        add(1, new ChangeDecidedEncoder(), m -> m.changeId(random.nextLong(1, 5)));
        add(
                1,
                new FundsMovedEncoder(),
                m -> m.scopeKind(Scope.STRATEGY)
                        .fromId(strategy())
                        .toId(strategy())
                        .amountUnits(10 * RandomLimits.USDT));
        add(
                1,
                new ShardMarginSetEncoder(),
                m -> m.shardId(shard()).marginMode(oneOf(MarginMode.values())).leverage(random.nextInt(1, 21)));
        add(
                1,
                new MarginBracketsSetEncoder(),
                m -> m.instrumentId(shard())
                        .bracketsCount(1)
                        .next()
                        .floorUnits(0)
                        .maintenancePpm(4_000)
                        .deductionUnits(0));
    }

    /** Corrections name an asset that is not traded, because the traded ones are compared with the venue. */
    private void addLedgerCommands() {
        add(
                1,
                new AdjustmentRequestedEncoder(),
                m -> m.accountId(account()).amountUnits(1).asset("DOT"));
        add(
                1,
                new CorrectionRequestedEncoder(),
                m -> m.accountId(account())
                        .shardId(Shard.NONE)
                        .amount(1)
                        .asset("DOT")
                        .reason("simulated"));
        add(
                1,
                new ToleranceSetEncoder(),
                m -> m.accountId(account())
                        .toleranceUnits(random.nextLong(1_000))
                        .asset("USDT")
                        .reason("simulated"));
        add(1, new ReportingAssetSetEncoder(), m -> m.asset("USDT"));
    }

    private void addDefinitions() {
        add(1, new ScopeRetiredEncoder(), m -> m.scopeKind(Scope.SHARD).scopeId(shard()));
        add(1, new ScopeRetiredEncoder(), m -> m.scopeKind(Scope.STRATEGY).scopeId(strategy()));
        add(
                1,
                new ShardDefinedEncoder(),
                m -> m.shardId(shard())
                        .accountId(account())
                        .instrumentId(shard())
                        .positionSide(PositionSide.NET));
        add(
                1,
                new LimitSetEncoder(),
                m -> m.limitId((short) random.nextInt(Limit.values().length)).value(1_024));
        add(1, new LevelRaisedEncoder(), m -> m.level(world.engine().levels().current()));
        add(
                1,
                new HistorySuppliedEncoder(),
                m -> m.strategyId(strategy())
                        .shardId(shard())
                        .lengthNs(VirtualTime.SECOND)
                        .barsCount(0));
        add(
                1,
                new BotDeploymentChangedEncoder(),
                m -> m.action(oneOf(DeploymentAction.values()))
                        .botVersion(1)
                        .bot("owner-" + Traders.BOT)
                        .runner("runner"));
    }

    private void addQueries() {
        add(1, new InstrumentQueryEncoder(), m -> m.instrumentId(shard()));
        add(1, new ShardStatusQueryEncoder(), m -> m.shardId(shard()));
        add(1, new PortfolioQueryEncoder(), m -> m.strategyId(strategy()));
        add(1, new ParametersQueryEncoder(), m -> m.strategyId(strategy()));
        add(1, new OpenAttemptsQueryEncoder(), m -> m.accountId(account()).scopeId(scope(m::scopeKind)));
        add(1, new DirectoryQueryEncoder(), _ -> {});
        add(1, new RiskStatusQueryEncoder(), _ -> {});
        add(1, new PositionsQueryEncoder(), _ -> {});
        add(1, new LedgerQueryEncoder(), _ -> {});
        add(1, new CheckpointRequestEncoder(), _ -> {});
    }

    private <E extends MessageEncoderFlyweight> void add(int weight, E encoder, Consumer<E> arguments) {
        for (int i = 0; i < weight; i++) {
            commands.add(() -> {
                arguments.accept(desk.begin(encoder));
                desk.say(encoder);
            });
        }
    }

    /** Passes on the kind of a random scope, and returns its id. */
    private int scope(Consumer<Scope> kind) {
        final Scope scope = oneOf(Scope.values());
        kind.accept(scope);
        return switch (scope) {
            case ACCOUNT -> account();
            case STRATEGY -> strategy();
            case SHARD -> shard();
            default -> 0;
        };
    }

    /** Leaves out the placeholders of a generated enum. */
    private <T extends Enum<T>> T oneOf(T[] values) {
        final T value = values[random.nextInt(values.length)];
        return value.name().equals("NULL_VAL") || value.name().equals("SBE_UNKNOWN") ? oneOf(values) : value;
    }

    private int shard() {
        return random.nextInt(TradedWorld.SHARDS);
    }

    private int account() {
        return TradedWorld.account(shard());
    }

    private int strategy() {
        return random.nextInt(Traders.COUNT);
    }
}
