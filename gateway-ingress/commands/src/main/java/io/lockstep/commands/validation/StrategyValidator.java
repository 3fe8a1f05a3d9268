package io.lockstep.commands.validation;

import io.lockstep.codecs.Unit;
import io.lockstep.codecs.log.PortfolioDefinedEncoder;
import io.lockstep.codecs.log.PositionAssignedEncoder;
import io.lockstep.codecs.log.StrategyCommandEncoder;
import io.lockstep.codecs.log.StrategyDefinedEncoder;
import io.lockstep.codecs.log.StrategyParameterSetEncoder;
import io.lockstep.commands.AssignPosition;
import io.lockstep.commands.ControlStrategy;
import io.lockstep.commands.DefineStrategy;
import io.lockstep.commands.InvalidCommandException;
import io.lockstep.commands.SetParameter;
import io.lockstep.commands.cell.CellQueries;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.input.CommandEncoder;
import io.lockstep.commands.input.LogInput;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.hook.HookStrategy;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.StrategyAction;
import io.lockstep.statemachine.engine.strategy.arbitrage.PairStrategy;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Validates the commands that define, control and configure strategies. */
final class StrategyValidator {
    private static final int MAX_NAME_LENGTH = StrategyDefinedEncoder.nameLength();

    private final CellQueries cell;
    private final Arguments arguments;

    StrategyValidator(CellQueries cell, Arguments arguments) {
        this.cell = cell;
        this.arguments = arguments;
    }

    ValidCommand define(DefineStrategy define) {
        final Directory directory = cell.directory();
        final int id = arguments.id("id", define.id());
        final String name = name("name", define.name());
        final String kind = name("kind", define.kind());
        final List<Directory.Shard> shards = shards(directory, define);
        for (final Directory.Strategy known : directory.strategies()) {
            if (known.id() == id && !known.name().equals(name)) {
                throw InvalidCommandException.rejected(
                        RejectReason.CONFLICTING_DEFINITION,
                        "strategy " + id + " is already " + known.name(),
                        "Choose an unused number.");
            } else if (known.id() != id && known.name().equalsIgnoreCase(name)) {
                arguments.warn("strategy " + known.id() + " is also named " + known.name()
                        + ". Refer to both by their numbers.");
            }
        }
        return ValidCommand.of(
                        encodeDefineStrategy(
                                id,
                                name,
                                kind,
                                shards.stream().map(Directory.Shard::id).toList()),
                        "definition of strategy " + name,
                        "strategy " + id + " is " + name + ", a " + kind + " on "
                                + shards.getFirst().name()
                                + (shards.size() > 2 ? " and " + (shards.size() - 1) + " more shards" : ""))
                .withRemedy(
                        RejectReason.UNKNOWN_STRATEGY,
                        PairStrategy.isKind(kind)
                                ? HedgeMessages.pairRule(kind, shards, directory.level())
                                : unknownKind(kind))
                .withRemedy(RejectReason.INVALID_VALUE, "Only a portfolio strategy can have more than two shards.")
                .withRemedy(
                        RejectReason.WRONG_STATE,
                        "Stop the strategy before changing its version. A portfolio strategy need not be stopped, but must keep each shard on which it has a position or an order.");
    }

    private List<Directory.Shard> shards(Directory directory, DefineStrategy define) {
        final String other = define.otherShard();
        final List<Directory.Shard> shards = Stream.of(
                        (define.shard() + (other == null ? "" : "," + other)).split(",", -1))
                .map(each -> directory.shard(each.strip()))
                .toList();
        if (shards.size() > StrategyPortfolio.MAX_LEGS) {
            throw arguments.invalid(
                    "shard",
                    "must list at most " + StrategyPortfolio.MAX_LEGS + " shards, but lists " + shards.size(),
                    "Split the portfolio.");
        }
        if (other == null && Set.copyOf(shards).size() < shards.size()) {
            throw arguments.invalid("shard", "lists a shard twice: " + define.shard(), "List each shard once.");
        }
        return shards;
    }

    private String name(String field, String text) {
        if (text.isEmpty() || text.length() > MAX_NAME_LENGTH || !text.matches("\\p{Print}+")) {
            throw arguments.invalid(
                    field,
                    "must have 1 to " + MAX_NAME_LENGTH + " ASCII characters, but is \"" + text + '"',
                    "Choose another name.");
        }
        return text;
    }

    private static String unknownKind(String kind) {
        return Strategies.isOfJar(kind)
                ? kind
                        + " cannot trade on this shard (its constructor threw an exception, or the shards of a portfolio settle in different assets), or the cell's behaviour level is too"
                        + " low: run lockstep command upgrade."
                : "There is no strategy " + kind
                        + " for these shards. If it is your own, upload it with lockstep strategy deploy FILE.jar.";
    }

    ValidCommand control(ControlStrategy control) {
        final Directory.Strategy strategy = cell.directory().strategy(control.strategy());
        if (arguments.isStrict() && control.action() == StrategyAction.START && strategy.isStopped()) {
            requireOwnCapital(strategy);
        } else if (control.action() == StrategyAction.FORCE_EXIT || control.action() == StrategyAction.GRACEFUL_EXIT) {
            HedgeMessages.exitWarnings(cell, strategy, control.action() == StrategyAction.FORCE_EXIT)
                    .forEach(arguments::warn);
        }
        final String action = switch (control.action()) {
            case GRACEFUL_EXIT -> "exit";
            case FORCE_EXIT -> "exit at market";
            default -> control.action().name().toLowerCase(Locale.ROOT);
        };
        return ValidCommand.of(
                        encodeControlStrategy(strategy, control.action()),
                        action + " of " + strategy.name(),
                        strategy.name() + ": " + action + " accepted")
                .withRemedy(
                        RejectReason.WRONG_STATE,
                        "Check the strategy's current state."
                                + (cell.directory().level() < Behaviour.OWNED_POSITIONS.level()
                                                && (control.action() == StrategyAction.FORCE_EXIT
                                                        || control.action() == StrategyAction.GRACEFUL_EXIT)
                                        ? " If another tick strategy trades its shard, stop that one first, or close the shard."
                                        : ""));
    }

    /** Two portfolio strategies without the parameter would each spend all the cash of their account. */
    private void requireOwnCapital(Directory.Strategy starting) {
        final Directory directory = cell.directory();
        final int accountId = directory.shard(starting.shardId()).accountId();
        final List<Directory.Strategy> sharing = directory.strategies().stream()
                .filter(each -> each.id() == starting.id() || !each.isStopped())
                .filter(each -> directory.shard(each.shardId()).accountId() == accountId)
                .filter(each -> capital(each).isPresent())
                .toList();
        final List<String> names = sharing.stream()
                .filter(each -> capital(each).orElseThrow() == 0)
                .map(Directory.Strategy::name)
                .toList();
        if (sharing.size() > 1 && sharing.contains(starting) && !names.isEmpty()) {
            throw InvalidCommandException.rejected(
                    RejectReason.INVALID_VALUE,
                    starting.name() + " would share account " + accountId + ", and " + String.join(" and ", names)
                            + " would count all of its cash",
                    "Give each strategy its part in the parameter capital.");
        }
    }

    /** Empty for a tick strategy, and for a hook, whose signals have their own sizes. */
    private Optional<Long> capital(Directory.Strategy strategy) {
        return cell.parameters(strategy).stream()
                .filter(each -> each.name().equals("capital" + Unit.DECIMAL_SUFFIX)
                        && !strategy.kind().equals(HookStrategy.KIND))
                .map(CellQueries.Parameter::value)
                .findFirst();
    }

    ValidCommand assign(AssignPosition assign) {
        final Directory directory = cell.directory();
        if (directory.level() < Behaviour.RECOVERED_OWNERS.level()) {
            throw Arguments.needsLevel("assigning a position", Behaviour.RECOVERED_OWNERS.level(), directory);
        }
        final Directory.Shard shard = directory.shard(assign.shard());
        final int toId = directory.ownerId(assign.to());
        final long lots = arguments.positiveOrAbsent("quantity", assign.quantity(), shard.quantities());
        final long stopTicks = arguments.positiveOrAbsent("stop", assign.stop(), shard.prices());
        if (stopTicks != 0 && toId == SyntheticOrder.NO_STRATEGY) {
            throw arguments.invalid("stop", "applies only to a strategy's position", "Submit a stop order instead.");
        }
        final String what = (lots == 0 ? "the position" : shard.quantityText(lots)) + " on " + shard.name();
        return ValidCommand.of(
                        encodeAssignPosition(shard, directory.ownerId(assign.from()), toId, lots, stopTicks),
                        "assigning " + what,
                        what + " now belongs to " + assign.to())
                .withRemedy(
                        RejectReason.UNKNOWN_STRATEGY,
                        "Name a strategy or bot of this shard, or unassigned. A tick strategy needs behaviour level 9.")
                .withRemedy(
                        RejectReason.INVALID_VALUE,
                        "The quantity must not exceed the holder's position, or leave a portfolio or bot short on spot.")
                .withRemedy(
                        RejectReason.WRONG_STATE,
                        "The holder needs a position that no order is closing. Below behaviour level 9, it must be UNOWNED.");
    }

    ValidCommand parameter(SetParameter set) {
        final Directory directory = cell.directory();
        final Directory.Strategy strategy = directory.strategy(set.strategy());
        final CellQueries.Parameter parameter = find(strategy, set.parameter());
        final String name = Unit.plainName(parameter.name());
        final Unit unit = directory.shard(strategy.shardId()).unit(parameter.name());
        final long value = arguments.setting("value", name, set.value(), unit, Long.MIN_VALUE, Long.MAX_VALUE);
        if (value < parameter.min() || value > parameter.max()) {
            throw InvalidCommandException.rejected(
                    RejectReason.INVALID_VALUE,
                    name + " of " + strategy.name() + " must be between " + unit.format(parameter.min()) + " and "
                            + unit.format(parameter.max()) + ", but is " + unit.format(value),
                    "Choose a value in that range.");
        }
        return ValidCommand.of(
                        encodeParameter(strategy, parameter.name(), value),
                        name + " of " + strategy.name(),
                        strategy.name() + ": " + name + " " + unit.format(parameter.value()) + " → "
                                + unit.format(value))
                .withValue(unit.format(value));
    }

    /** Letter case matters only between two parameters that differ in nothing else. */
    private CellQueries.Parameter find(Directory.Strategy strategy, String name) {
        final List<CellQueries.Parameter> parameters = cell.parameters(strategy);
        return parameters.stream()
                .filter(each -> Unit.plainName(each.name()).equalsIgnoreCase(Unit.plainName(name)))
                .min(Comparator.comparing(each -> !each.name().equals(name)))
                .orElseThrow(() -> InvalidCommandException.rejected(
                        RejectReason.UNKNOWN_PARAMETER,
                        strategy.name() + " has no parameter " + name,
                        parameters.isEmpty()
                                ? "It has no parameters at all."
                                : "Use one of "
                                        + parameters.stream()
                                                .map(each -> Unit.plainName(each.name()))
                                                .toList() + "."));
    }

    private static LogInput encodeAssignPosition(
            Directory.Shard shard, int fromId, int toId, long lots, long stopTicks) {
        return writer -> writer.begin(new PositionAssignedEncoder())
                .shardId(shard.id())
                .fromStrategyId(fromId)
                .toStrategyId(toId)
                .quantityLots(lots)
                .stopTicks(stopTicks)
                .target(shard.digest());
    }

    /** One or two shards use the older message, which every behaviour level accepts. */
    private static LogInput encodeDefineStrategy(int strategyId, String name, String kind, List<Integer> shardIds) {
        if (shardIds.size() > 2) {
            return writer -> {
                final PortfolioDefinedEncoder message = writer.begin(new PortfolioDefinedEncoder())
                        .strategyId(strategyId)
                        .kind(kind)
                        .name(name);
                final PortfolioDefinedEncoder.ShardsEncoder shards = message.shardsCount(shardIds.size());
                shardIds.forEach(id -> shards.next().shardId(id));
                return message;
            };
        }
        final int shardId = shardIds.getFirst();
        final int otherShardId = shardIds.size() == 2 ? shardIds.getLast() : Directory.NO_SHARD;
        return writer -> writer.begin(new StrategyDefinedEncoder())
                .strategyId(strategyId)
                .shardId(shardId)
                .otherShardId(otherShardId)
                .kind(kind)
                .name(name);
    }

    private static LogInput encodeControlStrategy(Directory.Strategy strategy, StrategyAction action) {
        return writer -> writer.begin(new StrategyCommandEncoder())
                .strategyId(strategy.id())
                .action(CommandEncoder.wire(io.lockstep.codecs.log.StrategyAction.class, action))
                .target(strategy.digest());
    }

    private static LogInput encodeParameter(Directory.Strategy strategy, String name, long value) {
        return writer -> writer.begin(new StrategyParameterSetEncoder())
                .strategyId(strategy.id())
                .value(value)
                .parameter(name)
                .target(strategy.digest());
    }
}
