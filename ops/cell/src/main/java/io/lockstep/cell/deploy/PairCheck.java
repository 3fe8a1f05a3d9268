package io.lockstep.cell.deploy;

import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.UnservedInstruments;
import io.lockstep.gatewayingress.feed.FeedConfig;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.LiveFeeds;
import io.lockstep.gatewayingress.feed.live.LiveSettings;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.venue.SkippedInstrument;
import io.lockstep.venue.VenueConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares pairs with the exchanges' lists before a feed requests them. It only warns, because its commands must work offline. */
public final class PairCheck {
    private static final long TIMEOUT_SECONDS = 10;

    private record Request(String source, LiveSettings live, List<InstrumentKey> keys, boolean isPaper) {}

    private PairCheck() {}

    /** @param isInteractive otherwise it contacts only exchanges whose address was given, so that a script needs no network */
    static List<String> lines(Path file, boolean isInteractive) {
        return check(
                VenueConfig.load(file, List.of()).exchanges().values().stream()
                        .filter(market -> isInteractive || market.source().contains(":"))
                        .map(market -> new Request(market.source(), market.live(), market.symbols(), true)),
                "up");
    }

    /** For instruments that a deployment is about to gain. */
    public static List<String> lines(Deployment deployment, List<CellConfig.Instrument> added) {
        return check(
                added.stream()
                        .map(each -> new InstrumentKey(each.id(), each.venue(), each.symbol()))
                        .collect(Collectors.groupingBy(
                                key -> VenueRegistry.exchange(key.venue()), LinkedHashMap::new, Collectors.toList()))
                        .entrySet()
                        .stream()
                        .flatMap(each -> request(deployment, each.getKey(), each.getValue()).stream()),
                "apply");
    }

    /** A paper venue lists a new instrument only once it has reopened, so its own source is used. */
    private static Optional<Request> request(Deployment deployment, Exchange exchange, List<InstrumentKey> keys) {
        if (!deployment.all(ProcessKind.VENUE).isEmpty()) {
            return Optional.ofNullable(VenueConfig.load(deployment.file(), List.of())
                            .exchanges()
                            .get(exchange.name()))
                    .map(market -> new Request(market.source(), market.live(), keys, true));
        }
        return deployment.all(ProcessKind.FEED).stream()
                .findFirst()
                .map(feed -> settings(deployment, feed))
                .flatMap(feed -> feed.sourceOf(exchange).map(source -> new Request(source, feed.live(), keys, false)));
    }

    private static FeedConfig settings(Deployment deployment, DeployedProcess feed) {
        return FeedConfig.load(deployment.file(), List.of("source-id=" + feed.id(), "egress-host=" + feed.host()));
    }

    /** @param command checks the pairs later */
    private static List<String> check(Stream<Request> requests, String command) {
        final List<CompletableFuture<List<String>>> checks = requests.filter(
                        request -> LiveFeeds.isLive(request.source))
                .map(request -> CompletableFuture.supplyAsync(() -> check(request, command), Thread::startVirtualThread)
                        .completeOnTimeout(
                                unchecked(request, command, "no response within " + TIMEOUT_SECONDS + " s"),
                                TIMEOUT_SECONDS,
                                TimeUnit.SECONDS)
                        .exceptionally(failure -> unchecked(request, command, failure.getMessage())))
                .toList();
        return checks.stream().flatMap(each -> each.join().stream()).toList();
    }

    private static List<String> check(Request request, String command) {
        try {
            return SkippedInstrument.request(request.source, request.live, request.keys, request.isPaper).stream()
                    .map(each -> "warning: " + each.symbol() + " of " + each.venue() + " cannot be traded: "
                            + each.reason() + ". " + UnservedInstruments.REMEDY)
                    .toList();
        } catch (IOException e) {
            return unchecked(request, command, e.getMessage());
        }
    }

    private static List<String> unchecked(Request request, String command, @Nullable String reason) {
        return List.of("note: the pairs at " + request.source + " were not checked, which lockstep " + command
                + " will do: " + reason);
    }
}
