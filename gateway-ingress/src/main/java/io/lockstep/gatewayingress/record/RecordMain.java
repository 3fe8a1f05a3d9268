package io.lockstep.gatewayingress.record;

import io.lockstep.codecs.Release;
import io.lockstep.process.WorkLoop;
import io.lockstep.process.options.SettingsOptions;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./lockstep record}: keeps an exchange's market data in files. */
@Command(
        name = "lockstep record",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description = {
            "Records exchanges' raw public market data until it is stopped (SIGTERM, Ctrl-C), in one"
                    + " compressed file per market and day. After a restart it continues the recording. To play it"
                    + " back:",
            "",
            "  lockstep demo --source file:DIR",
            "  lockstep backtest --help",
            ""
        },
        footer = {
            "",
            "Exit codes: 0 stopped on request (143 or 130 by a signal), 2 invalid settings, source or"
                    + " folder, 3 stopped by an error (see the log).",
            "All settings with their defaults: ops/config/record.conf, live.conf"
        })
public final class RecordMain implements Callable<Integer> {
    @Mixin
    private final SettingsOptions settings = new SettingsOptions();

    @Option(
            names = "--source",
            paramLabel = "SOURCE",
            description =
                    "Exchanges, separated by commas: binance, okx, bybit, EXCHANGE:URL for another server, or http://HOST:PORT, a paper venue; same as --set"
                            + " source=SOURCE (default: binance).")
    private @Nullable String source;

    @Option(
            names = "--symbols",
            paramLabel = "SYMBOL[,SYMBOL…]",
            description =
                    "BTCUSDT for spot and perpetual at each exchange; BTCUSDT.spot, BTC/USDT:USDT or okx:BTCUSDT for fewer. There is no default.")
    private @Nullable String symbols;

    @Option(
            names = "--to",
            paramLabel = "DIR",
            description = "Output folder; same as --set to=DIR (default: data/recording).")
    private @Nullable Path to;

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            description = "Stop after this time, such as 90s or 24h (default: run until stopped).")
    private @Nullable String duration;

    public static void main(String[] args) {
        System.exit(new CommandLine(new RecordMain()).execute(args));
    }

    @Override
    public Integer call() {
        settings.set("source", source);
        settings.set("symbols", symbols == null ? null : "[\"" + symbols.replace(",", "\",\"") + "\"]");
        settings.set("to", to);
        settings.set("for", duration);
        return settings.run((file, all) -> {
            final RecordConfig config = RecordConfig.load(file, all);
            return () -> WorkLoop.run("record", () -> new RecordProcess(config));
        });
    }
}
