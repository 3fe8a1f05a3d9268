package io.lockstep.archivetools.why;

import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Playhead;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.archivetools.state.Part;
import io.lockstep.archivetools.state.StrategyView;
import io.lockstep.archivetools.why.Story.Because;
import io.lockstep.archivetools.why.Story.Cause;
import io.lockstep.archivetools.why.Story.Decider;
import io.lockstep.archivetools.why.Story.Market;
import io.lockstep.archivetools.why.Story.Quote;
import io.lockstep.archivetools.why.Story.Remembered;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.portfolio.PairSelection;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Looks at books and strategies just before a decision and just behind it: for that the log is replayed once more. */
final class Scenes {
    private final Playhead playhead;

    private Scenes(History history, long from) throws IOException {
        playhead = history.near(from, new Watcher() {});
    }

    /** Adds what led to each story, and who decided. */
    static void add(History history, Collection<StoryBuilder> stories) throws IOException {
        final TreeMap<Long, List<StoryBuilder>> byCause = new TreeMap<>();
        for (final StoryBuilder story : stories) {
            if (story.causePosition >= 0) {
                byCause.computeIfAbsent(story.causeBefore, _ -> new ArrayList<>())
                        .add(story);
            }
        }
        if (!byCause.isEmpty()) {
            final Scenes scenes = new Scenes(history, byCause.firstKey());
            for (final Map.Entry<Long, List<StoryBuilder>> cause : byCause.entrySet()) {
                scenes.add(cause.getKey(), cause.getValue(), history.end());
            }
        }
    }

    private void add(long before, List<StoryBuilder> stories, long end) throws IOException {
        playhead.moveTo(before);
        final Map<Integer, Quote> quotes = new LinkedHashMap<>();
        final Map<Integer, Map<String, Object>> variables = new LinkedHashMap<>();
        for (final StoryBuilder story : stories) {
            for (final Shard shard : shards(story)) {
                final int instrumentId = shard.instrument().instrumentId();
                final Quote quote = quote(shard);
                if (quote != null) {
                    quotes.put(instrumentId, quote);
                }
            }
            final StrategySlot slot = playhead.state().strategies().find(story.strategyId);
            if (slot != null) {
                variables.put(story.strategyId, facts(view().of(slot), "variables"));
            }
        }
        playhead.step(end);
        for (final StoryBuilder story : stories) {
            final List<Market> markets = shards(story).stream()
                    .map(shard -> new Market(
                            playhead.names().instrument(shard.instrument().instrumentId()),
                            Quantities.unit(shard),
                            quotes.get(shard.instrument().instrumentId()),
                            quote(shard)))
                    .toList();
            story.cause =
                    new Cause(before, playhead.position(), playhead.timeNs(), entry(story), playhead.leader(), markets);
            story.decider = decider(story, variables.getOrDefault(story.strategyId, Map.of()));
        }
    }

    /** The first step of its way is the entry that led to it. */
    private static String entry(StoryBuilder story) {
        return story.way.stream()
                .filter(step -> step.position() == story.causePosition)
                .findFirst()
                .map(Story.Step::text)
                .orElse("");
    }

    private StrategyView view() {
        return new StrategyView(playhead.state(), playhead.names());
    }

    private List<Shard> shards(StoryBuilder story) {
        final StrategySlot slot = playhead.state().strategies().find(story.strategyId);
        final Shard own = playhead.state().shards().find(story.shardId);
        final List<Shard> shards = new ArrayList<>();
        if (own != null) {
            shards.add(own);
        }
        if (slot != null && slot.shards().end() == 2) {
            final Shard other = slot.context().shard() == own
                    ? slot.context().otherShard()
                    : slot.context().shard();
            if (other != null) {
                shards.add(other);
            }
        }
        return shards;
    }

    private @Nullable Quote quote(Shard shard) {
        final Book book = shard.book();
        if (book.bidTicks() == 0) {
            return null;
        }
        final int id = shard.instrument().instrumentId();
        return new Quote(
                playhead.names().instrumentPrice(id, book.bidTicks()),
                playhead.names().instrumentQuantity(id, book.bidLots()),
                playhead.names().instrumentPrice(id, book.askTicks()),
                playhead.names().instrumentQuantity(id, book.askLots()),
                playhead.state().clock().nowNs() - book.updatedNs());
    }

    private @Nullable Decider decider(StoryBuilder story, Map<String, Object> before) {
        final StrategySlot slot = playhead.state().strategies().find(story.strategyId);
        if (slot == null) {
            return null;
        }
        final Part now = view().of(slot);
        final Map<String, String> parameters = new LinkedHashMap<>();
        facts(now, "parameters").forEach((name, value) -> parameters.put(name, value.toString()));
        final List<Remembered> remembered = new ArrayList<>();
        facts(now, "variables").forEach((name, value) -> {
            // The variables of a portfolio strategy are not whole numbers. Its signals explain the order instead.
            if (value instanceof Long after) {
                remembered.add(new Remembered(name, before.get(name) instanceof Long old ? old : after, after));
            }
        });
        return new Decider(slot.name(), slot.kind(), parameters, remembered, because(story, slot));
    }

    private List<Because> because(StoryBuilder story, StrategySlot slot) {
        final Shard shard = playhead.state().shards().find(story.shardId);
        final PortfolioLeg leg = shard == null ? null : shard.owners().find(story.strategyId);
        final StrategyPortfolio portfolio = slot.portfolio();
        if (leg == null || portfolio == null || !portfolio.rules().pairs().exists()) {
            return story.because;
        }
        final PairSelection pairs = portfolio.rules().pairs();
        final String selection = "the pair list selected " + pairs.count() + " of " + pairs.candidates() + " pairs at "
                + Instant.ofEpochSecond(0, pairs.timeNs()).truncatedTo(ChronoUnit.SECONDS)
                + (pairs.rank(leg) == 0 ? ", without this one" : ", and this one has rank " + pairs.rank(leg));
        return Stream.concat(story.because.stream(), Stream.of(new Because(selection, "", "", true)))
                .toList();
    }

    private static Map<String, Object> facts(Part strategy, String part) {
        final Part found = strategy.part(part);
        return found == null ? Map.of() : found.facts();
    }
}
