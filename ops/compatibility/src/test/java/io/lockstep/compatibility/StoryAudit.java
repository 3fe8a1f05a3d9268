package io.lockstep.compatibility;

import io.lockstep.archivetools.silence.Activity;
import io.lockstep.archivetools.silence.Silence;
import io.lockstep.archivetools.why.Story;
import io.lockstep.cell.audit.CommittedOrders;
import io.lockstep.cell.audit.VenueLedgerFile;
import io.lockstep.codecs.ClientOrderId;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Whether the stories that a cell's logs and journals tell of its orders are whole, and what the venue wrote down itself, and what
 * members' logs say where they are read without them.
 */
final class StoryAudit {
    private final Map<String, VenueLedgerFile.Line> orders = new HashMap<>();
    private final Map<String, VenueLedgerFile.Line> fills = new HashMap<>();
    /** The venue's codes. */
    private final Map<String, String> refused = new HashMap<>();

    private final List<String> findings = new ArrayList<>();

    private StoryAudit(List<VenueLedgerFile.Line> ledger, int cell) {
        final Map<Long, String> names = new HashMap<>();
        for (final VenueLedgerFile.Line line : ledger) {
            if (line.isOrder()
                    && ClientOrderId.isOurs(line.clientOrderId())
                    && ClientOrderId.parse(line.clientOrderId()).cell() == cell) {
                names.put(line.orderId(), line.clientOrderId());
                orders.put(line.clientOrderId(), line);
            } else if (line.isFill() && names.containsKey(line.orderId())) {
                final String name = names.get(line.orderId());
                fills.put(name + " " + line.loggedTradeId(Objects.requireNonNull(orders.get(name))), line);
            } else if (line.text("fact").equals("rejected") && names.containsKey(line.orderId())) {
                refused.put(names.get(line.orderId()), line.text("code"));
            }
        }
    }

    /**
     * Compares them.
     *
     * @param stories of all orders
     * @param cell the number of the cell in the orders' names
     * @return what is missing, or not as the venue has it; nothing where all is well
     */
    static List<String> of(List<VenueLedgerFile.Line> ledger, List<Story> stories, int cell) {
        final StoryAudit audit = new StoryAudit(ledger, cell);
        final Set<String> told = new HashSet<>();
        for (final Story story : stories) {
            story.holes().forEach(hole -> audit.findings.add(story.title() + ": " + hole));
            final Map<Integer, String> names = new HashMap<>();
            for (final Story.Attempt attempt : story.attempts()) {
                names.put(attempt.number(), attempt.name());
                told.add(attempt.name());
                audit.compare(attempt);
            }
            for (final Story.Fill fill : story.fills()) {
                final String name = names.get(fill.attempt()) + " " + fill.tradeId();
                told.add(name);
                audit.compare(name, fill);
            }
        }
        audit.orders.keySet().stream()
                .filter(name -> !told.contains(name))
                .forEach(name -> audit.findings.add(name + ": is at the venue, but missing from the explanations"));
        audit.fills.keySet().stream()
                .filter(name -> !told.contains(name))
                .forEach(name ->
                        audit.findings.add(name + ": was filled at the venue, but is missing from the explanations"));
        return audit.findings;
    }

    /**
     * Compares them with a member's log.
     *
     * @return what is otherwise in it; nothing where all is well
     */
    static List<String> of(CommittedOrders log, List<Story> stories) {
        final Map<String, String> told = new TreeMap<>();
        final Map<String, Long> refusals = new TreeMap<>();
        for (final Story story : stories) {
            for (final Story.Attempt attempt : story.attempts()) {
                told.put(
                        number(story.orderId(), attempt.number()),
                        attempt.state() + " " + attempt.venueCode() + " " + fills(story, attempt.number()));
            }
            story.way().stream()
                    .filter(step -> step.text().startsWith("rejected "))
                    .forEach(step ->
                            refusals.merge(step.text().substring(step.text().lastIndexOf(' ') + 1), 1L, Long::sum));
        }
        final Map<String, Set<Long>> trades = new HashMap<>();
        log.fills()
                .keySet()
                .forEach(fill -> trades.computeIfAbsent(fill.clientOrderId(), _ -> new TreeSet<>())
                        .add(fill.tradeId()));
        final Map<String, String> logged = new TreeMap<>();
        log.attempts().forEach((name, attempt) -> {
            final ClientOrderId id = ClientOrderId.parse(name);
            logged.put(
                    number(id.orderId(), id.attempt()),
                    attempt.state() + " " + attempt.venueCode() + " " + trades.getOrDefault(name, Set.of()));
        });
        final List<String> findings = new ArrayList<>();
        if (!refusals.equals(log.rejections())) {
            findings.add("risk rejections: explained " + refusals + ", in the log " + log.rejections());
        }
        final Set<String> all = new TreeSet<>(told.keySet());
        all.addAll(logged.keySet());
        all.stream()
                .filter(name -> !Objects.equals(told.get(name), logged.get(name)))
                .forEach(name -> findings.add(
                        name + ": explained as " + told.get(name) + ", in the log as " + logged.get(name)));
        return findings;
    }

    private static String number(long orderId, int attempt) {
        return orderId + "/EA-" + attempt;
    }

    private static Set<Long> fills(Story story, int attempt) {
        return story.fills().stream()
                .filter(fill -> fill.attempt() == attempt)
                .map(Story.Fill::tradeId)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Times in which strategies did nothing, and nobody says why.
     *
     * @param period that was looked at each time
     */
    static List<String> of(Collection<Activity> activities, Duration period) {
        final List<String> findings = new ArrayList<>();
        for (final Activity activity : activities) {
            long lengthNs = 0;
            for (final Silence silence : activity.silences()) {
                lengthNs += silence.toNs() - silence.fromNs();
                if (silence.gate().equals("UNSAID") || silence.why().isBlank()) {
                    findings.add(activity.strategy() + ": " + silence);
                }
            }
            if (lengthNs != activity.silent() * period.toNanos()) {
                findings.add(activity.strategy() + ": " + activity.silent() + " of " + activity.periods()
                        + " periods silent, explained " + lengthNs + " ns");
            }
        }
        return findings;
    }

    /** What never came to the venue has no name there. */
    private void compare(Story.Attempt attempt) {
        final VenueLedgerFile.Line order = orders.get(attempt.name());
        if (order != null
                && !(order.text("side").equals(attempt.side())
                        && isSame(order.text("quantity"), attempt.quantity())
                        && (order.text("price").isEmpty() || isSame(order.text("price"), attempt.price())))) {
            findings.add(attempt + ": arrived as " + order.fields());
        }
        final String code = refused.get(attempt.name());
        final boolean isTold = attempt.state().equals("REJECTED")
                && Integer.toString(attempt.venueCode()).equals(code);
        if (code != null && !isTold && !attempt.state().equals("NOT_SENT")) { // whose refusal got lost
            findings.add(attempt + ": refused by the venue with " + code);
        }
    }

    private void compare(String name, Story.Fill fill) {
        final VenueLedgerFile.Line traded = fills.get(name);
        if (traded == null) {
            findings.add(name + ": is in the explanations, but was not filled at the venue");
        } else if (!isSame(traded.text("quantity"), fill.quantity()) || !isSame(traded.text("price"), fill.price())) {
            findings.add(name + ": explained as " + fill + ", traded as " + traded.fields());
        }
    }

    private static boolean isSame(String number, String other) {
        return new BigDecimal(number).compareTo(new BigDecimal(other)) == 0;
    }
}
