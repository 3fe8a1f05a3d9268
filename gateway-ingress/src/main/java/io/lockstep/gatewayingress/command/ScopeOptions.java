package io.lockstep.gatewayingress.command;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** At most one of these options; without any, a command applies to the whole cell. */
final class ScopeOptions {
    @Option(
            names = "--shard",
            paramLabel = "SHARD",
            description = "Only this pair, such as BTCUSDT, or this shard by its name or number.")
    @Nullable
    String shard;

    @Option(
            names = "--account",
            paramLabel = "ACCOUNT",
            converter = AccountConverter.class,
            description = "Only this account: " + AccountConverter.FORMS)
    @Nullable
    String account;

    @Option(names = "--strategy", paramLabel = "STRATEGY", description = "Only this strategy, by its name or number.")
    @Nullable
    String strategy;
}
