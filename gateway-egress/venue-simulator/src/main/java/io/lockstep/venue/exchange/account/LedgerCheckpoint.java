package io.lockstep.venue.exchange.account;

import io.lockstep.codecs.DurableFiles;
import io.lockstep.process.status.StatusJson;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.ledger.LedgerReader;
import io.lockstep.venue.exchange.listing.Listings;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The venue's state at a line of its ledger, so that a start replays only the later lines. The file is derived from the ledger alone, and is
 * ignored if it is damaged or does not match.
 */
public final class LedgerCheckpoint {
    public static final String FILE_NAME = "checkpoint-1.json.gz";

    /** How far a checkpoint stays behind the last fact, because only later orders and trades can be queried after a start. */
    public static final Duration HISTORY = Duration.ofDays(30);

    private static final Logger LOG = LoggerFactory.getLogger(LedgerCheckpoint.class);
    private static final int FACTS_PER_PRUNING = 10_000;

    /** @param facts those of open orders, and margin settings */
    record Content(LedgerReader.Mark mark, List<String> facts, TableTotals totals) {}

    private final OrderTable table;
    private final List<Fact> facts = new ArrayList<>();
    private LedgerReader.Mark mark = LedgerReader.Mark.BEGINNING;
    private long applied;

    private LedgerCheckpoint(OrderTable table) {
        this.table = table;
    }

    /** Without a usable file, returns the beginning of the ledger. */
    public static LedgerCheckpoint load(Path ledger, Supplier<OrderTable> emptyTable) {
        final Path file = ledger.resolveSibling(FILE_NAME);
        if (Files.exists(file)) {
            try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(Files.readAllBytes(file)))) {
                final Content content = StatusJson.read(
                                new String(in.readAllBytes(), StandardCharsets.UTF_8), Content.class)
                        .orElseThrow();
                if (!content.mark.isIn(ledger)) {
                    throw new IOException("it belongs to another ledger");
                }
                return new LedgerCheckpoint(emptyTable.get()).restore(content);
            } catch (IOException | RuntimeException e) {
                LOG.warn("reading the whole ledger, because {} cannot be used: {}", file, e.getMessage());
            }
        }
        return new LedgerCheckpoint(emptyTable.get());
    }

    private LedgerCheckpoint restore(Content content) throws IOException {
        for (final String line : content.facts) {
            apply(LedgerReader.parse(line));
        }
        table.restore(content.totals);
        mark = content.mark;
        return this;
    }

    /** Moves the checkpoint forward. It works on a table of its own, so it can run beside the venue. */
    public static void advance(Path ledger, Listings listings, long latestFactNs) throws IOException {
        final LedgerCheckpoint next = load(ledger, () -> new OrderTable(new VenueTime(0, 0), listings, Map.of()));
        final LedgerReader.Mark end =
                LedgerReader.read(ledger, next.mark, latestFactNs - HISTORY.toNanos(), next::apply);
        if (end.equals(next.mark)) {
            return;
        }
        next.prune();
        final Content content =
                new Content(end, next.facts.stream().map(LedgerReader::format).toList(), next.table.totals());
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(StatusJson.write(content).getBytes(StandardCharsets.UTF_8));
        }
        DurableFiles.replace(ledger.resolveSibling(FILE_NAME), bytes.toByteArray());
    }

    private void apply(Fact fact) {
        table.apply(fact);
        if (fact instanceof Fact.Margined later) {
            facts.removeIf(each -> each instanceof Fact.Margined earlier
                    && earlier.account().equals(later.account())
                    && earlier.symbol().equals(later.symbol()));
        }
        facts.add(fact);
        if (++applied % FACTS_PER_PRUNING == 0) {
            prune();
        }
    }

    /** Keeps the facts that later ones can depend on. An order list stays whole while any of its orders is open. */
    private void prune() {
        table.forgetEnded(0);
        final Set<Long> open = new HashSet<>();
        table.open().forEach(order -> open.add(order.orderId()));
        table.undecided().forEach(order -> open.add(order.orderId()));
        for (final Fact fact : facts) {
            if (fact instanceof Fact.Listed list && !Collections.disjoint(open, list.orderIds())) {
                open.addAll(list.orderIds());
            }
        }
        final Set<Fact.Waiting> waiting = Set.copyOf(table.algos().waiting());
        facts.removeIf(fact -> switch (fact) {
            case Fact.Margined _ -> false;
            case Fact.Waiting order -> !waiting.contains(order);
            case Fact.Listed list -> !open.containsAll(list.orderIds());
            default -> !open.contains(fact.orderId());
        });
    }

    public OrderTable table() {
        return table;
    }

    public LedgerReader.Mark mark() {
        return mark;
    }
}
