package io.lockstep.cell.deploy.trading;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValueFactory;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.commands.SetShardLimits;
import io.lockstep.commands.cell.Directory;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.Coverage;
import io.lockstep.gatewayingress.feed.AppliedFile;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.ListedAccounts;
import io.lockstep.process.deployment.SelectedInstruments;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.python.BotSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The instruments, shards and Java strategies that the section {@code trading} needs. A pair's instrument and shard share an id, which is
 * never reused. A removed pair keeps its instrument once it has a shard in the log, because an open trade needs its prices.
 */
public final class DerivedCell {
    public static final String FILE = Deployment.DERIVED_FILE;

    /** The file before the first pair. */
    public static final String EMPTY = "cell { instruments = [], shards = [], strategies = [] }\n";

    private final Trading trading;
    private final Map<Pair, Integer> ids = new LinkedHashMap<>();
    private final Map<Integer, CellConfig.Instrument> instruments = new TreeMap<>();
    private final AccountIds accountIds = new AccountIds();
    private final Optional<ListedAccounts> listedAccounts;
    private final Set<Venue> tradedMarkets;
    private final DerivedStrategies strategies;
    private int nextId;
    private List<Long> plannedFrom;

    /** For a cell that has no log yet. */
    public DerivedCell(Trading trading) {
        this(trading, Map.of(), Map.of());
    }

    /** For a cell that has run, without querying it. */
    public static DerivedCell afterLastApply(Trading trading) {
        return new DerivedCell(
                trading,
                CellConfig.load(trading.deployment().file(), List.of()).shards().stream()
                        .collect(Collectors.toMap(
                                CellConfig.Shard::instrumentId, CellConfig.Shard::accountId, Math::min)),
                Map.of());
    }

    /** @param tradedInstruments the account of each instrument that has a shard in the log */
    DerivedCell(Trading trading, Map<Integer, Integer> tradedInstruments, Map<String, Integer> loggedStrategies) {
        this.trading = trading;
        plannedFrom = editTimes();
        final Path file = trading.deployment().file();
        final Config cell = ConfigFiles.load("cell", file, List.of());
        final ConfigOrigin origin = cell.getList("instruments").origin();
        if (!String.valueOf(origin.filename()).endsWith(FILE)) {
            throw new IllegalArgumentException("with trading.exchange, cell.instruments must come from the included "
                    + FILE + ", but it is set in " + origin.description()
                    + ". A cell that has run with its own instruments"
                    + " must keep them: remove the section trading, or create a new cell with lockstep init --bot");
        }
        final List<CellConfig.Instrument> previous = CellConfig.instruments(file);
        // A pair that a pair list has selected keeps its id when a strategy lists it.
        final List<CellConfig.Instrument> known = Stream.concat(
                        previous.stream(),
                        SelectedInstruments.of(trading.deployment()).read().stream()
                                .map(SelectionUpdate::instrument))
                .toList();
        nextId = known.stream()
                .mapToInt(each -> each.id() + 1)
                .reduce(trading.settings().getInt("next-id"), Math::max);
        previous.stream()
                .filter(each -> tradedInstruments.containsKey(each.id()))
                .forEach(each -> instruments.put(each.id(), each));
        for (final Pair pair : trading.pairs()) {
            final CellConfig.Instrument wanted = pair.instrument(nextId);
            final CellConfig.Instrument instrument = known.stream()
                    .filter(each ->
                            each.venue() == wanted.venue() && each.symbol().equals(wanted.symbol()))
                    .findFirst()
                    .orElse(wanted);
            nextId = Math.max(nextId, instrument.id() + 1);
            instruments.put(instrument.id(), instrument);
            ids.put(pair, instrument.id());
        }
        listedAccounts = ListedAccounts.of(trading.deployment());
        tradedMarkets = trading.tradedMarkets();
        known.forEach(each -> Optional.ofNullable(tradedInstruments.get(each.id()))
                .ifPresent(id -> accountIds.keep(id, each.venue())));
        listedAccounts.ifPresent(listed -> listed.venues().forEach(accountIds::keep));
        ids.keySet().forEach(pair -> accountIds.of(pair.venue()));
        strategies = new DerivedStrategies(trading, ids, loggedStrategies, cell.getConfigList("strategies"));
    }

    /**
     * A bot finds its symbols among all shards of the cell, without the settings, so another exchange can change their meaning.
     *
     * @param stored by a bot's name, the ids of the instruments that it has in the log. They keep it at its exchange
     */
    public void requireUnambiguousBots(Map<String, List<Integer>> stored) throws IOException {
        final List<CellConfig.Instrument> all = List.copyOf(instruments.values());
        for (final ListedStrategy.Bot bot : trading.all(ListedStrategy.Bot.class)) {
            final List<CellConfig.Instrument> own = stored.getOrDefault(bot.name(), List.of()).stream()
                    .flatMap(id -> Stream.ofNullable(instruments.get(id)))
                    .toList();
            // The exchange that Trading has assumed for an ambiguous symbol counts only if the bot trades there.
            final ListedStrategy listed = exchangesOf(own).containsAll(bot.exchanges())
                    ? bot
                    : bot.at(Trading.exchangesOf(bot.name(), trading.settings()).names());
            final List<Pair> pairs = listed.pairs(trading.quote());
            final BotSpec spec = bot.code().spec();
            if (bot.pairList() == null
                    && exchangesOf(all).size() > 1
                    && !spec.select(all, each -> InstrumentName.of(each.venue(), each.symbol()), own).stream()
                            .map(CellConfig.Instrument::id)
                            .toList()
                            .equals(pairs.stream().map(ids::get).toList())) {
                throw new IOException(
                        bot.name() + ": " + bot.symbols() + " would select another exchange of this cell. "
                                + (spec.freqtrade().isPresent()
                                        ? "Set exchange.name in its configuration to "
                                                + pairs.getFirst().exchange()
                                        : "Write them as " + pairs));
            }
        }
    }

    private static Set<String> exchangesOf(List<CellConfig.Instrument> instruments) {
        return instruments.stream()
                .map(each -> VenueRegistry.exchange(each.venue()).name())
                .collect(Collectors.toSet());
    }

    DerivedStrategies strategies() {
        return strategies;
    }

    /** The accounts that the strategies need, and that {@code gateway.accounts} lacks. */
    public Map<Integer, Venue> missingAccounts() {
        final Map<Integer, Venue> missing = new LinkedHashMap<>();
        listedAccounts.ifPresent(listed -> {
            tradedMarkets.forEach(venue -> missing.put(accountIds.of(venue), venue));
            missing.keySet().removeAll(listed.venues().keySet());
        });
        return missing;
    }

    /** Adds the missing accounts to the deployment file, where the gateways find them. */
    public void addPaperAccounts() throws IOException {
        final List<String> added = missingAccounts().entrySet().stream()
                .map(each -> "{ id = %1$d, venue = %2$s, api-key = \"paper-%1$d\" }"
                        .formatted(each.getKey(), each.getValue()))
                .toList();
        if (!added.isEmpty()) {
            final Path file = trading.deployment().file();
            DeploymentEdit.replace(
                    file, new DeploymentEdit(file).addAccounts(added).text());
            plannedFrom = editTimes();
        }
    }

    /** The lines that set the section {@code cell}. */
    public String text() {
        return settings().stream().map(each -> "cell." + each + "\n").collect(Collectors.joining());
    }

    private List<String> settings() {
        return List.of(
                list(
                        "instruments",
                        instruments.values().stream()
                                .map(each -> Map.of(
                                        "id", each.id(), "venue", each.venue().name(), "symbol", each.symbol()))),
                list("shards", ids.entrySet().stream().map(each -> shard(each.getKey(), each.getValue()))),
                list("strategies", strategies.entries()));
    }

    private Map<String, ?> shard(Pair pair, int id) {
        final Map<String, Object> limits =
                new HashMap<>(trading.settings().getObject("limits").unwrapped());
        limits.putAll(Map.of("max-order", SetShardLimits.UNLIMITED, "max-position", SetShardLimits.UNLIMITED));
        final Map<String, Object> shard = new HashMap<>(
                pair.isPerpetual() ? trading.settings().getObject("perpetuals").unwrapped() : Map.of());
        shard.putAll(Map.of("id", id, "account", accountIds.of(pair.venue()), "instrument", id, "limits", limits));
        if (!tradedMarkets.contains(pair.venue())) {
            shard.put(Coverage.PRICES_ONLY, true);
        }
        return shard;
    }

    private static String list(String name, Stream<Map<String, ?>> entries) {
        return entries.map(each -> "  " + ConfigValueFactory.fromMap(each).render(ConfigRenderOptions.concise()) + "\n")
                .collect(Collectors.joining("", name + "=[\n", "]"));
    }

    /** The section {@code cell} as it will be once the file is written. */
    public CellConfig cell() {
        return CellConfig.load(trading.deployment().file(), settings());
    }

    /** The strategies of which a shard is not in the log, because no feed has defined its instrument. */
    Set<String> incomplete(Directory directory) {
        return trading.strategies().stream()
                .filter(each -> each.pairs(trading.quote()).stream()
                        .map(ids::get)
                        .anyMatch(id -> directory.findShard(id) == null))
                .map(ListedStrategy::name)
                .collect(Collectors.toSet());
    }

    List<AppliedPairList> pairLists() {
        return trading.strategies().stream()
                .filter(each -> each.pairList() != null)
                .map(each -> new AppliedPairList(
                        each.name(),
                        String.valueOf(each.pairList()),
                        each.pairs(trading.quote()).stream().map(ids::get).toList()))
                .toList();
    }

    /**
     * Confirms the deployment file to the running processes: see {@link AppliedFile}. Of the pair lists, it writes only the unchanged ones.
     *
     * @return whether the file has changed
     */
    public boolean write() throws IOException {
        return write(AppliedPairList.read(trading.deployment().file()).stream()
                .filter(pairLists()::contains)
                .toList());
    }

    /** Whether the user has saved a file since this cell was derived. Such an edit was not previewed, and is never confirmed. */
    boolean isOutdated() {
        return !plannedFrom.equals(editTimes());
    }

    private List<Long> editTimes() {
        return SettingsFile.withIncludes(
                        FirmFile.withoutCell(trading.deployment().file()))
                .stream()
                .filter(each -> !each.endsWith(FILE))
                .map(each -> each.toFile().lastModified())
                .toList();
    }

    /** {@link PairSelector} begins to run the pair lists that are in the file. */
    boolean write(List<AppliedPairList> lists) throws IOException {
        final Path file = trading.deployment().file().resolveSibling(FILE);
        final String text =
                "# Written by lockstep apply from the section trading. Do not edit it, and keep it with the deployment file: the log uses its ids.\n"
                        + "trading.next-id=" + nextId + "\n"
                        + (lists.isEmpty()
                                ? ""
                                : list(AppliedPairList.SETTING, lists.stream().map(AppliedPairList::settings)) + "\n")
                        + text();
        final String before = Files.readString(file);
        if (!before.startsWith(text + AppliedFile.CONFIRMED)) {
            DeploymentEdit.replace(file, text); // the checksums cover this text too
        }
        final String confirmed =
                text + AppliedFile.confirmation(trading.deployment().file());
        if (!isOutdated() && !Files.readString(file).equals(confirmed)) {
            DeploymentEdit.replace(file, confirmed);
        }
        return !Files.readString(file).equals(before);
    }
}
