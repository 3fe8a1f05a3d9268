package io.lockstep.bots.run;

import io.lockstep.codecs.ShardName;
import io.lockstep.codecs.Unit;
import io.lockstep.commands.cell.Directory;
import io.lockstep.gatewayingress.command.BotRegistry;
import io.lockstep.python.BotSpec;
import io.lockstep.statemachine.engine.bot.BotKind;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A bot's class as a strategy of a cell.
 *
 * @param kind carries the time frames
 * @param shortestBarNs 0 without bars
 */
public record BotDefinition(BotSpec spec, String name, String kind, long shortestBarNs) {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_TIMEFRAME_NS = TimeUnit.DAYS.toNanos(366);

    /**
     * @param name null for that of the class
     * @param timeframe replaces the bot's only time frame; null keeps it
     * @throws IllegalArgumentException if one of them is invalid
     */
    public static BotDefinition of(BotSpec spec, @Nullable String name, @Nullable String timeframe) {
        if (name != null && !name.matches("[A-Za-z][A-Za-z0-9_.-]{0,31}")) {
            throw new IllegalArgumentException(
                    "--name must be up to 32 letters, digits, dots, hyphens and underscores, starting with a letter, but is \""
                            + name + '"');
        }
        final long lengthNs =
                timeframe == null ? 0 : Unit.SECONDS.parse("--timeframe", timeframe, SECOND_NS, MAX_TIMEFRAME_NS);
        if (timeframe != null && spec.timeframes().size() != 1) {
            throw new IllegalArgumentException("--timeframe replaces a single time frame, but the bot has "
                    + spec.timeframes().size() + ": change its class instead");
        } else if (lengthNs % SECOND_NS != 0) {
            throw new IllegalArgumentException("--timeframe must be a whole number of seconds, but is " + timeframe);
        }
        final BotKind.Frame[] frames = spec.timeframes().stream()
                .map(each ->
                        new BotKind.Frame(timeframe == null ? each.lengthNs() : lengthNs, each.warmup(), each.keep()))
                .toArray(BotKind.Frame[]::new);
        if (spec.freqtrade().isPresent() && BotKind.of(frames).length() >= BotKind.MAX_LENGTH) {
            // Its many time frames fit if the engine keeps no more than the strategy's warm-up.
            final BotKind.Frame own = frames[frames.length - 1];
            frames[frames.length - 1] = BotKind.Frame.of(own.lengthNs(), own.warmup());
        }
        final boolean readsTicks = spec.callbacks().contains(BotSpec.Callback.QUOTE)
                || spec.callbacks().contains(BotSpec.Callback.TRADE)
                || spec.depth() > 0;
        return new BotDefinition(
                spec,
                name == null ? spec.name() : name,
                readsTicks ? BotKind.of(frames) : BotKind.barsOnly(BotKind.of(frames)),
                frames.length == 0 ? 0 : frames[frames.length - 1].lengthNs());
    }

    /** The kind for a bot that the cell may already have. It is not redefined only to log less, because it would skip missed events. */
    public String kindAfter(@Nullable String known) {
        return known != null && BotKind.barsOnly(known).equals(kind) ? known : kind;
    }

    /**
     * The shards that the bot trades, in the order of its symbols.
     *
     * @param accounts empty for any
     * @throws IOException if a symbol has no shard, or one on several accounts
     */
    public List<Directory.Shard> shards(BotRegistry registry, List<Integer> accounts) throws IOException {
        final List<Directory.Shard> candidates = registry.shards(accounts);
        final List<Directory.Shard> shards =
                spec.select(candidates, shard -> ShardName.instrument(shard.name()), registry.shardsOf(name));
        for (final Directory.Shard shard : shards) {
            final List<Directory.Shard> same = candidates.stream()
                    .filter(each -> each.instrumentId() == shard.instrumentId())
                    .toList();
            if (same.size() > 1) {
                throw new IOException(spec.symbolsLocation() + ": the cell trades one instrument as "
                        + BotRegistry.names(same) + ": choose one with --account");
            }
        }
        return shards;
    }
}
