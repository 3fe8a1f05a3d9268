package io.lockstep.strategies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a jar of the portfolio API may use, and how it is loaded. */
final class PortfolioJarTest {
    @TempDir
    private Path folder;

    private StrategyJar read(String expression) throws IOException {
        return StrategyJar.read(TestJars.jar(folder, "a.jar", """
                package demo;
                import io.lockstep.strategyapi.*;
                import java.time.*;
                public final class Trend implements PortfolioStrategy {
                    private double kept;
                    public Trend(Portfolio portfolio) {}
                    public static double log(double x) { return ((java.util.function.DoubleUnaryOperator) Math::log).applyAsDouble(x); }
                    public static int abs(int x) { return Math.absExact(x); }
                    double value(Portfolio portfolio, Instrument coin, Param param) { return %s; }
                }
                """.formatted(expression)));
    }

    @Test
    void shouldAllowFloatingPointAndDatesAndCallStrictMath() throws IOException, ReflectiveOperationException {
        final StrategyKind kind =
                read("Math.pow(coin.price(), 1.5) + portfolio.now(\"UTC\").getDayOfWeek().getValue() + (\"on \" + coin).length()"
                                + " + Duration.between(Instant.EPOCH, portfolio.now()).toDays() + portfolio.rank(Instrument::pnl).subList(0, 2).indexOf(coin)")
                        .kinds()
                        .getFirst();
        assertThat(kind.isPortfolio()).isTrue();
        final Class<?> type = kind.constructor().getDeclaringClass();
        assertThat(type.getMethod("log", double.class).invoke(null, 3.0)).isEqualTo(StrictMath.log(3));
        assertThatThrownBy(() -> type.getMethod("abs", int.class).invoke(null, Integer.MIN_VALUE))
                .isInstanceOf(InvocationTargetException.class)
                .cause()
                .hasStackTraceContaining("StrictMath.absExact");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Math.random()                                                   | randomness
            Instant.now().getNano()                                         | portfolio.now()
            System.nanoTime()                                               | portfolio.now()
            LocalDate.now().getYear()                                       | portfolio.now()
            portfolio.now().atZone(ZoneId.of("Europe/Berlin")).getHour()    | time zone database
            ZoneOffset.systemDefault() == null ? 0 : 1                      | time zone database
            coin.hashCode()                                                 | differs between members
            ("" + param).length()                                           | identity
            kept = 1.5                                                      | portfolio.variable
            """)
    void shouldRefuse(String expression, String advice) {
        assertThatThrownBy(() -> read(expression))
                .isInstanceOf(StrategyJarException.class)
                .hasMessageContaining(advice);
    }
}
