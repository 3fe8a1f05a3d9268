package io.lockstep.marketfiles.command;

import io.lockstep.codecs.Release;
import io.lockstep.marketfiles.MarketFiles;
import io.lockstep.marketfiles.SampleCandles;
import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.packed.PackedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./lockstep data convert}. */
@Command(
        name = "convert",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Merges market data files into one compact binary file that is much faster to read.",
        footer = {
            "",
            "Example: lockstep data convert 'BTCUSDT-trades-2024-*.zip' --to btc.market",
            "",
            "Exit codes: 0 done, 2 a file cannot be read or written."
        })
final class ConvertCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            description = "Files, folders, or quoted patterns such as 'data/*.zip'.")
    @SuppressWarnings("NullAway.Init")
    private List<String> names;

    @Option(
            names = "--to",
            required = true,
            paramLabel = "FILE",
            description = "The output file, usually with the extension " + PackedFile.SUFFIX + ". It must not exist.")
    @SuppressWarnings("NullAway.Init")
    private Path target;

    @Mixin
    private SymbolArgument symbol = new SymbolArgument();

    @Mixin
    private ReadArguments arguments = new ReadArguments();

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() {
        try {
            convert();
            return 0;
        } catch (IOException e) {
            spec.commandLine().getErr().println("lockstep data convert: " + MarketFiles.message(e));
            return 2;
        }
    }

    private void convert() throws IOException {
        if (Files.exists(target)) {
            throw new IOException(target + " already exists: delete it, or choose another name with --to");
        }
        final List<Path> files = MarketFiles.paths(names);
        if (files.stream().anyMatch(SampleCandles::isMarked) && !SampleCandles.isMarked(target)) {
            throw new IOException(
                    "the candles are synthetic, so the new file must say that too: use a name such as sample"
                            + SampleCandles.MARKER + "market");
        }
        final Path unfinished = target.resolveSibling(target.getFileName() + ".part");
        final long events;
        try {
            events = write(files, unfinished);
            Files.move(unfinished, target);
        } finally {
            Files.deleteIfExists(unfinished);
        }
        spec.commandLine()
                .getOut()
                .printf(Locale.ROOT, "%s: %,d events, %,d bytes%n", target, events, Files.size(target));
        spec.commandLine().getOut().flush();
    }

    private long write(List<Path> files, Path file) throws IOException {
        final List<String> remarks;
        final long events;
        try (EventSource source = MarketFiles.open(files, arguments.options().withSymbol(symbol.name));
                ProgressLine progress = new ProgressLine()) {
            events = PackedFile.write(source, file, progress::at);
            remarks = source.remarks();
        }
        remarks.forEach(remark -> spec.commandLine().getErr().println("warning: " + remark));
        return events;
    }
}
