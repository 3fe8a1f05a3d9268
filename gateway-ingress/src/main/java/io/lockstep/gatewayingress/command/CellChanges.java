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
import java.util.stream.Collectors;

/** Compares the section {@code cell} with the engine, and changes nothing. */
public final class CellChanges {
    private final Commands commands;
    private final CellConfig cell;

    public CellChanges(Commands commands, CellConfig cell) {
        this.commands = commands;
        this.cell = cell;
    }

    /** A line for each shard, limit, strategy and parameter that differs, in the names for people. */
    public List<String> differences() throws IOException {
        commands.plan(cell.markets());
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
            return lines.stream().map(commands.names()::in).toList();
        });
    }

    /** The differences, and the strategies that {@link CellApply#apply(boolean, boolean)} would start and stop. */
    public List<String> plan(boolean prune, boolean startsStopped) throws IOException {
        final List<String> lines = new ArrayList<>();
        final List<String> differences = differences();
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
        lines.replaceAll(commands.names()::in);
        lines.addAll(0, differences);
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
        if (known == null) {
            return List.of("add shard " + shard.id());
        } else if (known.accountId() != shard.accountId() || known.instrumentId() != shard.instrumentId()) {
            return List.of("%s: change to instrument %d in account %d"
                    .formatted(known.name(), shard.instrumentId(), shard.accountId()));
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
            return List.of("%s %s, a %s on %s"
                    .formatted(
                            known == null ? "add" : "replace " + known.name() + ", a " + known.kind() + ", with",
                            strategy.name(),
                            strategy.kind(),
                            strategy.shardIds().stream()
                                    .map(id -> "shard " + id)
                                    .collect(Collectors.joining(" and "))));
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
