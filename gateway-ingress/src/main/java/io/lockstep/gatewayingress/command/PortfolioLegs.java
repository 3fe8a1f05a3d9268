package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.outbox.StateCause;
import io.lockstep.commands.DefineStrategy;
import io.lockstep.commands.Retire;
import io.lockstep.commands.cell.Directory;
import io.lockstep.statemachine.engine.RejectReason;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads and changes the shards of a running bot or portfolio strategy. */
public record PortfolioLegs(Commands commands) {
    /** As the log has it now. */
    public Directory.@Nullable Strategy find(String name) throws IOException {
        return commands.query(cell -> {
                    cell.forgetDirectory();
                    return cell.directory().strategies().stream()
                            .filter(each -> each.name().equalsIgnoreCase(name) && cell.isPortfolio(each))
                            .findFirst();
                })
                .orElse(null);
    }

    public Directory.Strategy require(String name) throws IOException {
        final Directory.Strategy known = find(name);
        if (known == null) {
            throw new IOException("the cell has no portfolio strategy " + name + ": run lockstep apply");
        }
        return known;
    }

    public List<Integer> shardIds(Directory.Strategy strategy) throws IOException {
        return commands.query(cell -> cell.legs(strategy.id(), 1)).stream()
                .map(LegStatus::shardId)
                .toList();
    }

    /** Whether the cell is halted because its log may have lost records. */
    public boolean mayBeLost() throws IOException {
        return commands.query(cell -> cell.riskStatus()).restricted().stream()
                .anyMatch(scope -> scope.cause() == StateCause.LOG_LOSS);
    }

    public CellConfig.Instrument instrument(Directory.Shard shard) throws IOException {
        final DirectoryReader.Instrument known = commands.query(cell -> cell.findInstrument(shard.instrumentId()))
                .orElseThrow();
        return new CellConfig.Instrument(
                shard.instrumentId(), Venue.valueOf(known.venue().name()), known.symbol());
    }

    /** Whether the log has another instrument under this id, even without a shard. */
    public boolean isIdTaken(CellConfig.Instrument wanted) throws IOException {
        return commands.query(cell -> cell.findInstrument(wanted.id()))
                .filter(known -> !known.symbol().equals(wanted.symbol())
                        || !known.venue().name().equals(wanted.venue().name()))
                .isPresent();
    }

    /** Returns the ids of the shards. */
    public List<Integer> define(int id, String name, String kind, List<Directory.Shard> shards) throws IOException {
        final List<Integer> ids = shards.stream().map(Directory.Shard::id).toList();
        final String list = ids.stream().map(String::valueOf).collect(Collectors.joining(","));
        commands.execute(new DefineStrategy(Integer.toString(id), name, kind, list, null));
        return ids;
    }

    /** Returns the listed shards, followed by the former ones that still have a position or an order. */
    public List<Integer> redefine(Directory.Strategy strategy, List<Integer> listed) throws IOException {
        return OpenLegs.keep(
                commands,
                strategy.id(),
                listed.stream().map(commands.directory()::shard).toList(),
                shards -> define(strategy.id(), strategy.name(), strategy.kind(), shards));
    }

    /** Returns false if the shard still has a position, an order or a strategy. */
    public boolean retire(int shardId) throws IOException {
        try {
            if (commands.directory().findShard(shardId) != null) {
                commands.execute(new Retire(Integer.toString(shardId), null));
            }
            return true;
        } catch (RejectedCommandException e) {
            if (e.reason() != RejectReason.IN_USE) {
                throw e;
            }
            return false;
        }
    }

    /** Writes the history that the shards lack into the log, and returns lines for the user. */
    public List<String> warmUp(Directory.Strategy strategy, List<Integer> shardIds, HistorySource history)
            throws IOException {
        return new BotRegistry(commands)
                .warmUp(
                        new CellConfig.Strategy(
                                strategy.id(), strategy.name(), strategy.kind(), shardIds, false, Map.of()),
                        history);
    }
}
