package io.lockstep.backtest.project;

import io.lockstep.backtest.cell.Faults;
import io.lockstep.backtest.run.PlainCell;
import io.lockstep.backtest.run.TrialCell;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.statemachine.engine.strategy.WrongAssetException;
import io.lockstep.strategies.StrategyJarException;
import io.lockstep.strategies.StrategyJars;
import io.lockstep.strategies.StrategyKind;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the constructor of each strategy in a jar. A constructor may depend on its instruments, so it passes if it works on any of
 * several plausible ones: spot or perpetual, with one leg or two, and with the assets that its parameters name.
 */
final class ConstructorCheck {
    private static final int MAX_ATTEMPTS = 40;

    private ConstructorCheck() {}

    /**
     * @param symbols the instruments to use; empty to try the plausible ones
     * @throws StrategyJarException if a constructor throws
     */
    static void run(StrategyJars jars, List<String> symbols) {

        for (final StrategyKind kind : jars.jars().getFirst().kinds()) {
            if (symbols.size() > 2 && !kind.isPortfolio()) {
                throw new IllegalArgumentException(
                        "--symbol takes one instrument, or the two legs of a pair: " + symbols);
            }
            final RuntimeException thrown = symbols.isEmpty() ? tryAll(jars, kind) : construct(jars, kind, symbols);
            if (thrown != null) {
                throw new StrategyJarException("the constructor of " + kind.name() + " threw " + Faults.text(thrown)
                        + (symbols.isEmpty()
                                ? "\nIf it works only on certain instruments, name them with --symbol."
                                : ""));
            }
        }
    }

    /** @return null if any attempt succeeds; otherwise the most telling exception */
    private static @Nullable RuntimeException tryAll(StrategyJars jars, StrategyKind kind) {
        final Deque<List<String>> next = new ArrayDeque<>();
        if (kind.isPortfolio()) {
            next.add(List.of("BTC/USDT", "ETH/USDT", "SOL/USDT", "BNB/USDT", "XRP/USDT"));
        }
        if (kind.usesSecondLeg() || kind.isPortfolio()) {
            next.add(List.of("BTC/USDT", "BTC/USDT.usdm"));
            next.add(List.of("BTC/USDT.usdm", "ETH/USDT.usdm"));
            next.add(List.of("BTC/USDT", "ETH/USDT"));
        }
        next.add(List.of("BTC/USDT"));
        next.add(List.of("BTC/USDT.usdm"));
        if (kind.isPortfolio()) {
            for (final String market : List.of(":USDT", "")) {
                next.add(VenueRegistry.names().stream()
                        .flatMap(
                                exchange -> Stream.of(exchange + ":BTC/USDT" + market, exchange + ":ETH/USDT" + market))
                        .toList());
            }
        }
        final Set<List<String>> tried = new HashSet<>();
        RuntimeException first = null;
        while (!next.isEmpty() && tried.size() < MAX_ATTEMPTS) {
            final List<String> symbols = next.remove();
            if (!tried.add(symbols)) {
                continue;
            }
            final RuntimeException thrown = construct(jars, kind, symbols);
            if (thrown == null) {
                return null;
            }
            if (thrown instanceof WrongAssetException asset) {
                next.addFirst(withAsset(symbols, asset));
            }
            if (first == null || (first instanceof WrongAssetException && !(thrown instanceof WrongAssetException))) {
                first = thrown;
            }
        }
        return first;
    }

    /** Gives the first leg the asset that a parameter named, and the second leg one that stays different from it. */
    private static List<String> withAsset(List<String> symbols, WrongAssetException asset) {
        final List<String> changed = new ArrayList<>();
        for (final String symbol : symbols) {
            changed.add(
                    asset.isQuantity()
                            ? symbol.replaceFirst("^" + asset.expected() + "/", asset.given() + "/")
                            : symbol.replaceFirst("/\\w+", "/" + asset.given()));
        }
        if (changed.size() == 2 && changed.getFirst().equals(changed.getLast())) {
            changed.set(1, symbols.getFirst());
        }
        return changed;
    }

    private static @Nullable RuntimeException construct(StrategyJars jars, StrategyKind kind, List<String> symbols) {
        final List<FeedInstrument> instruments = IntStream.range(0, symbols.size())
                .mapToObj(id -> TrialCell.instrument(id, symbols.get(id)))
                .toList();
        try {
            TrialCell.construct(
                    instruments,
                    kind.isPortfolio() ? PlainCell.PORTFOLIO : instruments.size(),
                    (_, context) -> jars.create(kind.id(), context));
            return null;
        } catch (IOException e) {
            return e.getCause() instanceof RuntimeException thrown
                    ? thrown
                    : new IllegalStateException(e.getMessage(), e);
        }
    }
}
