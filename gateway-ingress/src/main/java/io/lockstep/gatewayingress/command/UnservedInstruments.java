package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.feed.Refusals;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.status.StatusClient;
import io.lockstep.process.status.StatusJson;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The instruments that none of the running feeds publishes. A paper venue reports why it does not list one. */
public final class UnservedInstruments {
    public static final String REMEDY = "Correct its name, or remove it from its strategy or cell";

    /** Part of a feed's status. The lists of these reports are null from older releases. */
    record FeedReport(
            @Nullable List<Entry> unserved, @Nullable List<Book> books) {}

    record Book(String symbol, String venue) {}

    record VenueReport(@Nullable List<MarketReport> markets) {}

    record MarketReport(@Nullable List<Entry> skipped) {}

    record Entry(String symbol, String venue, String reason) {
        boolean isOf(String otherSymbol, String otherVenue) {
            return symbol.equals(otherSymbol) && venue.equals(otherVenue);
        }
    }

    /** @param isRefused whether the source has responded, so that waiting is useless */
    private record Finding(Entry entry, boolean isRefused) {}

    private final List<Finding> findings;
    private final List<FeedReport> reports;

    /** @param venueStatuses one for each paper venue of the deployment, empty if it does not respond. All statuses are JSON */
    public UnservedInstruments(List<String> feedStatuses, List<String> venueStatuses) {
        reports = feedStatuses.stream()
                .flatMap(page -> StatusJson.read(page, FeedReport.class).stream())
                .toList();
        final List<List<Entry>> feeds =
                reports.stream().map(feed -> orEmpty(feed.unserved())).toList();
        final List<Entry> skipped = venueStatuses.stream()
                .flatMap(page -> StatusJson.read(page, VenueReport.class).stream())
                .flatMap(venue -> orEmpty(venue.markets()).stream())
                .flatMap(market -> orEmpty(market.skipped()).stream())
                .toList();
        findings = feeds.stream()
                .limit(1)
                .flatMap(List::stream)
                .filter(each -> feeds.stream().allMatch(feed -> find(feed, each).isPresent()))
                .map(each -> finding(each, skipped, !venueStatuses.isEmpty()))
                .toList();
    }

    public static UnservedInstruments query(Deployment deployment) {
        try (StatusClient http = new StatusClient(Duration.ofSeconds(3))) {
            return new UnservedInstruments(
                    statuses(http, deployment.all(ProcessKind.FEED)),
                    statuses(http, deployment.all(ProcessKind.VENUE)));
        }
    }

    private static List<String> statuses(StatusClient http, List<DeployedProcess> processes) {
        return StatusClient.concurrently(
                processes, each -> http.page(each.status(), "/status").orElse(""));
    }

    /** A paper venue lists a new instrument only once it has reopened, so only its own report is final. */
    private static Finding finding(Entry ofFeed, List<Entry> skipped, boolean hasPaperVenue) {
        if (!ofFeed.reason().startsWith(Refusals.UNLISTED)) {
            return new Finding(ofFeed, ofFeed.reason().startsWith(Refusals.PREFIX));
        }
        return find(skipped, ofFeed)
                .map(ofVenue -> new Finding(ofVenue, true))
                .orElseGet(() -> new Finding(ofFeed, !hasPaperVenue));
    }

    private static Optional<Entry> find(List<Entry> entries, Entry wanted) {
        return entries.stream()
                .filter(each -> each.isOf(wanted.symbol(), wanted.venue()))
                .findFirst();
    }

    private static <T> List<T> orEmpty(@Nullable List<T> list) {
        return Objects.requireNonNullElse(list, List.of());
    }

    /** Whether the feeds run, and none publishes or awaits an instrument. The log keeps one that was removed from the cell. */
    public boolean isRemoved(String instrumentName) {
        final List<Book> wanted = reports.stream()
                .flatMap(feed -> Stream.concat(
                        orEmpty(feed.books()).stream(),
                        orEmpty(feed.unserved()).stream().map(each -> new Book(each.symbol(), each.venue()))))
                .toList();
        return !wanted.isEmpty()
                && Stream.of(Venue.values())
                        .noneMatch(venue -> wanted.stream()
                                .anyMatch(each -> each.venue().equals(venue.name())
                                        && VenueRegistry.instrumentName(venue, each.symbol())
                                                .equals(instrumentName)));
    }

    public List<String> lines() {
        return findings.stream()
                .map(Finding::entry)
                .map(each -> "no feed publishes " + each.symbol() + " of " + each.venue() + ": " + each.reason())
                .toList();
    }

    /** The reasons of those instruments that are unsupported or unlisted, by id. A feed may still have an id's former symbol. */
    public Map<Integer, String> refused(List<CellConfig.Instrument> instruments) {
        final Map<Integer, String> reasons = new HashMap<>();
        for (final CellConfig.Instrument instrument : instruments) {
            findings.stream()
                    .filter(each -> each.isRefused()
                            && each.entry()
                                    .isOf(
                                            instrument.symbol(),
                                            instrument.venue().name()))
                    .forEach(each -> reasons.put(instrument.id(), each.entry().reason()));
        }
        return reasons;
    }
}
