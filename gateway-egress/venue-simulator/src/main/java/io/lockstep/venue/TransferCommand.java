package io.lockstep.venue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.lockstep.codecs.Release;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.ExchangeNames;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ListedAccounts;
import io.lockstep.process.deployment.Mode;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.deployment.Project;
import io.lockstep.process.net.HttpClients;
import io.lockstep.process.status.StatusClient;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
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
            description = "The account's API key (default: that of the market in lockstep.conf, or paper).")
    private @Nullable String account;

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
            description = "The venue's status address (default: that of lockstep.conf, or http://127.0.0.1:20102).")
    private @Nullable URI givenUrl;

    @Override
    public Integer call() {
        final URI url;
        final String key;
        try {
            final Deployment cell = givenUrl != null
                    ? null
                    : Project.find(null)
                            .map(project -> project.cells().getFirst())
                            .orElse(null);
            url = givenUrl != null ? givenUrl : statusUrl(cell);
            key = account != null ? account : accountOf(cell);
        } catch (ConfigException | IllegalArgumentException e) {
            spec.commandLine().getErr().println("lockstep venue-simulator: " + e.getMessage());
            return 2;
        }
        return send(url, key);
    }

    private static URI statusUrl(@Nullable Deployment cell) {
        if (cell == null || (cell.mode() == null && cell.all(ProcessKind.VENUE).isEmpty())) {
            return URI.create("http://127.0.0.1:20102");
        } else if (cell.all(ProcessKind.VENUE).isEmpty()) {
            throw new IllegalArgumentException(cell.file() + " runs no paper venue: name one with --status-url");
        }
        Project.requireOwnPorts(cell);
        return URI.create("http://" + cell.all(ProcessKind.VENUE).getFirst().status());
    }

    private String accountOf(@Nullable Deployment cell) {
        if (cell == null || cell.mode() != Mode.PAPER) {
            return TransferRequest.DEFAULT_ACCOUNT;
        }
        final List<Config> all =
                ListedAccounts.of(cell).map(ListedAccounts::entries).orElse(List.of());
        final List<String> keys = all.stream()
                .filter(each -> isSelected(each.getEnum(Venue.class, "venue")))
                .map(each -> each.getString("api-key"))
                .distinct()
                .toList();
        if (keys.size() != 1) {
            throw new IllegalArgumentException("the cell has accounts at "
                    + all.stream().map(each -> each.getString("venue")).toList()
                    + ": select one with --market, --exchange or --account");
        }
        return keys.getFirst();
    }

    private boolean isSelected(Venue venue) {
        return (VenueRegistry.exchange(venue).spot() == venue) == market.equalsIgnoreCase("spot")
                && (exchange.isEmpty() || VenueRegistry.exchange(venue).name().equalsIgnoreCase(exchange));
    }

    private int send(URI statusUrl, String key) {
        final String query = "?amount=" + encode(amount) + "&asset=" + encode(asset) + "&account=" + encode(key)
                + "&market=" + encode(market) + "&silent=" + isSilent
                + (exchange.isEmpty() ? "" : "&exchange=" + encode(exchange));
        try (StatusClient client = new StatusClient(TIMEOUT, HttpClients.direct())) {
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
