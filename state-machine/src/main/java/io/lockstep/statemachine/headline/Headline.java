package io.lockstep.statemachine.headline;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.outbox.Account;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Whether each strategy can open a trade now.
 *
 * @param canTrade for all strategies that are not stopped
 * @param text begins with the environment
 * @param alerts a sentence for each hedged position that is unhedged or cannot be closed, and for entries that keep being rejected
 */
public record Headline(Verdict canTrade, String text, List<Line> strategies, List<String> alerts) {
    public Headline(Verdict canTrade, String text, List<Line> strategies) {
        this(canTrade, text, strategies, List.of());
    }

    public enum Verdict {
        YES,
        PARTLY,
        NO
    }

    /**
     * @param text a sentence, with each reason and its remedy
     * @param awaitsBot whether its bot is offline, starting or behind the market
     */
    public record Line(String name, Verdict canTrade, boolean isStopped, String text, boolean awaitsBot) {}

    /** @param blockedAccounts those whose gateway reports that it sends no orders, which the log does not record */
    public static Headline of(VenueEnvironment environment, List<ShardGroup> groups, Set<Integer> blockedAccounts) {
        final List<Line> lines = partition(
                        groups.stream()
                                .map(each -> blockedAccounts.contains(each.accountId()) ? each.withoutGateway() : each),
                        ShardGroup::strategy)
                .map(Headline::line)
                .toList();
        final List<Line> started =
                lines.stream().filter(each -> !each.isStopped()).toList();
        final long able =
                started.stream().filter(each -> each.canTrade() != Verdict.NO).count();
        final long partly = started.stream()
                .filter(each -> each.canTrade() == Verdict.PARTLY)
                .count();
        if (able == 0) {
            return new Headline(
                    Verdict.NO,
                    environment + (lines.isEmpty() ? ": no strategy is defined" : ": NO STRATEGY CAN TRADE"),
                    lines);
        }
        return new Headline(
                able == started.size() && partly == 0 ? Verdict.YES : Verdict.PARTLY,
                environment + ": "
                        + (lines.size() == 1 ? lines.getFirst().name() : able + " of " + lines.size() + " strategies")
                        + " can trade" + (partly == 0 ? "" : ", but not on all markets"),
                lines);
    }

    /** Adds the problems that exist whether or not a strategy runs. The others are {@link Obstacle}s. */
    public Headline with(List<HedgeProblem> problems) {
        final String unhedged = problems.stream()
                .filter(each -> each.kind() == HedgeProblem.Kind.UNHEDGED)
                .map(each -> NetPosition.text(each.imbalance(), each.coin()))
                .collect(Collectors.joining(", "));
        return new Headline(
                canTrade,
                unhedged.isEmpty() ? text : text + ". UNHEDGED: " + unhedged,
                strategies,
                problems.stream()
                        .filter(each -> each.kind() == HedgeProblem.Kind.UNHEDGED
                                || each.kind() == HedgeProblem.Kind.EXIT_BLOCKED)
                        .map(each -> each.title() + ". " + each.detail())
                        .toList());
    }

    /** Past rejections leave the verdict as it is, because the next entry may pass. */
    Headline withRejected(List<RejectedEntries> entries) {
        return entries.isEmpty()
                ? this
                : new Headline(
                        canTrade,
                        text + ". ENTRIES REJECTED: "
                                + Obstacle.list(entries.stream()
                                        .map(RejectedEntries::strategy)
                                        .distinct()
                                        .toList()),
                        strategies,
                        Stream.concat(alerts.stream(), entries.stream().map(RejectedEntries::text))
                                .toList());
    }

    /** For a cell whose state cannot be read. */
    public static Headline unknown(VenueEnvironment environment, String text) {
        return new Headline(Verdict.NO, environment + ": " + text, List.of());
    }

    /** The most real environment that a gateway has recorded for any account. */
    public static VenueEnvironment environment(EngineState state) {
        return IntStream.range(0, state.accounts().end())
                .mapToObj(state.accounts()::find)
                .filter(Objects::nonNull)
                .map(Account::environment)
                .max(Comparator.naturalOrder())
                .orElse(VenueEnvironment.UNKNOWN);
    }

    /** The text, the alerts, and the text of each strategy that it does not describe in full. */
    public List<String> lines() {
        return Stream.concat(
                        Stream.concat(Stream.of(text), alerts.stream()),
                        strategies.stream()
                                .filter(each -> strategies.size() > 1 || each.canTrade() != Verdict.YES)
                                .map(Line::text))
                .toList();
    }

    private static Line line(List<ShardGroup> groups) {
        final String name = groups.getFirst().strategy();
        final List<ShardGroup> blocked =
                groups.stream().filter(each -> each.obstacle() != Obstacle.NONE).toList();
        if (blocked.isEmpty()) {
            return new Line(name, Verdict.YES, false, name + " can trade", false);
        }
        final int open = count(groups) - count(blocked);
        final String reasons = partition(blocked.stream(), ShardGroup::obstacle)
                .map(same -> same.getFirst()
                        .obstacle()
                        .explain(
                                same.stream()
                                        .map(ShardGroup::subject)
                                        .distinct()
                                        .toList(),
                                same.getFirst().changeId()))
                .collect(Collectors.joining("; "));
        return open == 0
                ? new Line(
                        name,
                        Verdict.NO,
                        blocked.getFirst().obstacle().isStop(),
                        name + " cannot trade: " + reasons,
                        blocked.getFirst().obstacle().awaitsBot())
                : new Line(
                        name,
                        Verdict.PARTLY,
                        false,
                        name + " can trade on " + open + " of " + count(groups) + " markets: " + reasons,
                        false);
    }

    private static int count(List<ShardGroup> groups) {
        return groups.stream().mapToInt(ShardGroup::count).sum();
    }

    private static Stream<List<ShardGroup>> partition(Stream<ShardGroup> groups, Function<ShardGroup, Object> key) {
        return groups.collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList())).values().stream();
    }
}
