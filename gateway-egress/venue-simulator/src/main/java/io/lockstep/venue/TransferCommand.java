package io.lockstep.venue;

import io.lockstep.codecs.Release;
import io.lockstep.codecs.venue.ExchangeNames;
import io.lockstep.process.status.StatusClient;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./lockstep venue-simulator deposit} and {@code withdraw}: clients of a running paper venue's admin API. */
@Command(
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        footer = {
            "",
            "Prints the new balance as JSON. Exit codes: 0 booked, 1 rejected or no response, 2 invalid options."
        })
abstract class TransferCommand implements Callable<Integer> {
    /** Adds to a wallet. */
    @Command(name = "deposit", description = "Adds an amount to a wallet of a running paper venue.")
    static final class Deposit extends TransferCommand {}

    /** Takes from a wallet. */
    @Command(name = "withdraw", description = "Takes an amount from a wallet of a running paper venue.")
    static final class Withdraw extends TransferCommand {}

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int OK = 200;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "AMOUNT", description = "For example 500 or 0.25.")
    private String amount = "";

    @Parameters(index = "1", paramLabel = "ASSET", description = "For example USDT.")
    private String asset = "";

    @Option(
            names = "--account",
            paramLabel = "API-KEY",
            description = "The account's API key (default: ${DEFAULT-VALUE}).")
    private String account = TransferRequest.DEFAULT_ACCOUNT;

    @Option(
            names = "--exchange",
            paramLabel = "NAME",
            completionCandidates = ExchangeNames.class,
            description = "Which exchange, if the venue has several: ${COMPLETION-CANDIDATES}.")
    private String exchange = "";

    @Option(names = "--market", paramLabel = "spot|usdm", description = "Which wallet (default: ${DEFAULT-VALUE}).")
    private String market = "spot";

    @Option(
            names = "--silent",
            description =
                    "Send no event and keep no history entry, so that a cell finds a ledger difference and halts.")
    private boolean isSilent;

    @Option(
            names = "--status-url",
            paramLabel = "URL",
            description = "The venue's status address (default: ${DEFAULT-VALUE}).")
    private URI statusUrl = URI.create("http://127.0.0.1:20102");

    @Override
    public Integer call() {
        final String query = "?amount=" + encode(amount) + "&asset=" + encode(asset) + "&account=" + encode(account)
                + "&market=" + encode(market) + "&silent=" + isSilent
                + (exchange.isEmpty() ? "" : "&exchange=" + encode(exchange));
        try (StatusClient client = new StatusClient(TIMEOUT)) {
            final HttpResponse<String> response =
                    client.send("POST", statusUrl.resolve("/admin/" + spec.name() + query));
            final boolean isBooked = response.statusCode() == OK;
            (isBooked ? spec.commandLine().getOut() : spec.commandLine().getErr()).println(response.body());
            return isBooked ? 0 : 1;
        } catch (IllegalArgumentException e) {
            throw new ParameterException(
                    spec.commandLine(), "--status-url must be like http://127.0.0.1:20102, but is " + statusUrl, e);
        } catch (IOException e) {
            spec.commandLine()
                    .getErr()
                    .println("lockstep venue-simulator: no response from a paper venue at " + statusUrl + " (" + e
                            + "). Check --status-url");
            return 1;
        }
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
