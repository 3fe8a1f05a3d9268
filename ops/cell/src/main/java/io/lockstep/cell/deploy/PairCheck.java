package io.lockstep.cell.deploy;

import io.lockstep.gatewayingress.command.UnservedInstruments;
import io.lockstep.gatewayingress.feed.LiveFeeds;
import io.lockstep.venue.SkippedInstrument;
import io.lockstep.venue.VenueConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Compares the pairs of a new dry run with the exchanges' lists. It only warns, because {@code init} must work offline. */
final class PairCheck {
    private static final long TIMEOUT_SECONDS = 10;

    private PairCheck() {}

    /** @param isInteractive otherwise it contacts only exchanges whose address was given, so that a script needs no network */
    static List<String> lines(Path file, boolean isInteractive) {
        final List<CompletableFuture<List<String>>> checks =
                VenueConfig.load(file, List.of()).exchanges().values().stream()
                        .filter(market -> LiveFeeds.isLive(market.source())
                                && (isInteractive || market.source().contains(":")))
                        .map(market -> CompletableFuture.supplyAsync(() -> check(market), Thread::startVirtualThread)
                                .completeOnTimeout(
                                        unchecked(market, "no response within " + TIMEOUT_SECONDS + " s"),
                                        TIMEOUT_SECONDS,
                                        TimeUnit.SECONDS)
                                .exceptionally(failure -> unchecked(market, failure.getMessage())))
                        .toList();
        return checks.stream().flatMap(each -> each.join().stream()).toList();
    }

    private static List<String> check(VenueConfig market) {
        try {
            return SkippedInstrument.request(market).stream()
                    .map(each -> "warning: " + each.symbol() + " of " + each.venue() + " cannot be traded: "
                            + each.reason() + ". " + UnservedInstruments.REMEDY)
                    .toList();
        } catch (IOException e) {
            return unchecked(market, e.getMessage());
        }
    }

    private static List<String> unchecked(VenueConfig market, @Nullable String reason) {
        return List.of(
                "note: the pairs at " + market.source() + " were not checked, which lockstep up will do: " + reason);
    }
}
