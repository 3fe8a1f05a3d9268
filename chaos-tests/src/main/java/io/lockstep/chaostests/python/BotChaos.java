package io.lockstep.chaostests.python;

import io.lockstep.cell.CellObserver;
import io.lockstep.cell.PythonService;
import io.lockstep.gatewayingress.command.BotRegistry;
import io.lockstep.process.ProcessClock;
import io.lockstep.services.ScenarioRunner;
import io.lockstep.statemachine.engine.bot.BotKind;
import io.lockstep.statemachine.engine.bot.BotLease;
import io.lockstep.statemachine.engine.bot.BotListener;
import io.lockstep.statemachine.engine.bot.BotStrategy;
import io.lockstep.statemachine.wire.EngineHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** Kills a bot that places one order for each bar, and the leader, and then looks for each bar's order in the venue's ledger. */
public final class BotChaos {
    public static final String DESCRIPTION =
            "a Python bot is killed ten times, the leader once, and a paused copy is fenced; needs no Docker";

    private static final int KILLS = 10;
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    /** In lots; above the venue's minimum order. */
    private static final int FIRST_TICKET = 20;

    private final ScenarioRunner run;
    private final PythonChaos chaos;
    private final Path file;
    private final long offset = Instant.now().getEpochSecond() - FIRST_TICKET;

    /** One for each bar that the engine delivered, as a replica without Python sees them. */
    private final List<Long> expected = new CopyOnWriteArrayList<>();

    private int strategyId;

    private BotChaos(ScenarioRunner run, PythonChaos chaos, Path file) {
        this.run = run;
        this.chaos = chaos;
        this.file = file;
    }

    public static void run(ScenarioRunner run) throws IOException {
        final Path file = Files.writeString(run.directory().resolve("tickets.py"), PythonChaos.resource("tickets.py"));
        try (PythonChaos chaos = new PythonChaos(run, null)) {
            new BotChaos(run, chaos, file).injectFaults();
        }
    }

    private void injectFaults() throws IOException {
        define();
        final PythonService bot = start("bot");
        for (int kill = 1; kill <= KILLS; kill++) {
            awaitCatchUp();
            awaitMomentToKill();
            kill(bot, kill);
            if (kill == KILLS / 2) {
                chaos.trading().killLeader().start();
                run.count("leaderKills", 1);
            }
            final long epoch = kill + 1L;
            chaos.await("the bot's restart", () -> lease(BotLease::epoch) >= epoch);
        }
        awaitCatchUp();
        fence(bot);
        final List<Long> due = awaitCatchUp();
        chaos.finish();
        check(due);
    }

    private void define() throws IOException {
        final BotRegistry registry = new BotRegistry(chaos.trading().commands());
        final String kind = BotKind.of(new BotKind.Frame(SECOND_NS, 0, 500));
        strategyId =
                registry.define("tickets", kind, registry.shards(List.of())).id();
        final CellObserver observer = chaos.trading().observer();
        chaos.await(
                "the bot's definition",
                () -> observer.ask(host -> host.state().strategies().find(strategyId) != null));
        observer.ask(host -> {
            final BotStrategy bot = bot(host);
            bot.listen(new BotListener() {
                @Override
                public void onBars() {
                    if (bot.portfolio()
                                    .periods()[0]
                                    .series(bot.portfolio().legs()[0])
                                    .size()
                            > 0) {
                        expected.add(host.state().clock().nowNs() / SECOND_NS - offset);
                    }
                }
            });
            return bot;
        });
    }

    private BotStrategy bot(EngineHost host) {
        return Objects.requireNonNull(BotStrategy.of(host.state().strategies().find(strategyId)));
    }

    private <T> T lease(Function<BotLease, T> property) {
        return chaos.trading().observer().ask(host -> property.apply(bot(host).lease()));
    }

    /** No signal may expire, so that every missing order is a fault. */
    private PythonService start(String name) throws IOException {
        return chaos.add(PythonService.bot(
                chaos.target(),
                name,
                file,
                List.of("--offline", "--set", "offset=" + offset, "--set", "maxSignalAgeNs=10min"),
                chaos::onOutput));
    }

    /** Waits for the next bar, and until the orders of all bars up to it have traded. Returns their tickets. */
    private List<Long> awaitCatchUp() throws IOException {
        final int before = expected.size();
        chaos.await("the next bar", () -> expected.size() > before);
        final List<Long> due = List.copyOf(expected);
        chaos.await("the orders of the bars " + due, () -> chaos.tradedOrders().containsAll(due));
        return due;
    }

    /** Within a few milliseconds of a bar's close, so that kills fall before, into and after a decision. */
    private void awaitMomentToKill() {
        LockSupport.parkNanos(SECOND_NS
                - ProcessClock.epochNs() % SECOND_NS
                + TimeUnit.MILLISECONDS.toNanos(run.random().nextInt(40)));
    }

    private void kill(PythonService bot, int number) {
        final boolean killsHost = number % 2 == 1;
        if (killsHost) {
            bot.process().kill();
        } else {
            bot.process().children().forEach(ProcessHandle::destroyForcibly);
        }
        run.count("botKills", 1);
        run.report("kill " + number + " of " + KILLS + ": " + (killsHost ? "lockstep bot run" : "its Python process"));
    }

    private void fence(PythonService first) throws IOException {
        final long epoch = lease(BotLease::epoch);
        start("second-copy");
        chaos.await("the second copy to stand by", () -> chaos.hasOutput("in epoch " + epoch + ": standing by"));
        first.process().pause();
        run.report("the first copy is paused");
        try {
            chaos.await("the second copy to take over", () -> lease(BotLease::epoch) > epoch);
            awaitCatchUp();
        } finally {
            first.process().resume();
        }
        chaos.await("the first copy to be fenced", () -> chaos.hasOutput("so this one is fenced"));
        run.count("fencedCopies", 1);
    }

    private void check(List<Long> due) throws IOException {
        final List<Long> traded = chaos.tradedOrders();
        run.count("barsChecked", due.size());
        due.stream()
                .filter(ticket -> !traded.contains(ticket))
                .forEach(ticket -> run.violation("missing: the order of ticket " + ticket));
        for (final long ticket : new TreeSet<>(traded)) {
            if (Collections.frequency(traded, ticket) > 1 || !expected.contains(ticket)) {
                run.violation("repeated or invented: " + Collections.frequency(traded, ticket) + " orders of ticket "
                        + ticket);
            }
        }
    }
}
