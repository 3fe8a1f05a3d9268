package io.lockstep.strategies;

import io.lockstep.services.JarBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes jars of source texts. */
final class TestJars {
    private static final Pattern CLASS = Pattern.compile("(?:class|interface|record|enum) (\\w+)");

    private TestJars() {}

    static Path jar(Path folder, String name, String... sources) throws IOException {
        final Path source = Files.createTempDirectory(folder, "source");
        for (final String text : sources) {
            final Matcher matcher = CLASS.matcher(text);
            if (!matcher.find()) {
                throw new IllegalArgumentException("no class in " + text);
            }
            Files.writeString(source.resolve(matcher.group(1) + ".java"), text);
        }
        final Path classes = Files.createTempDirectory(folder, "classes");
        JarBuilder.compile(source, classes, List.of());
        final Path jar = folder.resolve(name);
        JarBuilder.pack(classes, jar);
        return jar;
    }

    /** A strategy with some statements in its onQuote. */
    static String strategy(String name, String statements) {
        return """
                package demo;
                import io.lockstep.statemachine.engine.Shard;
                import io.lockstep.statemachine.engine.order.Side;
                import io.lockstep.statemachine.engine.strategy.*;
                public final class %s implements Strategy {
                    private final StrategyContext context;
                    private final Parameter quantityLots;
                    private final Variable count;
                    public %s(StrategyContext context) {
                        this.context = context;
                        quantityLots = context.parameter("quantityLots", 1, 1, 100);
                        count = context.variable(0);
                    }
                    @Override public void onQuote(Shard shard) {
                        %s
                    }
                }
                """.formatted(name, name, statements);
    }
}
