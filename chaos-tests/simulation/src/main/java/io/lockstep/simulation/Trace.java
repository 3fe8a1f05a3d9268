package io.lockstep.simulation;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.simulation.positions.Action;
import io.lockstep.simulation.world.WorldSettings;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.venue.faults.Fault;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * What was decided about a world, as JSON: the seed says how the world is made and where its smaller chances come from; what
 * goes wrong stands here, so that it can be made less. Fields: {@code seed, venue, positions, initDefaults, feeCoin, programs, attackMs, isLossy, broken, venueFaults} (their
 * words), {@code faults} (each {@code atMs, kind, target, forMs}), {@code level, isLevelFixed} and {@code actions} (each
 * {@code "atMs kind shard seed"}).
 */
record Trace(long seed, Knobs knobs) {
    String json() throws IOException {
        final StringWriter text = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(text)) {
            json.writeStartObject();
            json.writeNumberField("seed", seed);
            json.writeStringField("venue", knobs.world().exchange().name());
            json.writeBooleanField("positions", knobs.world().hasPositions());
            json.writeBooleanField("initDefaults", knobs.world().rules().hasInitDefaults());
            json.writeBooleanField("feeCoin", knobs.world().rules().hasFeeCoin());
            json.writeNumberField("programs", knobs.world().rules().programSeed());
            json.writeNumberField("attackMs", knobs.attackMs());
            json.writeBooleanField("isLossy", knobs.isLossy());
            json.writeStringField("broken", knobs.broken().name());
            json.writeNumberField("level", knobs.world().firstLevel());
            json.writeBooleanField("isLevelFixed", knobs.isLevelFixed());
            json.writeArrayFieldStart("actions");
            for (final Action action : knobs.actions()) {
                json.writeString(action.atMs() + " " + action.kind() + " " + action.shardId() + " " + action.seed());
            }
            json.writeEndArray();
            json.writeArrayFieldStart("venueFaults");
            for (final Fault fault : knobs.venueFaults()) {
                json.writeString(fault.word());
            }
            json.writeEndArray();
            json.writeArrayFieldStart("faults");
            for (final FaultEvent fault : knobs.faults()) {
                json.writeStartObject();
                json.writeNumberField("atMs", fault.atMs());
                json.writeStringField("kind", fault.kind().name());
                json.writeNumberField("target", fault.target());
                json.writeNumberField("forMs", fault.forMs());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        }
        return text.toString();
    }

    /** @throws IOException where it is no trace: with what is wrong */
    static Trace parse(String text) throws IOException {
        try (JsonParser json = new JsonFactory().createParser(text)) {
            require(json.nextToken() == JsonToken.START_OBJECT, "a trace is a JSON object");
            long seed = 0;
            Exchange exchange = VenueRegistry.DEFAULT;
            boolean hasPositions = false;
            boolean hasInitDefaults = false;
            boolean hasFeeCoin = false;
            long programSeed = 0;
            long attackMs = 0;
            boolean isLossy = false;
            Knobs.Broken broken = Knobs.Broken.NOTHING;
            Set<Fault> venueFaults = EnumSet.noneOf(Fault.class);
            List<FaultEvent> faults = List.of();
            List<Action> actions = null;
            int level = 0;
            boolean isLevelFixed = false;
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                final String name = json.currentName();
                json.nextToken();
                switch (name) {
                    case "seed" -> seed = json.getLongValue();
                    case "venue" -> exchange = VenueRegistry.named(json.getText());
                    case "positions" -> hasPositions = json.getBooleanValue();
                    case "initDefaults" -> hasInitDefaults = json.getBooleanValue();
                    case "feeCoin" -> hasFeeCoin = json.getBooleanValue();
                    case "programs" -> programSeed = json.getLongValue();
                    case "attackMs" -> attackMs = json.getLongValue();
                    case "isLossy" -> isLossy = json.getBooleanValue();
                    case "broken" -> broken = Knobs.Broken.valueOf(json.getText());
                    case "venueFaults" -> venueFaults = venueFaults(json);
                    case "faults" -> faults = faults(json);
                    case "actions" -> actions = actions(json);
                    case "level" -> level = json.getIntValue();
                    case "isLevelFixed" -> isLevelFixed = json.getBooleanValue();
                    default -> throw new IOException("unknown field " + name);
                }
            }
            require(level >= 0 && level <= Levels.NEWEST, "unknown level " + level);
            final Knobs varied = Knobs.of(seed, hasPositions).at(exchange);
            final Knobs drawn = hasInitDefaults ? varied.withDefaultsOf(seed) : varied;
            final WorldSettings first = hasFeeCoin ? drawn.world().withFeeCoin() : drawn.world();
            final WorldSettings world = programSeed == 0 ? first : first.withPrograms(programSeed);
            final int shards = world.markets().size();
            requireShards(Objects.requireNonNullElse(actions, List.of()), shards);
            return new Trace(
                    seed,
                    new Knobs(
                            level == 0 ? world : world.withFirstLevel(level),
                            attackMs,
                            isLossy,
                            venueFaults,
                            faults,
                            broken,
                            Objects.requireNonNullElse(actions, drawn.actions()),
                            isLevelFixed));
        } catch (IllegalArgumentException e) {
            throw new IOException("invalid trace file: " + e.getMessage(), e);
        }
    }

    private static void requireShards(List<Action> actions, int shards) throws IOException {
        for (final Action action : actions) {
            require(action.shardId() >= 0 && action.shardId() < shards, "unknown shard " + action.shardId());
        }
    }

    private static void require(boolean isSo, String what) throws IOException {
        if (!isSo) {
            throw new IOException("invalid trace file: " + what);
        }
    }

    private static Set<Fault> venueFaults(JsonParser json) throws IOException {
        final Set<Fault> faults = EnumSet.noneOf(Fault.class);
        while (json.nextToken() != JsonToken.END_ARRAY) {
            final String word = json.getText();
            require(
                    faults.addAll(List.of(Fault.values()).stream()
                            .filter(fault -> fault.word().equals(word))
                            .toList()),
                    "unknown venue fault " + word);
        }
        return faults;
    }

    private static List<FaultEvent> faults(JsonParser json) throws IOException {
        final List<FaultEvent> faults = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            long atMs = 0;
            long forMs = 0;
            int target = 0;
            FaultKind kind = FaultKind.LEADER_KILLED;
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                final String name = json.currentName();
                json.nextToken();
                switch (name) {
                    case "atMs" -> atMs = json.getLongValue();
                    case "kind" -> kind = FaultKind.valueOf(json.getText());
                    case "target" -> target = json.getIntValue();
                    case "forMs" -> forMs = json.getLongValue();
                    default -> throw new IOException("unknown field " + name);
                }
            }
            faults.add(new FaultEvent(atMs, kind, target, forMs));
        }
        return faults;
    }

    private static List<Action> actions(JsonParser json) throws IOException {
        final List<Action> actions = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            final String text = String.valueOf(json.getText());
            final String[] words = text.split(" ", -1);
            require(words.length == 4, "an action has a time, kind, shard and seed, but is " + text);
            final int shardId = Integer.parseInt(words[2]);
            actions.add(new Action(
                    Long.parseLong(words[0]), Action.Kind.valueOf(words[1]), shardId, Integer.parseInt(words[3])));
        }
        return actions;
    }
}
