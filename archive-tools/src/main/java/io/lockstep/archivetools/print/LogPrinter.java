package io.lockstep.archivetools.print;

import io.lockstep.archivetools.history.Playhead;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.archivetools.text.LineOutput;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.wire.CheckText;
import io.lockstep.statemachine.wire.LogLine;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.OutputText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Prints the entries of a log and, under each, what the engine says to it: an input is shown if it or an output is wanted. */
public final class LogPrinter implements Watcher {
    private final LineOutput out;
    private final LogFilter filter;
    private final boolean why;
    private final List<LogLine> said = new ArrayList<>();
    private @Nullable Playhead playhead;
    private @Nullable OutputText outputs;
    private @Nullable LogLine input;

    /** @param why whether risk checks are printed as well */
    public LogPrinter(LineOutput out, LogFilter filter, boolean why) {
        this.out = out;
        this.filter = filter;
        this.why = why;
    }

    @Override
    public void onBegin(Playhead at) {
        playhead = at;
        outputs = new OutputText(at.names());
        if (why) {
            at.host().attach(new CheckText(said::add));
        }
    }

    /** What it is called before the engine has it: afterwards a name may be another's. */
    @Override
    public void onEntry(Playhead at) {
        said.clear();
        input = filter.wantsPosition(at.position()) ? at.line() : null;
    }

    @Override
    public void onOutput(long sessionId, DirectBuffer buffer, int offset, int length) {
        if (input != null && outputs != null) {
            said.add(outputs.of(buffer, offset));
        }
    }

    @Override
    public void onApplied(Playhead at) {
        final LogLine line = input;
        if (line != null && (isWanted(line, at) || said.stream().anyMatch(each -> isWanted(each, at)))) {
            out.println(String.format("%12d %s %s", at.position(), time(at.timeNs()), line.text()));
            said.stream()
                    .filter(each -> each.type().equals(CheckText.TYPE) || isWanted(each, at) || isWanted(line, at))
                    .forEach(each -> out.println("               > " + each.text()));
        }
    }

    private boolean isWanted(LogLine line, Playhead at) {
        return filter.wants(line, at.names());
    }

    /** What was asked for and is not there at all; null where everything is. */
    public @Nullable String unknown() {
        return playhead == null ? null : unknown(playhead.state(), playhead.names());
    }

    private @Nullable String unknown(EngineState state, Names names) {
        final ShardFilter shard = filter.shard();
        final List<Integer> shards = IntStream.range(0, state.shards().end())
                .filter(id -> state.shards().find(id) != null)
                .boxed()
                .toList();
        if (shard != null && shards.stream().noneMatch(id -> shard.isNamed(id, names))) {
            final List<String> all =
                    shards.stream().map(id -> id + " " + names.shard(id)).toList();
            return "unknown shard " + shard + ": the log has " + all;
        }
        final Long orderId = filter.orderId();
        final long orders = state.orders().nextOrderId() - 1;
        return orderId == null || (orderId >= 1 && orderId <= orders)
                ? null
                : "unknown order " + orderId + ": the log has " + orders;
    }

    private static Instant time(long timeNs) {
        return Instant.ofEpochSecond(timeNs / 1_000_000_000L, timeNs % 1_000_000_000L);
    }
}
