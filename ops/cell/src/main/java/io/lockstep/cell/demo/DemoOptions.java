package io.lockstep.cell.demo;

import io.lockstep.cell.CellFiles;
import io.lockstep.cell.Harness;
import io.lockstep.cell.OwnStrategies;
import io.lockstep.commands.SetLimit;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.LiveFeeds;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The demo's options.
 *
 * @param source synthetic, binance, or file:PATH[,PATH…]
 * @param strategy that trades alone; null is those of cell.conf
 * @param own strategies that trade alone; null is as strategy says
 * @param gateways 1, or 2 of which one stands by
 * @param duration null runs until the user quits
 * @param killLeaderAt from the start of trading
 * @param killGatewayAt from the start of trading
 * @param historyCache null is the configured one
 */
record DemoOptions(
        String source,
        @Nullable String strategy,
        @Nullable OwnStrategies own,
        String speed,
        int gateways,
        @Nullable Duration duration,
        List<Duration> killLeaderAt,
        List<Duration> killGatewayAt,
        boolean headless,
        Path dataDir,
        long seed,
        @Nullable Path report,
        DemoCellOptions.Choice choice,
        @Nullable Path historyCache) {
    /** The default: ops/config/cell-demo.conf. */
    static final String DEMO_CELL = "demo";

    Harness harness() {
        if ("spot-perp".equals(strategy)) {
            return Harness.PAIR_DEMO;
        }
        final CellConfig cell = choice.cell();
        if (cell != null
                && !cell.instruments().stream()
                        .allMatch(each -> each.symbol().matches(".+USDT(-SWAP)?")
                                && each.quote().isEmpty())) {
            return Harness.OTHER_ASSETS_DEMO;
        }
        return DEMO_CELL.equals(strategy) ? Harness.DEFAULT_DEMO : Harness.DEMO;
    }

    /** Returns the cell's name. The daily loss limit goes into its file, because a command that raises it would need approval. */
    @Nullable
    String saveCell() throws IOException {
        final CellConfig custom = choice.cell();
        final String dailyLoss = choice.cellLimits().get("daily-loss");
        if (dailyLoss == null) {
            return custom == null ? strategy : CellFiles.save(custom, dataDir);
        }
        final CellConfig cell = custom == null ? CellFiles.load(strategy, dataDir) : custom;
        final Map<String, SetLimit> limits = new TreeMap<>(cell.limits());
        limits.putAll(CellConfig.load(null, List.of("daily-loss=" + dailyLoss)).limits());
        return CellFiles.save(new CellConfig(cell.instruments(), cell.shards(), cell.strategies(), limits), dataDir);
    }

    /** Whether its strategies place orders without waiting for a signal. */
    boolean quotesAtOnce() {
        return own == null && choice.cell() == null && (strategy == null || strategy.equals(DEMO_CELL));
    }

    /** Where the prices come from, as a label. */
    String market() {
        if (LiveFeeds.isLive(source)) {
            return "live prices of " + source;
        }
        return source.startsWith("file:") ? "recorded market" : "synthetic market";
    }
}
