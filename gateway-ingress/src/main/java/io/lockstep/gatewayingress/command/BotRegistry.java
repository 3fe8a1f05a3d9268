package io.lockstep.gatewayingress.command;

import io.lockstep.commands.ControlStrategy;
import io.lockstep.commands.cell.Directory;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.bot.BotKind;
import io.lockstep.statemachine.engine.strategy.StrategyAction;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Defines a bot as a strategy of a running cell, under its name, and prepares it for trading. */
public final class BotRegistry {

    private static final int MAX_TRIES = 5;

    private final Commands commands;

    public BotRegistry(Commands commands) {
        this.commands = commands;
    }

    /** @param accounts empty for all */
    public List<Directory.Shard> shards(List<Integer> accounts) throws IOException {
        final List<Directory.Shard> shards = commands.directory().shards().stream()
                .filter(shard -> accounts.isEmpty() || accounts.contains(shard.accountId()))
                .toList();
        if (shards.isEmpty()) {
            throw new IOException("the cell has no shard" + (accounts.isEmpty() ? "" : " on the accounts " + accounts)
                    + ": add one to the cell file, and run lockstep apply");
        }
        return shards;
    }

    /** Empty if the log has no such bot. */
    public List<Directory.Shard> shardsOf(String name) throws IOException {
        final PortfolioLegs portfolios = new PortfolioLegs(commands);
        final Directory.Strategy known = portfolios.find(name);
        return known == null
                ? List.of()
                : portfolios.shardIds(known).stream()
                        .map(commands.directory()::shard)
                        .toList();
    }

    public static String names(List<Directory.Shard> shards) {
        return shards.stream().map(Directory.Shard::name).collect(Collectors.joining(", "));
    }

    /**
     * Returns null if no strategy has this name.
     *
     * @throws IOException if a strategy that is not a bot has it
     */
    public Directory.@Nullable Strategy find(String name) throws IOException {
        final Directory directory = commands.query(queries -> {
            queries.forgetDirectory();
            return queries.directory();
        });
        if (directory.level() < Behaviour.BOTS_AND_CALCULATIONS.level()) {
            throw new IOException("bots need behaviour level " + Behaviour.BOTS_AND_CALCULATIONS.level()
                    + ", but the cell is at " + directory.level() + ": run lockstep command upgrade");
        }
        final Directory.Strategy known = directory.strategies().stream()
                .filter(each -> each.name().equalsIgnoreCase(name))
                .findFirst()
                .orElse(null);
        if (known != null && !BotKind.isBot(known.kind())) {
            throw new IOException("the cell's strategy " + known.name() + " is a " + known.kind()
                    + ", not a bot: choose another name with --name");
        }
        return known;
    }

    /** Defines the bot, or gives an existing one these time frames and shards. A new one is stopped. */
    public CellConfig.Strategy define(String name, String kind, List<Directory.Shard> shards) throws IOException {
        if (kind.length() > BotKind.MAX_LENGTH) {
            throw new IOException("the bot's time frames must fit into " + BotKind.MAX_LENGTH + " characters, but are "
                    + kind + ": use fewer, or give them the same warm-up");
        }
        for (int tries = 1; ; tries++) {
            final Directory.Strategy known = find(name);
            final int id = known == null ? commands.directory().freeStrategyId(name) : known.id();
            final String exactName = known == null ? name : known.name();
            try {
                final List<Integer> shardIds = new PortfolioLegs(commands).define(id, exactName, kind, shards);
                return new CellConfig.Strategy(id, exactName, kind, shardIds, true, Map.of());
            } catch (RejectedCommandException e) {
                if (e.reason() == RejectReason.UNKNOWN_STRATEGY) {
                    throw new IOException(
                            "a bot's instruments must be spot or linear contracts that settle in one asset, but are "
                                    + names(shards) + ": list its symbols",
                            e);
                } else if (e.reason() != RejectReason.CONFLICTING_DEFINITION || tries == MAX_TRIES) {
                    throw e; // otherwise another new bot has just taken the id
                }
            }
        }
    }

    /** Like {@link #define}, but appends the bot's former shards on which it still has a position or an order. */
    public CellConfig.Strategy redefine(int id, String name, String kind, List<Directory.Shard> listed)
            throws IOException {
        return OpenLegs.keep(commands, id, listed, shards -> define(name, kind, shards));
    }

    public boolean hasPosition(Directory.Strategy bot) throws IOException {
        return commands.query(cell -> cell.legs(bot.id(), 1)).stream().anyMatch(leg -> leg.positionLots() != 0);
    }

    public void set(CellConfig.Strategy bot, String parameter, String value) throws IOException {
        commands.set(commands.directory().strategyReference(bot.id()), parameter, value);
    }

    /** Writes the history that the bot lacks into the log, and returns lines for the user. */
    public List<String> warmUp(CellConfig.Strategy bot, HistorySource history) throws IOException {
        return WarmUp.run(commands, history, bot).stream().map(String::strip).toList();
    }

    /**
     * Does nothing unless the strategy is stopped or faulted.
     *
     * @param isStrict whether strategies that share its account need the parameter {@code capital}
     */
    public void start(CellConfig.Strategy bot, boolean isStrict) throws IOException {
        new Commands(commands.desk(), commands.timeoutNs(), Confirmation.unavailable(), isStrict)
                .executeIfApplicable(
                        new ControlStrategy(commands.directory().strategyReference(bot.id()), StrategyAction.START));
    }
}
