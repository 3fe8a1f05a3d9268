package io.lockstep.backtest;

import io.lockstep.backtest.cell.AccountTerms;
import io.lockstep.python.BotSpec;
import io.lockstep.venue.exchange.account.UsdmSettings;
import io.lockstep.venue.exchange.listing.Market;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for the margin of perpetuals. */
final class MarginArguments {
    @Option(
            names = "--margin",
            paramLabel = "cross|isolated",
            description =
                    "Margin mode of perpetuals; isolated needs --leverage (default: cross, or a Freqtrade strategy's margin_mode).")
    private @Nullable String mode;

    @Option(
            names = "--leverage",
            paramLabel = "N",
            description =
                    "The leverage that is set at the venue, from 1 to 125. It decides the margin of a position, not its size (default: 20).")
    private @Nullable Integer leverage;

    AccountTerms terms(BotSpec.Freqtrade declared) {
        if (mode != null && !mode.matches("cross|isolated")) {
            throw new IllegalArgumentException("--margin must be cross or isolated, but is " + mode);
        }
        if (leverage != null && (leverage < 1 || leverage > UsdmSettings.LEVERAGE_MAX)) {
            throw new IllegalArgumentException(
                    "--leverage must be from 1 to " + UsdmSettings.LEVERAGE_MAX + ", but is " + leverage);
        }
        if (declared.isPresent() && (leverage != null || mode != null)) {
            throw new IllegalArgumentException(
                    "--leverage and --margin do not apply to a Freqtrade strategy: use its leverage callback and margin_mode");
        }
        if ("isolated".equals(mode) && leverage == null) {
            throw new IllegalArgumentException(
                    "--margin isolated needs --leverage, which decides the margin of each position");
        }
        return new AccountTerms(
                leverage == null ? 0 : leverage,
                "isolated".equals(mode == null ? declared.marginMode() : mode),
                Map.of("spot", Market.SPOT, "futures", Market.USDM).get(declared.tradingMode()));
    }
}
