package io.lockstep.backtest;

import io.lockstep.backtest.cell.AccountTerms;
import io.lockstep.backtest.cell.PerExchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.python.BotSpec;
import io.lockstep.venue.exchange.account.UsdmSettings;
import io.lockstep.venue.exchange.listing.Market;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options for the margin of perpetuals. */
final class MarginArguments {
    @Option(
            names = "--margin",
            paramLabel = "cross|isolated",
            description =
                    "Margin mode of perpetuals; isolated needs --leverage (default: cross, or a Freqtrade strategy's margin_mode)."
                            + ExchangeOption.HELP)
    List<String> modes = new ArrayList<>();

    @Option(
            names = "--leverage",
            paramLabel = "N",
            description =
                    "The leverage that is set at the venue, from 1 to 125. It decides the margin of a position, not its size (default: 20, or that of a cell's shard)."
                            + ExchangeOption.HELP)
    List<String> leverages = new ArrayList<>();

    /** The exchanges that an option names. */
    Stream<String> exchanges() {
        return Stream.concat(
                ExchangeOption.exchanges("--margin", modes), ExchangeOption.exchanges("--leverage", leverages));
    }

    /** @param instruments only their exchanges need complete settings */
    PerExchange<AccountTerms> terms(BotSpec.Freqtrade declared, List<FeedInstrument> instruments) {
        final PerExchange<String> mode =
                ExchangeOption.parse("--margin", modes, PerExchange.all(""), MarginArguments::mode);
        final PerExchange<Integer> leverage =
                ExchangeOption.parse("--leverage", leverages, PerExchange.all(0), MarginArguments::leverage);
        final Map<String, AccountTerms> own = new TreeMap<>();
        for (final FeedInstrument each : instruments) {
            own.computeIfAbsent(
                    VenueRegistry.exchange(each.venue()).name(),
                    exchange -> terms(mode.at(exchange), leverage.at(exchange), declared));
        }
        return new PerExchange<>(AccountTerms.DEFAULT, own);
    }

    private static String mode(String text) {
        if (!text.matches("cross|isolated")) {
            throw new IllegalArgumentException("--margin must be cross or isolated, but is " + text);
        }
        return text;
    }

    private static int leverage(String text) {
        final int leverage = text.matches("\\+?[0-9]{1,9}") ? Integer.parseInt(text) : 0;
        if (leverage < 1 || leverage > UsdmSettings.LEVERAGE_MAX) {
            throw new IllegalArgumentException(
                    "--leverage must be from 1 to " + UsdmSettings.LEVERAGE_MAX + ", but is " + text);
        }
        return leverage;
    }

    private static AccountTerms terms(String mode, int leverage, BotSpec.Freqtrade declared) {
        if (declared.isPresent() && (leverage != 0 || !mode.isEmpty())) {
            throw new IllegalArgumentException(
                    "--leverage and --margin do not apply to a Freqtrade strategy: use its leverage callback and margin_mode");
        }
        if ("isolated".equals(mode) && leverage == 0) {
            throw new IllegalArgumentException(
                    "--margin isolated needs --leverage, which decides the margin of each position");
        }
        return new AccountTerms(
                leverage,
                "isolated".equals(mode.isEmpty() ? declared.marginMode() : mode),
                Map.of("spot", Market.SPOT, "futures", Market.USDM).get(declared.tradingMode()),
                declared.isPresent() || leverage != 0 || !mode.isEmpty());
    }
}
