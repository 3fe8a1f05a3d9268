package io.lockstep.gatewayingress.command;

import io.lockstep.commands.InvalidCommandException;
import io.lockstep.commands.SetLeverage;
import io.lockstep.commands.SetParameter;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.validation.ValidCommand;
import io.lockstep.statemachine.engine.venue.MarginStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Compares the section {@code cell} with the engine, and changes nothing. */
public final class CellChanges {
    private final Commands commands;
    private final CellConfig cell;

    public CellChanges(Commands commands, CellConfig cell) {
        this.commands = commands;
        this.cell = cell;
    }

    /** A line for each shard, limit, strategy and parameter that differs: the engine's value, then the file's. */
    public List<String> differences() throws IOException {
        return commands.query(queries -> {
            final List<String> lines = new ArrayList<>();
            for (final CellConfig.Shard shard : cell.shards()) {
                lines.addAll(orError("shard " + shard.id(), () -> compare(shard, queries.directory())));
                lines.addAll(leverage(queries, shard));
            }
            cell.limits()
                    .forEach((setting, limit) -> lines.addAll(
                            orError(setting, () -> commands.validator().changes(limit))));
            for (final CellConfig.Strategy strategy : cell.strategies()) {
                lines.addAll(orError(strategy.name(), () -> compare(strategy, queries.directory())));
            }
            return lines;
        });
    }

    /** The differences, and the strategies that {@link CellApply#apply(boolean, boolean)} would start and stop. */
    public List<String> plan(boolean prune, boolean startsStopped) throws IOException {
        final List<String> lines = new ArrayList<>(differences());
        final Directory directory = commands.directory();
        cell.strategies().stream()
                .filter(each -> each.start() && CellApply.mayStart(directory.findStrategy(each.id()), startsStopped))
                .forEach(each -> lines.add(each.name() + ": start"));
        for (final CellConfig.Strategy strategy : cell.strategies()) {
            lines.addAll(new RemovedShards(commands, strategy).plan());
        }
        if (prune) {
            new RemovedStrategies(directory, cell).names().forEach(name -> lines.add(name + ": stop"));
        }
        return lines;
    }

    /** A value can be valid only for a new version of a strategy, so an invalid one does not end the comparison. */
    private static List<String> orError(String subject, Supplier<List<String>> comparison) {
        try {
            return comparison.get();
        } catch (InvalidCommandException e) {
            return List.of(subject + ": " + e.explanation());
        }
    }

    private List<String> compare(CellConfig.Shard shard, Directory directory) {
        final Directory.Shard known = directory.findShard(shard.id());
        if (known == null || known.accountId() != shard.accountId() || known.instrumentId() != shard.instrumentId()) {
            return List.of("shard %d: %s → instrument %d in account %d"
                    .formatted(
                            shard.id(),
                            known == null ? "none" : known.name(),
                            shard.instrumentId(),
                            shard.accountId()));
        }
        final List<String> lines = new ArrayList<>(commands.validator().changes(CellApply.limitsOf(shard)));
        CellApply.optionalLimitsOf(shard)
                .forEach(limit -> lines.addAll(commands.validator().changes(limit)));
        return lines;
    }

    private List<String> compare(CellConfig.Strategy strategy, Directory directory) {
        final Directory.Strategy known = directory.findStrategy(strategy.id());
        if (known == null
                || !known.name().equals(strategy.name())
                || known.shardId() != strategy.shardId()
                || !StrategyVersions.areVersions(known.kind(), strategy.kind())) {
            return List.of("strategy %d: %s → %s, %s on shards %s"
                    .formatted(
                            strategy.id(),
                            known == null ? "none" : known.name() + ", " + known.kind(),
                            strategy.name(),
                            strategy.kind(),
                            strategy.shardIds()));
        }
        return strategy.parameters().entrySet().stream()
                .map(each -> commands.validator()
                        .validate(new SetParameter(
                                directory.strategyReference(strategy.id()), each.getKey(), each.getValue())))
                .filter(change -> !change.summary().endsWith(" " + change.value() + " → " + change.value()))
                .map(ValidCommand::summary)
                .toList();
    }

    /** One line if the file's leverage has not been requested, or the venue has another. */
    static List<String> leverage(ClusterQueries queries, CellConfig.Shard shard) {
        final SetLeverage wanted = shard.leverage();
        if (wanted == null) {
            return List.of();
        }
        final Directory.Shard known = queries.directory().findShard(shard.id());
        final MarginStatus status = known != null && queries.hasMargins() ? queries.margin(known) : null;
        final boolean isSet = status != null
                && !status.differs()
                && status.wantedMode() == wanted.mode()
                && Integer.toString(status.wantedLeverage()).equals(wanted.leverage());
        return isSet
                ? List.of()
                : List.of("shard %d: %s → %s margin, leverage %s"
                        .formatted(
                                shard.id(), status == null ? "none" : status.text(), wanted.mode(), wanted.leverage()));
    }
}
