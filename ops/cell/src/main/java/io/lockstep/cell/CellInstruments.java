package io.lockstep.cell;

import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.commands.SetLimit;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.FeedFactory;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.LiveFeeds;
import io.lockstep.gatewayingress.feed.Symbols;
import io.lockstep.venue.FrontEnd;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which of the cell's instruments a source has, and the cell that trades just those. */
record CellInstruments(CellConfig cell, List<CellConfig.Instrument> instruments) {
    /** @throws IOException for a source of none of the cell's instruments */
    static CellInstruments of(String source, CellConfig cell) throws IOException {
        final List<CellConfig.Instrument> present =
                LiveFeeds.isLive(source) ? live(source, cell) : played(source, cell);
        if (present.isEmpty()) {
            throw new IOException("none of the cell's instruments is in " + source);
        }
        return new CellInstruments(cell, present);
    }

    /** An exchange has all of its own; one that it does not list is told when it is asked. */
    private static List<CellConfig.Instrument> live(String source, CellConfig cell) {
        return cell.instruments().stream()
                .filter(instrument -> LiveFeeds.has(source, instrument.venue())
                        || LiveFeeds.has(source, played(instrument).venue()))
                .toList();
    }

    /** The instrument as the paper venue lists it. */
    private static InstrumentKey played(CellConfig.Instrument instrument) {
        return FrontEnd.listedKey(instrument.key());
    }

    /** The exchange of all its instruments: a local cell trades at only one. */
    Exchange exchange() {
        return VenueRegistry.exchange(instruments.getFirst().venue());
    }

    private static List<CellConfig.Instrument> played(String source, CellConfig cell) throws IOException {
        final List<InstrumentKey> inSource = FeedFactory.instruments(source);
        return cell.instruments().stream()
                .filter(instrument -> inSource.stream()
                        .anyMatch(key -> Stream.of(instrument.key(), played(instrument))
                                .anyMatch(own -> key.venue() == own.venue()
                                        && key.symbol().equals(own.symbol()))))
                .toList();
    }

    /** For the paper venue: spot:BTCUSDT,usdm:BTCUSDT. */
    String symbols() {
        return instruments.stream()
                .map(CellInstruments::played)
                .map(key -> Symbols.market(key.venue()) + ":" + key.symbol())
                .collect(Collectors.joining(","));
    }

    /** The same in parts, one for each venue. */
    List<CellInstruments> byVenue() {
        return instruments.stream()
                .map(CellConfig.Instrument::venue)
                .distinct()
                .map(venue -> new CellInstruments(
                        cell,
                        instruments.stream()
                                .filter(instrument -> instrument.venue() == venue)
                                .toList()))
                .toList();
    }

    /** The number of accounts that its gateway serves: the two standard ones, and any further ones of its shards. */
    int accounts() {
        return cell.shards().stream().mapToInt(shard -> shard.accountId() + 1).reduce(2, Math::max);
    }

    /** The shards whose instruments the source has. */
    List<Integer> shardIds() {
        return cell.shards().stream()
                .filter(shard -> has(shard.instrumentId()))
                .map(CellConfig.Shard::id)
                .toList();
    }

    private boolean has(int instrumentId) {
        return instruments.stream().anyMatch(instrument -> instrument.id() == instrumentId);
    }

    /** The cell without what trades other instruments. */
    String cellConf() {
        final List<CellConfig.Shard> shards = cell.shards().stream()
                .filter(shard -> has(shard.instrumentId()))
                .toList();
        final String instrumentLines = instruments.stream()
                .map(i -> "    { id = " + i.id() + ", venue = " + i.venue() + ", symbol = " + i.symbol()
                        + (i.quote().isEmpty() ? "" : ", quote = " + i.quote()) + " }")
                .collect(Collectors.joining("\n"));
        final String shardLines = shards.stream()
                .map(s -> "    { id = " + s.id() + ", account = " + s.accountId() + ", instrument = " + s.instrumentId()
                        + ", limits = " + limits(s.limits()) + " }")
                .collect(Collectors.joining("\n"));
        final String strategyLines = cell.strategies().stream()
                .filter(strategy -> strategy.shardIds().stream().allMatch(id -> has(shards, id)))
                .map(CellInstruments::strategy)
                .collect(Collectors.joining("\n"));
        return "cell {\n  instruments = [\n" + instrumentLines + "\n  ]\n  shards = [\n" + shardLines
                + "\n  ]\n  strategies = [\n" + strategyLines + "\n  ]\n" + cellLimits() + "}\n";
    }

    /** Adds the limits that the cell file does not set. */
    CellInstruments withDefaultLimits(Map<String, SetLimit> defaults) {
        final Map<String, SetLimit> limits = new TreeMap<>(defaults);
        limits.putAll(cell.limits());
        return new CellInstruments(
                new CellConfig(cell.instruments(), cell.shards(), cell.strategies(), limits), instruments);
    }

    private String cellLimits() {
        return cell.limits().entrySet().stream()
                .map(each -> "  " + each.getKey() + " = " + value(each.getValue()) + "\n")
                .collect(Collectors.joining());
    }

    private static String value(SetLimit limit) {
        return limit.limit().isPermission() ? Boolean.toString("1".equals(limit.value())) : "\"" + limit.value() + "\"";
    }

    private static boolean has(List<CellConfig.Shard> shards, int shardId) {
        return shards.stream().anyMatch(shard -> shard.id() == shardId);
    }

    private static String limits(CellConfig.Limits limits) {
        return "{ max-order = \"" + limits.maxOrder() + "\", max-order-notional = \"" + limits.maxOrderNotional()
                + "\", price-collar-ppm = " + limits.priceCollarPpm() + ", max-position = \"" + limits.maxPosition()
                + "\", max-orders = " + limits.maxOrders() + ", window = " + limits.windowNs() + "ns, stale-after = "
                + limits.staleAfterNs() + "ns, place-within = " + limits.placeWithinNs() + "ns"
                + (limits.maxPositionNotional().isEmpty()
                        ? ""
                        : ", max-position-notional = \"" + limits.maxPositionNotional() + "\"")
                + " }";
    }

    /** Older releases, whose operators can also read this file, know only the first two forms. */
    private static String shards(CellConfig.Strategy strategy) {
        return switch (strategy.shardIds().size()) {
            case 1 -> ", shard = " + strategy.shardId();
            case 2 -> ", shard = " + strategy.shardId() + ", other-shard = " + strategy.otherShardId();
            default -> ", shards = " + strategy.shardIds();
        };
    }

    private static String strategy(CellConfig.Strategy strategy) {
        final String parameters = strategy.parameters().entrySet().stream()
                .map(parameter -> parameter.getKey() + " = \"" + parameter.getValue() + "\"")
                .collect(Collectors.joining(", "));
        return "    { id = " + strategy.id() + ", name = " + strategy.name() + ", kind = \"" + strategy.kind() + "\""
                + shards(strategy) + ", parameters = { "
                + parameters + " }, start = "
                + strategy.start() + " }";
    }
}
