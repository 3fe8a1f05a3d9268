package io.lockstep.cell.deploy.trading;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.commands.cell.Directory;
import io.lockstep.gatewayingress.command.CellApply;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.gatewayingress.command.HistorySource;
import io.lockstep.gatewayingress.command.PortfolioLegs;
import io.lockstep.gatewayingress.command.SelectedPairs;
import io.lockstep.gatewayingress.command.UnservedInstruments;
import io.lockstep.history.pairs.PairRule;
import io.lockstep.history.pairs.Ticker;
import io.lockstep.process.VenueExposure;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.SelectedInstruments;
import io.lockstep.process.deployment.SelectedInstruments.Entry;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Brings a cell in line with one selection. Each step can be repeated, so the next update completes one that was interrupted. */
final class SelectionUpdate {
    /** The feed must subscribe to a new pair, and the paper venue must first reopen for it. */
    private static final long INSTRUMENT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    private static final Object FILE_LOCK = new Object();

    private final Deployment deployment;
    private final Commands commands;
    private final PortfolioLegs portfolios;
    private final Consumer<String> output;
    private final CellConfig cell;
    private final SelectedInstruments file;

    /** The instruments that are not in the section {@code cell}, by id. */
    private final NavigableMap<Integer, Entry> added = new TreeMap<>();

    private int nextId;

    SelectionUpdate(Deployment deployment, Commands commands, Consumer<String> output) throws IOException {
        this.deployment = deployment;
        this.commands = commands;
        this.output = output;
        portfolios = new PortfolioLegs(commands);
        cell = CellConfig.load(deployment.file(), List.of());
        file = SelectedInstruments.of(deployment);
        final var trading = ConfigFiles.loadPartly(Trading.SECTION, deployment.file());

        file.read().forEach(each -> added.put(each.id(), each));
        // Another machine may have selected them, or the file may be older than the log.
        for (final Directory.Shard shard : commands.directory().shards()) {
            if (!isFixed(shard.instrumentId()) && !added.containsKey(shard.instrumentId())) {
                add(portfolios.instrument(shard));
            }
        }
        nextId = trading.getInt("next-id");
    }

    /** Changes the file's current entries, which the lists of other exchanges change concurrently. The step must wait for no exchange. */
    private void edit(CellApply.Step step) throws IOException {
        synchronized (FILE_LOCK) {
            file.read().forEach(each -> added.put(each.id(), each));
            nextId = Math.max(nextId, added.isEmpty() ? 0 : added.lastKey() + 1);
            step.run();
            file.write(added.values());
        }
    }

    private boolean isFixed(int id) {
        return cell.instruments().stream().anyMatch(each -> each.id() == id);
    }

    private void add(CellConfig.Instrument instrument) {
        added.put(instrument.id(), new Entry(instrument.id(), instrument.venue(), instrument.symbol(), false));
    }

    /** Makes this machine's feed publish every instrument that has a shard. */
    void follow() throws IOException {
        edit(() -> {});
    }

    /**
     * Gives a strategy the shards that a restored log may have lost, under their former ids. The gateway then books their fills, and the
     * engine adopts their backstops. They are not selected, so the next selection drops those without a trade.
     *
     * @param exposure names the shards with an open order or a position, even if the file is lost too
     * @return whether the strategy has got a shard
     */
    boolean recover(AppliedPairList list, List<VenueExposure.Account> exposure) throws IOException {
        final CellConfig.Shard template = cell.shard(list.shardIds().getFirst());
        final Venue venue =
                portfolios.instrument(commands.directory().shard(template.id())).venue();
        final Set<Integer> lost = new LinkedHashSet<>();
        edit(() -> exposure.stream()
                .filter(account -> account.id() == template.accountId())
                .flatMap(account -> account.items().stream())
                .flatMap(item -> Stream.ofNullable(item.lostShard()))
                .map(shard -> new CellConfig.Instrument(shard.id(), venue, shard.symbol()))
                .filter(each -> !isFixed(each.id()) && !contradicts(each))
                .forEach(each -> {
                    add(each);
                    lost.add(each.id());
                }));
        if (portfolios.mayBeLost()) {
            added.values().stream()
                    .filter(each -> !each.isReleased() && each.venue() == venue && !isFixed(each.id()))
                    .forEach(each -> lost.add(each.id()));
        }
        final List<Integer> before = portfolios.shardIds(portfolios.require(list.strategy()));
        final List<Integer> missing = lost.stream()
                .filter(id -> !before.contains(id))
                .limit(StrategyPortfolio.MAX_LEGS - before.size())
                .collect(Collectors.toCollection(ArrayList::new));
        missing.removeAll(defineShards(list, missing));
        if (!missing.isEmpty()) {
            portfolios.redefine(
                    portfolios.require(list.strategy()),
                    Stream.concat(before.stream(), missing.stream()).toList());
            output.accept(list.strategy() + names(": recovered the pairs that the log has lost: ", missing, before));
        }
        return !missing.isEmpty();
    }

    /** Whether its id has another symbol, or its symbol another id. */
    private boolean contradicts(CellConfig.Instrument instrument) {
        return instruments().anyMatch(each -> (each.id() == instrument.id()) != isSameSymbol(each, instrument));
    }

    private static boolean isSameSymbol(CellConfig.Instrument first, CellConfig.Instrument second) {
        return first.venue() == second.venue() && first.symbol().equals(second.symbol());
    }

    private Stream<CellConfig.Instrument> instruments() {
        return Stream.concat(
                cell.instruments().stream(), added.values().stream().map(SelectionUpdate::instrument));
    }

    void apply(AppliedPairList list, PairRule rule, PairRule.Selection selection, HistorySource history)
            throws IOException {
        if (selection.pairs().size() + list.shardIds().size() > StrategyPortfolio.MAX_LEGS) {
            throw new IOException("it selects " + selection.pairs().size() + " pairs, but a strategy can have "
                    + StrategyPortfolio.MAX_LEGS
                    + " with those that it watches: add a line such as \"top 100 by volume\"");
        }
        final List<Integer> before = portfolios.shardIds(portfolios.require(list.strategy()));
        final List<Integer> selected = new ArrayList<>();
        edit(() -> {
            for (final Ticker pair : selection.pairs()) {
                subscribe(list.exchange(cell), pair, rule, selected);
            }
        });
        selected.removeAll(defineShards(
                list,
                selected.stream()
                        .filter(id -> !before.contains(id) && !list.shardIds().contains(id))
                        .toList()));
        final Directory.Strategy strategy = portfolios.require(list.strategy());
        final List<Integer> listed = Stream.of(list.shardIds(), before, selected)
                .flatMap(List::stream)
                .filter(id -> list.shardIds().contains(id) || selected.contains(id))
                .distinct()
                .toList();
        final List<Integer> after = portfolios.redefine(strategy, listed);
        portfolios.warmUp(strategy, after, history).forEach(output);
        new SelectedPairs(rule.summary(), rule.intervalMs(), selection.candidates(), selected)
                .send(commands.desk(), strategy.id());
        output.accept(list.strategy() + ": the pair list selects " + selected.size() + " of " + selection.candidates()
                + " pairs" + names("; new: ", after, before) + names("; removed: ", before, after)
                + names("; kept until their trades end: ", after, listed));
        edit(() -> release(list, after));
    }

    /** A pair that returns gets its former id, and with it its former shard. */
    private void subscribe(String exchange, Ticker pair, PairRule rule, List<Integer> ids) throws IOException {
        final CellConfig.Instrument wanted;
        try {
            wanted = new Pair(exchange, pair.base(), pair.quote(), rule.isPerpetual()).instrument(nextId);
        } catch (IllegalArgumentException e) {
            output.accept(pair.name() + " is skipped: " + e.getMessage());
            return;
        }
        final var known =
                instruments().filter(each -> isSameSymbol(each, wanted)).findFirst();
        final int id = known.isPresent() ? known.get().id() : freeId(wanted);
        nextId = Math.max(nextId, id + 1);
        if (!isFixed(id)) {
            add(new CellConfig.Instrument(id, wanted.venue(), wanted.symbol()));
        }
        ids.add(id);
    }

    /** The log keeps the instruments of dropped pairs, which a lost file no longer lists. */
    private int freeId(CellConfig.Instrument wanted) throws IOException {
        int id = wanted.id();
        while (portfolios.isIdTaken(new CellConfig.Instrument(id, wanted.venue(), wanted.symbol()))) {
            id++;
        }
        return id;
    }

    static CellConfig.Instrument instrument(Entry entry) {
        return new CellConfig.Instrument(entry.id(), entry.venue(), entry.symbol());
    }

    /** Returns the ids of those that did not get the template's limits. One such pair must not hold up the others. */
    private List<Integer> defineShards(AppliedPairList list, List<Integer> ids) {
        if (ids.isEmpty() || tryDefining(list, ids, INSTRUMENT_TIMEOUT_NS).isEmpty()) {
            return List.of();
        }
        final List<Integer> failed = new ArrayList<>();
        final Map<Integer, String> refused = refused();
        for (final int id : ids) {
            final String problem = refused.containsKey(id)
                    ? refused.get(id)
                    : tryDefining(list, List.of(id), TimeUnit.SECONDS.toNanos(1));
            if (!problem.isEmpty()) {
                output.accept(list.strategy() + ": " + symbol(id) + " is skipped: " + problem);
                failed.add(id);
            }
        }
        return failed;
    }

    private Map<Integer, String> refused() {
        return UnservedInstruments.query(deployment).refused(instruments().toList());
    }

    private String tryDefining(AppliedPairList list, List<Integer> ids, long timeoutNs) {
        final CellConfig shards = new CellConfig(
                added.values().stream().map(SelectionUpdate::instrument).toList(),
                ids.stream().map(id -> list.shard(cell, id)).toList(),
                List.of());
        try {
            new CellApply(commands.desk(), shards, timeoutNs)
                    .skipping(() -> refused().keySet())
                    .apply();
            return "";
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** A shard that is still in use is tried again by the next update. Another exchange's list may be about to use its own. */
    private void release(AppliedPairList list, List<Integer> legs) throws IOException {
        final Set<String> others = AppliedPairList.read(deployment.file()).stream()
                .map(each -> each.exchange(cell))
                .filter(exchange -> !exchange.equals(list.exchange(cell)))
                .collect(Collectors.toSet());
        for (final Entry each : List.copyOf(added.values())) {
            if (!each.isReleased()
                    && !others.contains(VenueRegistry.exchange(each.venue()).name())
                    && !legs.contains(each.id())
                    && !isFixed(each.id())
                    && portfolios.retire(each.id())) {
                added.put(each.id(), each.released(true));
            }
        }
    }

    private String names(String heading, List<Integer> ids, List<Integer> excluded) {
        final String names = ids.stream()
                .filter(id -> !excluded.contains(id))
                .map(this::symbol)
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? "" : heading + names;
    }

    private String symbol(int id) {
        return instruments()
                .filter(each -> each.id() == id)
                .map(CellConfig.Instrument::symbol)
                .findFirst()
                .orElse("instrument " + id);
    }
}
