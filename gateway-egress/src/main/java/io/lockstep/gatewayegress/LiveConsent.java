package io.lockstep.gatewayegress;

import io.lockstep.gatewayegress.GatewayConfig.Environment;
import java.io.Console;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Live trading needs two confirmations: a command-line flag and a typed phrase. A setting can replace each. */
final class LiveConsent {
    static final String WORDS = "trade real money";

    private LiveConsent() {}

    /**
     * Checks whether the gateway may start.
     *
     * @param isAsked whether the command line has {@code --live}
     * @param typed asks a person to type {@link #WORDS}; null without a terminal
     * @return null if it may start; otherwise the reason and the remedy
     */
    static @Nullable String refusal(GatewayConfig config, boolean isAsked, Supplier<@Nullable String> typed) {
        if (config.environment() != Environment.LIVE) {
            return null;
        }
        if (!isAsked && !config.liveWithoutFlag()) {
            return "venue-environment is LIVE, but --live is missing. Add --live, or for a service set live-without-flag = true";
        }
        if (config.mayTradeRealMoney()) {
            return null;
        }
        final String answer = typed.get();
        if (answer == null) {
            return "live trading needs a confirmation at a terminal, or the setting i-understand-this-trades-real-money = true";
        }
        return answer.strip().equals(WORDS) ? null : "live trading was not confirmed: type exactly \"" + WORDS + "\"";
    }

    @SuppressWarnings("SystemConsoleNull") // whether there may be none differs from Java to Java
    static @Nullable String askAtTerminal() {
        final Console console = System.console();
        return console == null || !console.isTerminal()
                ? null
                : console.readLine("This gateway will trade real money. To continue, type: %s%n> ", WORDS);
    }
}
