package io.lockstep.backtest.project;

import io.lockstep.codecs.venue.VenueRegistry;
import java.util.Arrays;
import java.util.Locale;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The example strategies of {@code strategy new}. Each has a resource folder with its source and its test. */
enum Template {
    DIP_BUYER(""),
    EMA_RSI("BTCUSDT,ETHUSDT,SOLUSDT"),
    PAIRS("ETHUSDT.usdm,BTCUSDT.usdm"),
    ROTATION("BTCUSDT,ETHUSDT,SOLUSDT,BNBUSDT,XRPUSDT"),
    GRID("BTCUSDT"),
    HEDGED_MAKER("");

    /** Converts the value of {@code --template}. */
    static final class Converter implements ITypeConverter<Template> {
        @Override
        public Template convert(String text) {
            return Arrays.stream(values())
                    .filter(template ->
                            template.toString().equalsIgnoreCase(text.strip().replace('_', '-')))
                    .findFirst()
                    .orElseThrow(() ->
                            new TypeConversionException("'" + text + "' is not one of " + Arrays.toString(values())));
        }
    }

    /** The instruments to try it on; empty for the tick strategies, which need quotes. */
    private final String symbols;

    Template(String symbols) {
        this.symbols = symbols;
    }

    /** The Maven artifact that the strategy compiles against. */
    String api() {
        return symbols.isEmpty() ? "state-machine" : "strategy-api";
    }

    /** The commands that try a built jar, one on each line. */
    String nextSteps(String jar) {
        if (symbols.isEmpty()) {
            return "lockstep backtest --strategy " + jar + " --source DATA\nlockstep demo --strategy-jar " + jar;
        }
        return "lockstep data download --venue " + VenueRegistry.DEFAULT.name() + " --symbols " + symbols
                + " --from 365d\n"
                + "lockstep backtest --strategy " + jar + " --symbol " + symbols + "\n"
                + "lockstep demo --strategy-jar " + jar + " --symbols " + symbols;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
