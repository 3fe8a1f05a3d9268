package io.lockstep.backtest;

import io.lockstep.backtest.cell.PerExchange;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of simulated fills, shared by backtests, drift reports and shadows. */
public final class FillArguments {
    private static final Fees DEFAULT_FEES = new Fees(1_000, 1_000, 200, 500);

    @Option(
            names = "--fees",
            paramLabel = "MAKER,TAKER",
            description = "Fee rates: 0.02%%,0.05%% or 2bp,5bp (default: 10bp on spot, 2bp,5bp on perpetuals)."
                    + ExchangeOption.HELP)
    List<String> fees = new ArrayList<>();

    @Option(
            names = "--slippage",
            paramLabel = "RATE",
            description =
                    "Fill market orders, exits and other takers this much worse than the quote: 0.05%% or 5bp (default: 0)."
                            + ExchangeOption.HELP)
    List<String> slippage = new ArrayList<>();

    @Option(
            names = "--latency",
            paramLabel = "ORDER,RESPONSE",
            description = "One-way latency of an order to the venue, and of its response (default: 3ms each)."
                    + ExchangeOption.HELP)
    List<String> latency = new ArrayList<>();

    /** Uses the fees that a bot's class declares, unless the option is given. */
    public void defaultFees(String declared) {
        fees = ExchangeOption.orDeclared("--fees", fees, declared);
    }

    /** Throws an IllegalArgumentException for an invalid value, before long work begins. */
    public void validate() {
        latency();
        fees();
    }

    /** The exchanges that an option names. */
    Stream<String> exchanges() {
        return Stream.concat(fees().own().keySet().stream(), latency().own().keySet().stream());
    }

    public PerExchange<Latency.Bounds> latency() {
        return ExchangeOption.parse("--latency", latency, PerExchange.all(bounds("3ms")), FillArguments::bounds);
    }

    private static Latency.Bounds bounds(String text) {
        final List<Long> durationsNs = OptionText.durations(text);
        return new Latency.Bounds(durationsNs.get(0), 0, durationsNs.get(1), 0);
    }

    public PerExchange<Fees> fees() {
        return feesOr(DEFAULT_FEES);
    }

    PerExchange<Fees> feesOr(Fees defaults) {
        return feesOr(PerExchange.all(defaults));
    }

    PerExchange<Fees> feesOr(PerExchange<Fees> defaults) {
        return ExchangeOption.parse("--fees", fees, defaults, FillArguments::rates)
                .combine(
                        ExchangeOption.parse(
                                "--slippage", slippage, defaults.map(Fees::slippagePpm), FillArguments::slippagePpm),
                        Fees::withSlippage);
    }

    private static Fees rates(String text) {
        final List<Long> ppm = OptionText.parts(text);
        return new Fees(ppm.get(0), ppm.get(1), ppm.get(0), ppm.get(1));
    }

    private static long slippagePpm(String text) {
        if (text.equals("0")) {
            return 0;
        }
        final long ppm =
                text.matches("[0-9.]+ ?(%|bps?|ppm)") ? OptionText.parts(text).getFirst() : -1;
        if (ppm < 0 || ppm > Fees.MAX_SLIPPAGE_PPM) {
            throw new IllegalArgumentException(
                    "--slippage must be a rate from 0 to 10%, such as 0.05% or 5bp, but is " + text);
        }
        return ppm;
    }
}
