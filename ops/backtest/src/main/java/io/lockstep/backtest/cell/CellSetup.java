package io.lockstep.backtest.cell;

import io.lockstep.gatewayingress.command.CellApply;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Derives the instruments, accounts and strategies of a paper cell from its settings. */
final class CellSetup {
    private CellSetup() {}

    /**
     * Lists the fee and slippage that a spot purchase pays from its cash, so that the engine reserves it. Not for {@code spot-perp}, whose
     * signal
     * reads the listed fee and must equal the live one.
     */
    static FeedInstrument withFee(Listing listing, PaperCell.Settings settings) {
        final FeedInstrument rules = listing.rules();
        if (listing.market() != Market.SPOT
                || settings.fees().isSpotBuyFeeInBase()
                || settings.cell().strategies().stream()
                        .anyMatch(each -> each.kind().equals("spot-perp"))) {
            return rules;
        }
        return rules.withTerms(rules.terms()
                .withTakerFee(Math.max(0, settings.fees().spotTakerPpm())
                        + settings.fees().slippagePpm()));
    }

    static Map<Integer, Market> accounts(PaperCell.Settings settings) throws IOException {
        final Map<Integer, Market> accounts = new TreeMap<>();
        for (final CellConfig.Shard shard : settings.cell().shards()) {
            for (final FeedInstrument instrument : settings.instruments()) {
                final Market market = Market.of(instrument.venue());
                if (instrument.instrumentId() != shard.instrumentId()) {
                    continue;
                }
                if (market == null || accounts.getOrDefault(shard.accountId(), market) != market) {
                    throw new IOException("account " + shard.accountId() + " cannot trade " + instrument.symbol()
                            + " of " + instrument.venue()
                            + ": an account is at one venue, and that is Binance's spot or USD-M here");
                }
                accounts.put(shard.accountId(), market);
            }
        }
        return accounts;
    }

    static void withdraw(PaperAccount account, Market market, Map<String, Long> startUnits) {
        startUnits.forEach((asset, units) -> account.book(
                new Fact.Transferred(0, 0, account.name(), market, asset, BigDecimal.valueOf(-units, 8), false)));
    }

    /** A backtest has no outages, so it runs without backstops. Nor has it a log, which limits the size of a live portfolio. */
    static void apply(CellConfig cell, VirtualDesk desk, EngineState engine, long timeoutNs) throws IOException {
        final List<CellConfig.Strategy> logged = cell.strategies().stream()
                .filter(each -> each.shardIds().size() <= StrategyPortfolio.MAX_LEGS
                        || each.start()
                        || !each.parameters().isEmpty())
                .toList();
        new CellApply(desk, new CellConfig(cell.instruments(), cell.shards(), logged), timeoutNs).apply();
        for (final CellConfig.Strategy each : cell.strategies()) {
            if (!logged.contains(each)) {
                defineDirectly(each, engine);
            }
        }
    }

    private static void defineDirectly(CellConfig.Strategy strategy, EngineState engine) throws IOException {
        final Slots<Shard> legs = new Slots<>();
        strategy.shardIds().forEach(id -> legs.add(engine.shards().get(id)));
        final RejectReason reason = engine.strategies().define(strategy.id(), strategy.kind(), strategy.name(), legs);
        if (reason != RejectReason.NONE) {
            throw new IOException("strategy " + strategy.name() + " was rejected: " + reason.meaning());
        }
        engine.scopes().define(Scope.STRATEGY, strategy.id());
    }

    /** The rules do not record when a delisting was announced, and it must not block the entries before that. */
    static FeedInstrument withoutDelisting(FeedInstrument rules) {
        return rules.kind().name().endsWith("FUTURE")
                ? rules
                : rules.withTerms(rules.terms().withExpiry(0));
    }
}
