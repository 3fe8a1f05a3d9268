package io.lockstep.edge.telegram;

import io.lockstep.codecs.DisplayAmounts;
import io.lockstep.codecs.DisplayNames;
import io.lockstep.codecs.ShardName;
import io.lockstep.codecs.venue.QuantityUnit;
import io.lockstep.commands.CloseTrade;
import io.lockstep.commands.ControlStrategy;
import io.lockstep.commands.HaltEntries;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.cell.EngineQueries;
import io.lockstep.edge.api.CommandDesk;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import io.lockstep.edge.model.CommandResult;
import io.lockstep.edge.model.Decimal;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.model.OpenTrade;
import io.lockstep.edge.model.Summary;
import io.lockstep.edge.people.Person;
import io.lockstep.edge.view.Replica;
import io.lockstep.edge.view.Sections;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.protection.StopState;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.engine.strategy.StrategyAction;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.headline.HedgeLines;
import io.lockstep.statemachine.headline.TradingStatus;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.Names;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One cell's reports, and the only commands that Telegram can send to it. None adds a position, loosens a restriction or removes a stop. */
public final class CellControl {

    /** @param command throws {@link Problem} if it is rejected */
    record Action(String text, Function<Person, CommandResult> command) {}

    private record Trade(OpenTrade open) {
        boolean matches(String word) {
            final String shard = open.shard();
            // BTCUSDT.usdm must not match the trades of other exchanges.
            final boolean isQualified = word.contains(":") || word.contains("/");
            return Stream.of("all", open.owner(), shard, shard.replaceFirst("#.*", ""), shard.replaceFirst("\\..*", ""))
                            .anyMatch(word::equalsIgnoreCase)
                    || (isQualified
                            && !ShardName.select(word, List.of(shard), name -> name)
                                    .isEmpty());
        }

        String text() {
            return QuantityUnit.ofLabel(open.quantityAsset())
                            .text(new BigDecimal(open.quantity().text())) + " on " + open.shard() + " (" + open.owner()
                    + ")";
        }

        /** Equal for the legs of one hedged trade. */
        Object identity() {
            return Objects.requireNonNullElse(open.hedgedTrade(), open);
        }

        String pnl() {
            return open.pnl() == null
                    ? ""
                    : ", PnL " + rounded(open.pnl(), open.asset()) + " " + open.asset()
                            + (open.returnPercent() == null ? "" : " (" + open.returnPercent() + "%)");
        }

        String stop() {
            return (open.stop() == null ? "NO STOP" : "stop " + open.stop())
                    + (open.stopState() == StopState.PARTIAL ? " for only a part" : "")
                    + (open.problem() == null ? "" : ", NOT WORKING: " + open.problem())
                    + (open.isUnowned() ? ", owner unknown: assign or close it" : "");
        }
    }

    private final String prefix;
    private final Replica replica;
    private final Sections sections;
    private final CommandDesk desk;

    /** @param name empty if the edge serves only this cell */
    public CellControl(String name, Replica replica, Sections sections, CommandDesk desk) {
        prefix = name.isEmpty() ? "" : name + ": ";
        this.replica = replica;
        this.sections = sections;
        this.desk = desk;
    }

    private Summary summary() {
        return replica.ask(host -> sections.summary(host.state()));
    }

    private Stream<Trade> trades() {
        return replica.ask(host -> sections.openTrades(host.state())).stream().map(Trade::new);
    }

    /** A line that precedes each reply while the replica is behind; otherwise empty. */
    String staleWarning() {
        final long timeNs = replica.ask(host -> host.state().clock().nowNs());
        return replica.isBehind()
                ? prefix + "OUT OF DATE: the edge is replaying the log, or the cell is down. "
                        + (timeNs == 0
                                ? "It has no data yet.\n"
                                : "Its data is from " + Json.time(timeNs)
                                        + ", so trades and strategies may be missing.\n")
                : "";
    }

    /** PAPER, TESTNET or LIVE, with the cell's name if there are several. */
    String label() {
        return prefix + summary().mode();
    }

    /** An empty replica would read as an active cell without trades. */
    String report(Function<CellControl, String> text) {
        return replica.ask(EngineHost::inputCount) == 0 ? staleWarning() + label() : text.apply(this);
    }

    String status() {
        sections.members().refresh();
        final Summary summary = summary();
        final String stale = staleWarning();
        final List<String> lines = new ArrayList<>();
        lines.add(
                stale.isEmpty()
                        ? prefix + String.join("\n", summary.headline().lines())
                        : stale + label() + ": it is unknown whether any strategy can trade");
        final TradingStatus status = replica.ask(host -> TradingStatus.of(host.state()));
        status.restrictions().forEach(each -> lines.add(each.state() + ": " + each.scope()));
        Optional.ofNullable(summary.redundancy())
                .filter(each -> !each.problems().isEmpty())
                .ifPresent(each -> lines.addAll(each.lines()));
        lines.add("Open orders: " + summary.openOrders());
        final List<Trade> trades = trades().toList();
        lines.add("Open trades: "
                + trades.stream().map(Trade::identity).distinct().count());
        trades.stream()
                .filter(trade -> trade.open().stop() != null || !trade.open().isHedged())
                .forEach(trade -> lines.add(trade.text() + ", " + trade.stop() + trade.pnl()));
        lines.addAll(HedgeLines.of(List.of(), status.hedges()));
        status.warnings().forEach(warning -> lines.add("Warning: " + warning));
        return status.displayNames().in(String.join("\n", lines));
    }

    String profit() {
        final Summary summary = summary();
        return staleWarning()
                + label()
                + (summary.profit().isEmpty() ? ", no PnL yet" : ", PnL after fees and funding")
                + summary.profit().stream()
                        .map(each -> "\n" + each.pnl().asset() + ": "
                                + (each.todaySince() == null ? "today (UTC)" : "since " + each.todaySince()) + " "
                                + rounded(each.today(), each.pnl().asset()) + ", total "
                                + rounded(each.pnl().profit(), each.pnl().asset()) + ", of which unrealised "
                                + rounded(each.pnl().open(), each.pnl().asset()))
                        .collect(Collectors.joining());
    }

    private static String rounded(Decimal amount, String asset) {
        return amount.text().matches("-?[0-9.]+")
                ? DisplayAmounts.of(new BigDecimal(amount.text()), asset)
                : amount.text();
    }

    /** @param words a trade must match all of them */
    List<Action> close(List<String> words) {
        final DisplayNames names = replica.ask(host -> new Names(host.state()).forDisplay());
        return trades().filter(trade -> words.stream().allMatch(trade::matches))
                .map(trade -> action(
                        "close " + names.in(trade.text()) + " at market"
                                + (trade.open().hedgedTrade() == null ? "" : ", and with it the other leg"),
                        new CloseTrade(trade.open().shard(), trade.open().owner(), null, true)))
                .toList();
    }

    /** @param name empty for all */
    List<Action> pause(String name) {
        final Directory directory = new EngineQueries(replica::ask).directory();
        return directory.strategies().stream()
                .filter(each -> each.state() == StrategyState.RUNNING)
                .filter(each -> Stream.of("", "all", each.name()).anyMatch(name::equalsIgnoreCase))
                .map(each -> new Action(
                        prefix + "pause " + each.name(),
                        person -> withStopWarning(send(
                                person,
                                new ControlStrategy(directory.strategyReference(each.id()), StrategyAction.PAUSE)))))
                .toList();
    }

    List<Action> halt() {
        return List.of(new Action(
                prefix + "cancel all entries and reject new ones, until trading is resumed",
                person -> withStopWarning(restrict(person))));
    }

    /** A user who halts or pauses relies on the stops, so the reply warns if any does not work. */
    private CommandResult withStopWarning(CommandResult result) {
        return result.withPositions(
                null,
                trades().anyMatch(trade -> trade.open().problem() != null)
                        ? "Some stops are NOT WORKING: see /status."
                        : "");
    }

    private CommandResult restrict(Person person) {
        requireLevel();
        final CommandResult result = desk.halt(person, new HaltEntries(null, null, null));
        if (result.outcome() == CommandResult.Outcome.DONE
                && !replica.isBehind()
                && replica.ask(host -> host.state().scopes().total().state()) == TradingState.HALTED) {
            final boolean isKilled =
                    replica.ask(host -> host.state().scopes().total().suspendsExits());
            throw new Problem(
                            ProblemType.CONFLICT,
                            "trading is already HALTED"
                                    + (isKilled ? ", and the kill switch SUSPENDS ALL STOPS except backstops" : ""))
                    .withRemedy("It stays halted until an operator resumes it. See /status; /close still works.");
        }
        return result;
    }

    private Action action(String text, OperatorCommand command) {
        return new Action(prefix + text, person -> send(person, command));
    }

    private CommandResult send(Person person, OperatorCommand command) {
        requireLevel();
        return desk.send(person, command);
    }

    private void requireLevel() {
        if (!replica.ask(host -> host.state().levels().has(Behaviour.VISIBLE_PROTECTION))) {
            throw replica.isBehind()
                    ? Replica.notCurrent()
                    : new Problem(
                                    ProblemType.CONFLICT,
                                    "keeping the stops needs behaviour level " + Behaviour.VISIBLE_PROTECTION.level())
                            .withRemedy("Run lockstep command upgrade.");
        }
    }
}
