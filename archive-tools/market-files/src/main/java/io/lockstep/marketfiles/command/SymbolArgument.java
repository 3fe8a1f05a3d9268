package io.lockstep.marketfiles.command;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Separate from {@link ReadArguments}, because a backtest accepts several symbols. */
final class SymbolArgument {
    @Option(
            names = "--symbol",
            paramLabel = "NAME",
            description = "The symbol to read from files with several, or the symbol of files that name none.")
    @Nullable
    String name;
}
