package io.lockstep.backtest.cell;

import io.lockstep.codecs.log.Venue;
import io.lockstep.commands.SetLeverage;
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
import io.lockstep.venue.exchange.account.UsdmSettings;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.Fees;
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
    static FeedInstrument withFee(FeedInstrument rules, PaperCell.Settings settings) {
        final Fees fees = settings.fees().at(rules.venue());
        if (Market.of(rules.venue()) != Market.SPOT
                || fees.isSpotBuyFeeInBase()
                || settings.cell().strategies().stream()
                        .anyMatch(each -> each.kind().equals("spot-perp"))) {
            return rules;
        }
        return rules.withTerms(rules.terms().withTakerFee(Math.max(0, fees.spotTakerPpm()) + fees.slippagePpm()));
    }

    static Map<Integer, Venue> accounts(PaperCell.Settings settings) throws IOException {
        final Map<Integer, Venue> accounts = new TreeMap<>();
        for (final CellConfig.Shard shard : settings.cell().shards()) {
            for (final FeedInstrument instrument : settings.instruments()) {
                if (instrument.instrumentId() != shard.instrumentId()) {
                    continue;
                }
                final Venue other = accounts.put(shard.accountId(), instrument.venue());
                if (other != null && other != instrument.venue()) {
                    throw new IOException("account " + shard.accountId() + " cannot trade " + instrument.symbol()
                            + " of " + instrument.venue() + ": an account is at one venue, and this one is at " + other
                            + ". Give shard " + shard.id() + " another account");
                }
            }
        }
        return accounts;
    }

    static void withdraw(PaperAccount account, Market market, Map<String, Long> startUnits) {
        startUnits.forEach((asset, units) -> account.book(
                new Fact.Transferred(0, 0, account.name(), market, asset, BigDecimal.valueOf(-units, 8), false)));
    }

    /** A backtest has no outages, so it runs without backstops. Nor has it a log, which limits the size of a live portfolio. */
    static void apply(PaperCell.Settings settings, VirtualDesk desk, EngineState engine, long timeoutNs)
            throws IOException {
        final CellConfig cell = settings.cell();
        final List<CellConfig.Shard> shards =
                cell.shards().stream().map(shard -> withMargin(shard, settings)).toList();
        final List<CellConfig.Strategy> logged = cell.strategies().stream()
                .filter(each -> each.shardIds().size() <= StrategyPortfolio.MAX_LEGS
                        || each.start()
                        || !each.parameters().isEmpty())
                .toList();
        new CellApply(desk, new CellConfig(cell.instruments(), shards, logged), timeoutNs).apply();
        for (final CellConfig.Strategy each : cell.strategies()) {
            if (!logged.contains(each)) {
                defineDirectly(each, engine);
            }
        }
    }

    /** A shard keeps its own margin settings, up to the venue's maximum leverage, unless an option replaces them. */
    private static CellConfig.Shard withMargin(CellConfig.Shard shard, PaperCell.Settings settings) {
        final SetLeverage own = shard.leverage();
        if (own == null || own.leverage() == null) {
            return shard;
        }
        final boolean isReplaced = settings.instruments().stream()
                .anyMatch(each -> each.instrumentId() == shard.instrumentId()
                        && settings.terms().at(each.venue()).isExplicit());
        final int leverage = Math.min(Integer.parseInt(own.leverage()), UsdmSettings.LEVERAGE_MAX);
        return new CellConfig.Shard(
                shard.id(),
                shard.accountId(),
                shard.instrumentId(),
                shard.limits(),
                shard.positionSide(),
                isReplaced ? null : new SetLeverage(own.shard(), own.mode(), String.valueOf(leverage), false));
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
