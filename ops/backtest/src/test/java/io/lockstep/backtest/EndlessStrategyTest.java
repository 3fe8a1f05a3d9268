package io.lockstep.backtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.services.JarBuilder;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.strategies.StrategyJars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What never ends in a strategy of a jar ends with the strategy alone. */
@Tag("slow")
final class EndlessStrategyTest {
    private static final String LOOP = "check for an endless loop";
    private static final String DEEP = "check for endless recursion";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        while (true) { }                                                                         | loop
        for (int i = 0; i < 10; i++) { i -= n > 5 ? 1 : 2; }                                     | loop
        while (true) { try { work(n); } catch (RuntimeException e) { n++; } }                    | loop
        for (int i = 1; ; ) { switch (i) { case 1: i = 2; continue; default: i = 1; } }          | loop
        Object[] all = null; while (true) { all = new Object[] {all}; }                          | loop
        long[] all = new long[(int) n + 2_000_000_000];                                          | loop
        int[][] all = new int[100_000][100_000];                                                 | loop
        double[][] all = new double[9_000][9_000];                                               | loop
        double[][][] all = new double[1_000][1_000][1_000];                                      | loop
        long[] all = new long[90_000_000];                                                       | loop
        long[] all = new long[1_000_000]; while (true) { all = all.clone(); }                    | loop
        String text = ""; while (true) { text += n + " "; }                                      | loop
        String text = "a"; while (true) { text = text.concat(text); }                            | loop
        var text = new StringBuilder("a"); while (true) { text.append(text); }                   | loop
        work(new StringBuilder(2_000_000_000).length());                                         | loop
        work("ab".repeat(1_000_000_000).length());                                               | loop
        String text = "a".repeat(1_000_000); while (text.indexOf("b") < 0) { n++; }              | loop
        var x = new java.math.BigDecimal("1.01"); while (true) { x = x.multiply(x); }            | loop
        work(java.math.BigInteger.TEN.pow(100_000_000).signum());                                | loop
        long m = n; try { while (m > 0) { work(m); } } finally { work(n); }                      | loop
        try { long[] all = new long[90_000_000]; } catch (RuntimeException e) { n++; }           | loop
        "a".repeat(60).matches("(.*a){20}b");                                                    | loop
        "a".repeat(60).split("(.*a){20}b");                                                      | loop
        Predicate<String> f = "a".repeat(60)::matches; f.test("(.*a){20}b");                     | loop
        BiFunction<String, Integer, String> f = String::repeat; f.apply("ab", 1_000_000_000);    | loop
        IntFunction<StringBuilder> f = StringBuilder::new; f.apply(2_000_000_000);               | loop
        "ab".repeat(100_000).replaceAll("(a?b)*", "");                                           | deep
        java.math.BigInteger.TEN.pow(5_000).nextProbablePrime();                                 | loop
        "a".repeat(8_000_000).indexOf("a".repeat(4_000_000) + "b");                              | loop
        try { work(deeper(n)); } catch (RuntimeException e) { n++; }                             | deep
        work(deeper(n));                                                                         | deep
        work(new Node(n).n);                                                                     | deep
        java.util.function.LongUnaryOperator again = this::deeper; work(again.applyAsLong(n));   | deep
        """)
    void shouldStopWhatNeverEnds(String statements, String kind) throws IOException {
        final PaperMarket market = market(statements);

        assertThatThrownBy(() -> market.price("60000", "1 s"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining(kind.equals("deep") ? DEEP : LOOP)
                .cause()
                .satisfies(thrown ->
                        assertThat(thrown.getStackTrace()[0].getFileName()).isEqualTo("Endless.java"));
    }

    @Test
    void shouldLetWorkBeDone() throws IOException {
        final PaperMarket market = market("""
            long sum = 0;
            for (int i = 0; i < 1_000_000; i++) { sum += i % 2 == 0 ? work(i) : -1; }
            for (int i = 0; i < 1_000; i++) { try { fail(i); } catch (ArithmeticException e) { sum++; } }
            var text = new StringBuilder();
                for (int i = 0; i < 100_000; i++) { text.append(i % 10 + ",").substring(i, i + 1); }
                sum += text.toString().length() - new java.math.BigDecimal("10").pow(5).longValue() * 2;
                Function<String, String[]> parts = "1, 2,3".replaceFirst("(1)", "$10")::split;
                LongFunction<java.math.BigDecimal> number = java.math.BigDecimal::valueOf;
                sum += Long.parseLong(parts.apply(", ?")[0]) - number.apply(10).longValue();
                long[][] table = new long[3][4];
            table[2][3] = sum + depth(400);
            if (count.get() == 0) { count.set(context.buy(table[2][3] - 249_999_000_400L).market().orderId()); }
            """);

        market.price("60000", "1 s");

        assertThat(market.events()).isEqualTo(List.of("BUY 0.01 at 60000.01"));
    }

    @Test
    void shouldShareOneBudgetAmongTheCallbacksOfAnInput() throws IOException {
        final String rejections = "for (int i = 0; i < %d; i++) { context.buy(0).market(); }";
        final PaperMarket market = market(rejections.formatted(8) + "count.set(count.get() + 1); if (count.get() > 3) {"
                + rejections.formatted(8) + "}");
        for (int quote = 0; quote < 3; quote++) {
            market.price("6000" + quote, "1 ms");
        }

        assertThatThrownBy(() -> market.price("60005", "1 ms")).hasMessageContaining("in the callbacks of one input");
    }

    private PaperMarket market(String statements) throws IOException {
        final Path source = Files.createDirectory(folder.resolve("source"));
        Files.writeString(source.resolve("Endless.java"), """
            package demo;
            import io.lockstep.statemachine.engine.Shard;
            import io.lockstep.statemachine.engine.strategy.*;
            import java.util.function.*;
            @FloatingPoint public final class Endless implements Strategy {
                private final StrategyContext context;
                private final Variable count;
                public Endless(StrategyContext context) { this.context = context; count = context.variable(0); }
                @Override public void onQuote(Shard shard) {
                    long n = 1;
                    %s
                }
                @Override public void onRejected(Proposal proposal) { for (int i = 0; i < 1_800_000; i++) { context.shard(); } }
                private static long work(long n) { return n; }
                private static void fail(long n) { throw new ArithmeticException(); }
                private long deeper(long n) { return n < 0 ? n : deeper(n + 1) + 1; }
                private static int depth(int n) { return n == 0 ? 0 : depth(n - 1) + 1; }
                private static final class Node {
                    final long n;
                    final Node next;
                    Node(long n) { this.n = n; next = n < 0 ? null : new Node(n + 1); }
                }
            }
            """.formatted(statements));
        final Path classes = Files.createDirectory(folder.resolve("classes"));
        JarBuilder.compile(source, classes, List.of());
        final Path jar = folder.resolve("endless.jar");
        JarBuilder.pack(classes, jar);
        final StrategyJars jars = StrategyJars.of(jar);
        return new PaperMarket(context -> create(jars, context));
    }

    private static Strategy create(StrategyJars jars, StrategyContext context) {
        return Objects.requireNonNull(jars.create(jars.resolve("endless"), context));
    }
}
