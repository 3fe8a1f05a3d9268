package io.lockstep.simulation.positions;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.ClusterSettings;
import io.lockstep.simulation.world.LogEntry;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.simulation.world.World;
import io.lockstep.simulation.world.WorldSettings;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.wire.InputFamily;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RandomCommandsTest implements ClusterObserver {
    private static final Path SCHEMA = Path.of("../../codecs/src/main/resources/log.xml");
    private static final Pattern MESSAGE = Pattern.compile("message name=\"(\\w+)\"\\s+id=\"(\\d+)\"");
    private static final ClusterSettings CLUSTER =
            new ClusterSettings(VirtualTime.SECOND, 5 * VirtualTime.SECOND, 1, 256, 1_000_000, 64, 0, 0);

    private final Set<Integer> inputs = new HashSet<>();
    private final Set<String> limits = new HashSet<>();

    @Test
    void shouldSendEveryCommandAndLimit(@TempDir Path directory) throws IOException {
        try (World world =
                new World(new WorldSettings(CLUSTER, 0, 1, 0, 0, 0, 0, 0).withPositions(), 1, directory, this)) {
            world.start();
            final SplittableRandom random = new SplittableRandom(1);
            final List<Action.Kind> kinds =
                    new ArrayList<>(EnumSet.range(Action.Kind.MARKET_ORDER, Action.Kind.PROBE_ENTRY));
            kinds.addAll(Collections.nCopies(45, Action.Kind.LIMIT));
            kinds.addAll(Collections.nCopies(10, Action.Kind.ADMINISTRATION));
            final List<Action> script = IntStream.range(0, 3_000)
                    .mapToObj(i -> new Action(
                            10L * i, kinds.get(i % kinds.size()), random.nextInt(TradedWorld.SHARDS), random.nextInt()))
                    .toList();
            final Users users = new Users(world, this, script, 0, random);
            users.start(random);
            for (int i = 0; i < script.size(); i++) {
                users.poll();
                world.tick();
            }
        }

        assertThat(MESSAGE.matcher(Files.readString(SCHEMA)).results())
                .filteredOn(message -> Set.of(InputFamily.COMMANDS, InputFamily.CONFIGURATION)
                        .contains(InputFamily.of(Integer.parseInt(message.group(2)))))
                // Month worlds send these, because they need events at the venue.
                .filteredOn(message -> !message.group(1).matches("BalancesAccepted|HoldingAdopted|MarginQuery"))
                .hasSizeGreaterThan(30)
                .allSatisfy(message -> assertThat(inputs)
                        .as("RandomCommands sends " + message.group(1))
                        .contains(Integer.parseInt(message.group(2))));
        assertThat(RiskLimit.values())
                .filteredOn(limit -> limit != RiskLimit.MAX_LEVERAGE)
                .filteredOn(limit -> !limit.isPermission())
                .allSatisfy(limit -> assertThat(limits).contains(limit.name()));
    }

    @Override
    public void onEntry(LogEntry entry) {
        if (entry.kind() == LogEntry.Kind.MESSAGE) {
            final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(entry.bytes(), 0);
            inputs.add(header.templateId());
        }
    }

    /** The command layer sends a shard's mandatory limits in one input, so the limits are counted by command. */
    @Override
    public void onAction(String description) {
        if (description.startsWith("SetLimit") && !description.contains("not sent")) {
            limits.add(description.split("[ =]", -1)[2]);
        }
    }

    @Override
    public void onViolation(Checker checker, String what) {
        throw new AssertionError(checker + ": " + what);
    }
}
