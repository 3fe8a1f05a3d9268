package io.lockstep.archivetools.why;

import io.lockstep.archivetools.log.DamagedLogException;
import io.lockstep.archivetools.why.Story.Step;
import io.lockstep.archivetools.wire.WireEntry;
import io.lockstep.archivetools.wire.WireReader;
import io.lockstep.codecs.WireJournalLayout;
import io.lockstep.codecs.wire.WireKind;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds in gateways' wire journals what was said of orders: by the name that an attempt has at the venue, by the number of the
 * request that asked for something, and by the venue's own number where trades are read later.
 */
final class Journals {
    /** So begins what the venue said. */
    static final String FROM_VENUE = "from the venue: ";

    /** Clocks of gateways and members may differ, and the venue may say it again later. */
    private static final long MARGIN_NS = TimeUnit.MINUTES.toNanos(1);

    private static final int RADIX = 36;

    /** Our names as Binance and as OKX have them: cell, shard, order, attempt. */
    private static final Pattern NAME = Pattern.compile(
            "L[-X]([0-9a-z]{1,2})[-X]([0-9a-z]{1,5})[-X]([0-9a-z]{1,13})[-X]([0-9a-z]{1,5})(?:[-X][0-9a-z]{1,4})?\\b");

    private static final Pattern REQUEST = Pattern.compile("^\\{\"(?:id|reqId)\":\"([^\"]+)\"");
    /** When the venue did it, in milliseconds: Binance's answers, Binance's events, OKX, Bybit. */
    private static final Pattern VENUE_TIME =
            Pattern.compile("\"(?:transactTime|updateTime|T|uTime|ts|creationTime)\":\"?([0-9]{13})\\b");

    private static final Pattern VENUE_ORDER = Pattern.compile("\\{[^{}]*\"orderId\":([0-9]{1,18})[^{}]*}");
    private static final Pattern SYMBOL = Pattern.compile("\"symbol\":\"([^\"]+)\"");

    /** An attempt of one of the stories. */
    private record Attempt(StoryBuilder story, AttemptBuilder attempt) {}

    private final Map<Long, StoryBuilder> stories;
    private final Map<String, Attempt> byVenueOrder = new HashMap<>();
    private final Map<String, Set<Attempt>> byRequest = new HashMap<>();
    private final List<String> read = new ArrayList<>();
    private String gateway = "";

    private Journals(Map<Long, StoryBuilder> stories) {
        this.stories = stories;
        for (final StoryBuilder story : stories.values()) {
            for (final AttemptBuilder attempt : story.attempts.values()) {
                if (attempt.venueOrderId != 0) {
                    final String symbol = story.shard.replaceAll("\\..*", "");
                    byVenueOrder.put(
                            attempt.account + " " + symbol + " " + attempt.venueOrderId, new Attempt(story, attempt));
                }
            }
        }
    }

    /** The gateways' directories beside the members', or beside one of them. */
    static List<Path> find(Path dataDir) throws IOException {
        final List<Path> found = new ArrayList<>();
        for (final Path directory : List.of(dataDir, dataDir.toAbsolutePath().resolveSibling(""))) {
            if (found.isEmpty() && Files.isDirectory(directory)) {
                try (DirectoryStream<Path> gateways = Files.newDirectoryStream(directory, "gateway-*")) {
                    gateways.forEach(gateway -> {
                        if (Files.isDirectory(gateway.resolve(WireJournalLayout.DIRECTORY))) {
                            found.add(gateway);
                        }
                    });
                }
            }
        }
        found.sort(null);
        return found;
    }

    /**
     * Adds what the journals have.
     *
     * @return which were read, and what was wrong with them
     */
    static String read(List<Path> gateways, Map<Long, StoryBuilder> stories) {
        final Journals journals = new Journals(stories);
        final LongSummaryStatistics times = stories.values().stream()
                .flatMap(story -> story.way.stream())
                .mapToLong(Step::timeNs)
                .summaryStatistics();
        for (final Path directory : times.getCount() == 0 ? List.<Path>of() : gateways) {
            journals.gateway = directory.getFileName().toString();
            try {
                WireReader.readGrowing(
                        directory, journals::onEntry, times.getMin() - MARGIN_NS, times.getMax() + MARGIN_NS);
                journals.read.add(journals.gateway);
            } catch (DamagedLogException | IOException e) {
                journals.read.add(journals.gateway + " (incomplete: " + e.getMessage() + ")");
            }
        }
        return journals.read.isEmpty()
                ? "no gateway directory was found next to the members' directories; pass one with --gateway"
                : "searched the journals of " + String.join(", ", journals.read);
    }

    private void onEntry(WireEntry entry) {
        final String connection = gateway + " " + entry.accountId() + " " + entry.channel() + " ";
        switch (entry.kind()) {
            case OPENED, CLOSED -> byRequest.keySet().removeIf(request -> request.startsWith(connection));
            case SENT, RECEIVED, ASKED, ANSWERED -> onText(entry, connection + request(entry));
            default -> {} // says nothing of orders
        }
    }

    /** The number by which an answer names its request; "" where it is no answer. */
    private static String request(WireEntry entry) {
        if (entry.requestId() != 0) {
            return Long.toString(entry.requestId());
        }
        final Matcher request = REQUEST.matcher(entry.text());
        return request.find() ? request.group(1) : "";
    }

    private void onText(WireEntry entry, String request) {
        final boolean isAnswer = entry.kind() == WireKind.RECEIVED || entry.kind() == WireKind.ANSWERED;
        final Set<Attempt> concerned = new LinkedHashSet<>();
        final Matcher name = NAME.matcher(entry.text());
        while (name.find()) {
            final Attempt attempt = attempt(name);
            if (attempt != null) {
                attempt.attempt.name = name.group();
                concerned.add(attempt);
            }
        }
        if (!isAnswer) {
            if (!concerned.isEmpty()) {
                byRequest.put(request, concerned);
            }
        } else if (!request.endsWith(" ")) {
            concerned.addAll(byRequest.getOrDefault(request, Set.of()));
        }
        concerned.forEach(attempt -> add(attempt, entry, entry.text(), isAnswer));
        if (entry.kind() == WireKind.ANSWERED) {
            addTrades(entry, concerned);
        }
    }

    private @Nullable Attempt attempt(Matcher name) {
        final StoryBuilder story = stories.get(Long.parseLong(name.group(3), RADIX));
        if (story == null || story.shardId != Integer.parseInt(name.group(2), RADIX)) {
            return null;
        }
        final AttemptBuilder attempt = story.attempts.get(Integer.parseInt(name.group(4), RADIX));
        return attempt == null ? null : new Attempt(story, attempt);
    }

    /** A list of trades names orders by the venue's numbers: only what is about the order is shown of it. */
    private void addTrades(WireEntry entry, Set<Attempt> known) {
        final Matcher each = VENUE_ORDER.matcher(entry.text());
        while (!byVenueOrder.isEmpty() && each.find()) {
            final Matcher symbol = SYMBOL.matcher(each.group());
            final Attempt attempt = symbol.find()
                    ? byVenueOrder.get(entry.accountId() + " " + symbol.group(1) + " " + each.group(1))
                    : null;
            if (attempt != null && !known.contains(attempt)) {
                add(attempt, entry, each.group(), true);
            }
        }
    }

    private void add(Attempt of, WireEntry entry, String text, boolean isAnswer) {
        if (isAnswer) {
            final Matcher time = VENUE_TIME.matcher(text);
            of.attempt.received(
                    entry.timeNs(), time.find() ? TimeUnit.MILLISECONDS.toNanos(Long.parseLong(time.group(1))) : 0);
        } else {
            of.attempt.sent(entry.timeNs());
        }
        final String status = entry.status() == 0 ? "" : "status " + entry.status() + " ";
        of.story.way.add(new Step(
                entry.timeNs(),
                gateway,
                0,
                of.attempt.number,
                (isAnswer ? FROM_VENUE : "to the venue: ") + status + text));
    }
}
