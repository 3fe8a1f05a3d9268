package io.lockstep.cell.deploy.trading;

import io.lockstep.bots.run.BotDefinition;
import io.lockstep.commands.cell.Directory;
import io.lockstep.gatewayingress.command.BotRegistry;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.gatewayingress.command.PortfolioLegs;
import io.lockstep.gatewayingress.command.SelectedPairs;
import io.lockstep.history.pairs.PairRule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The part of {@code apply} that begins and ends pair lists. {@link PairSelector} then selects their pairs. */
final class PairListChanges {
    private final Trading trading;
    private final Commands commands;
    private final PortfolioLegs portfolios;
    private final List<AppliedPairList> before;
    private final List<AppliedPairList> after;

    PairListChanges(Trading trading, Commands commands, List<AppliedPairList> after) throws IOException {
        this.trading = trading;
        this.commands = commands;
        this.after = after;
        portfolios = new PortfolioLegs(commands);
        before = AppliedPairList.read(trading.deployment().file());
        if (!after.isEmpty()) {
            SelectedPairs.requireLevel(commands.directory());
        }
    }

    List<String> lines() {
        return Stream.concat(
                        after.stream()
                                .filter(list -> !before.contains(list))
                                .map(list -> list.strategy() + ": select its pairs by "
                                        + PairRule.parse(list.rule()).summary()),
                        ended().map(name -> name + ": end its pair list"))
                .toList();
    }

    private Stream<String> ended() {
        return before.stream()
                .map(AppliedPairList::strategy)
                .filter(name -> after.stream().noneMatch(list -> list.strategy().equals(name)))
                .filter(name -> trading.strategies().stream()
                        .anyMatch(each -> each.name().equals(name)));
    }

    /** Adds the pairs that are selected now, so that they get new limits too, and a Java strategy keeps them. */
    CellConfig withSelected(CellConfig cell) throws IOException {
        final Map<Integer, CellConfig.Shard> shards = new LinkedHashMap<>();
        cell.shards().forEach(each -> shards.put(each.id(), each));
        final List<CellConfig.Strategy> strategies = new ArrayList<>(cell.strategies());
        for (final AppliedPairList list : after) {
            final Directory.Strategy known = portfolios.find(list.strategy());
            final Set<Integer> ids = new LinkedHashSet<>(list.shardIds());
            for (final int id : known == null ? List.<Integer>of() : portfolios.shardIds(known)) {
                final CellConfig.Shard shard = list.shard(cell, id);
                // The list may have moved to another market.
                if (commands.directory().shard(id).accountId() == shard.accountId()) {
                    shards.putIfAbsent(id, shard);
                    ids.add(id);
                }
            }
            strategies.replaceAll(each -> each.name().equals(list.strategy())
                    ? new CellConfig.Strategy(
                            each.id(), each.name(), each.kind(), List.copyOf(ids), each.start(), each.parameters())
                    : each);
        }
        return new CellConfig(cell.instruments(), List.copyOf(shards.values()), strategies, cell.limits());
    }

    /** Gives each new list an empty selection, so that its strategy opens no trade before the first real one. */
    void begin(CellConfig cell, Set<String> skipped) throws IOException {
        for (final AppliedPairList list : without(skipped)) {
            final Directory.Strategy known = portfolios.find(list.strategy());
            if (known == null
                    || before.stream().noneMatch(each -> each.strategy().equals(list.strategy()))) {
                new SelectedPairs(PairRule.parse(list.rule()).summary(), 0, 1, List.of())
                        .send(commands.desk(), known == null ? define(list, cell) : known.id());
            }
        }
    }

    List<AppliedPairList> without(Set<String> strategies) {
        return after.stream()
                .filter(list -> !strategies.contains(list.strategy()))
                .toList();
    }

    private int define(AppliedPairList list, CellConfig cell) throws IOException {
        final List<Directory.Shard> shards =
                list.shardIds().stream().map(commands.directory()::shard).toList();
        for (final ListedStrategy.Bot bot : trading.all(ListedStrategy.Bot.class)) {
            if (bot.name().equals(list.strategy())) {
                final String kind =
                        BotDefinition.of(bot.code().spec(), bot.name(), null).kind();
                return new BotRegistry(commands)
                        .define(bot.name(), kind, shards)
                        .id();
            }
        }
        final CellConfig.Strategy jar = cell.strategies().stream()
                .filter(each -> each.name().equals(list.strategy()))
                .findFirst()
                .orElseThrow();
        portfolios.define(jar.id(), jar.name(), jar.kind(), shards);
        return jar.id();
    }

    /** To be called once the strategies have their fixed pairs, or are about to restart with them. */
    void end(Set<String> skipped) throws IOException {
        for (final String name : ended().filter(each -> !skipped.contains(each)).toList()) {
            final Directory.Strategy known = portfolios.find(name);
            if (known != null) {
                SelectedPairs.NO_LIST.send(commands.desk(), known.id());
            }
        }
    }
}
