package io.lockstep.benchmarks.backtest;

import io.lockstep.backtest.project.StrategyMain;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Median;
import io.lockstep.services.JarBuilder;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.hosting.HostedStrategy;
import io.lockstep.strategies.StrategyJars;
import io.lockstep.strategyapi.Portfolio;
import io.lockstep.strategyapi.PortfolioStrategy;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Measures the cost of metering: a template's jar as the engine loads it, alternating with the same classes unmetered. */
final class MeteringBench {
    private static final List<String> TEMPLATES = List.of("ema-rsi", "rotation");
    private static final int INSTRUMENTS = 5;
    private static final int WARM_UP_ROUNDS = 2;

    private MeteringBench() {}

    static void run(Figures figures, Path folder, int candles, int rounds) throws IOException {
        final List<String> files = PortfolioBench.files(folder, INSTRUMENTS, candles / INSTRUMENTS);
        for (final String template : TEMPLATES) {
            final Path jar = JarBuilder.build("Example", source(template), Files.createTempDirectory(folder, template));
            figures.add("backtest.metered." + template.replace("-", ""), relativeSpeed(jar, files, rounds), "ratio");
        }
    }

    /** With one-minute bars, so that the strategy runs at every candle. */
    private static String source(String template) throws IOException {
        try (InputStream in =
                Objects.requireNonNull(StrategyMain.class.getResourceAsStream(template + "/Strategy.java.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("CLASS_NAME", "Example")
                    .replaceAll("\"1[hd]\"", "\"1m\"");
        }
    }

    private static double relativeSpeed(Path jar, List<String> files, int rounds) throws IOException {
        final StrategyJars jars = StrategyJars.of(jar);
        final StrategyFactory metered = (_, context) -> jars.create(jars.resolve("example"), context);
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {jar.toUri().toURL()}, Portfolio.class.getClassLoader())) {
            final StrategyFactory unmetered =
                    (_, context) -> new HostedStrategy(context, portfolio -> construct(loader, portfolio));
            final double[] ratios = new double[rounds];
            for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
                ratios[Math.max(0, round)] =
                        PortfolioBench.seconds(files, unmetered, 1) / PortfolioBench.seconds(files, metered, 1);
            }
            return Median.of(ratios);
        }
    }

    private static PortfolioStrategy construct(ClassLoader loader, Portfolio portfolio) {
        try {
            return loader.loadClass("strategies.Example")
                    .asSubclass(PortfolioStrategy.class)
                    .getConstructor(Portfolio.class)
                    .newInstance(portfolio);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the template cannot be constructed", e);
        }
    }
}
