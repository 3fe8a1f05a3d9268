package io.lockstep.cell;

import io.lockstep.services.JarBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A strategy in a jar, as users bring it. It buys and sells in turn, at the best price. */
final class TurnsStrategy {
    static final String SOURCE = """
        package own;
        import io.lockstep.statemachine.engine.Shard;
        import io.lockstep.statemachine.engine.order.*;
        import io.lockstep.statemachine.engine.strategy.*;
        public final class Turns implements Strategy {
            private final StrategyContext context;
            private final Parameter quantityLots;
            private final Variable orderId;
            public Turns(StrategyContext context) {
                this.context = context;
                quantityLots = context.parameter("quantityLots", 1, 1, 1_000_000);
                orderId = context.variable(0);
            }
            @Override public void onQuote(Shard shard) {
                if (context.openOrder(orderId.get()) != null) return;
                boolean isLong = shard.position().lots() > 0;
                orderId.set(context.submit(shard, isLong ? Side.SELL : Side.BUY, quantityLots.get())
                        .limit(isLong ? shard.book().bidTicks() : shard.book().askTicks())
                        .timeInForce(TimeInForce.IOC).orderId());
            }
        }
        """;

    private TurnsStrategy() {}

    /** Compiles it into {@code NAME.jar}. */
    static Path jar(Path directory, String name, String source) throws IOException {
        final Path sources = Files.createDirectories(directory.resolve(name));
        Files.writeString(sources.resolve("Turns.java"), source);
        final Path classes = directory.resolve(name + "-classes");
        JarBuilder.compile(sources, classes, List.of());
        final Path jar = directory.resolve(name + ".jar");
        JarBuilder.pack(classes, jar);
        return jar;
    }
}
