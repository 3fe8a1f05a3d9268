package io.lockstep.chaostests.chaos.containers;

import com.typesafe.config.ConfigUtil;
import io.lockstep.cell.Cell;
import io.lockstep.cell.CellProcess;
import io.lockstep.cell.CellReport;
import io.lockstep.cell.Harness;
import io.lockstep.cell.TradingCell;
import io.lockstep.chaostests.reference.Installation;
import io.lockstep.chaostests.reference.ReferenceCell;
import io.lockstep.chaostests.upgrade.CellUpgrade;
import io.lockstep.chaostests.upgrade.ReleasedBuild;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.log.StatusPages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/** A cell in containers that trades, and the hands that may be laid on it. Used by one thread. */
public final class ContainerCell implements AutoCloseable {
    /** A fill's report, and then its hedge, are each under way for this long. */
    public static final int SLOW_VENUE_MILLIS = 600;

    private static final int FEEDS = 2;
    private static final int GATEWAYS = 2;
    private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** To ask members and containers how they are costs them something. */
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Everything runs on one machine, so there is less to do than at a venue: 75 frames a second. */
    private static final String SPEED = "0.25";

    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(150);
    private static final int ORDERS_AFTERWARDS = 10;

    /** What runs in the containers. */
    public enum Workload {
        /** The {@link ReferenceCell}. */
        REFERENCE,
        /** See {@link ReferenceCell#makeSmall}. */
        SMALL_REFERENCE,
        REFERENCE_WITH_ZOOKEEPER,
        REFERENCE_WITH_SLOW_VENUE,
        /** Tick strategies and ZooKeeper on the built-in defaults, as in a cell of the first release. */
        OLD_DEFAULTS
    }

    /**
     * What kind of cell.
     *
     * @param image of its containers
     * @param seed of its market
     * @param memberSettings such as {@code durability=forced}
     * @param hasDisks whether each member has a disk of its own
     * @param hasClocks whether its processes' clocks can be set
     * @param ages whether its members take a snapshot, and let old log go, every few seconds
     * @param released whose processes it begins with; null is this build alone
     */
    public record Settings(
            Workload workload,
            String image,
            long seed,
            List<String> memberSettings,
            boolean hasDisks,
            boolean hasClocks,
            boolean ages,
            @Nullable ReleasedBuild released) {}

    private final ContainerPlace place;
    private final Cell cell;
    private final boolean isReference;
    private final TradingCell trading;
    private final Consumer<String> events;
    private @Nullable Thread poller;
    private volatile boolean isPolled;
    private final Thread hook = new Thread(this::unmount, "unmount");
    private final Map<String, LoopDisk> disks = new LinkedHashMap<>();
    private volatile boolean areDisksKept;
    private final List<Exit> exits = new ArrayList<>();

    /**
     * Starts it; it trades.
     *
     * @param directory for its files; must be new or empty
     * @param events is told what happens, for people
     */
    public ContainerCell(Path directory, Settings settings, Consumer<String> events) throws IOException {
        this.events = events;

        isReference = settings.workload() != Workload.OLD_DEFAULTS;
        place = new ContainerPlace(
                isReference ? ReferenceCell.dataDir(directory) : directory,
                settings.image(),
                settings.hasClocks(),
                settings.released());
        try {
            if (settings.hasDisks()) {
                Runtime.getRuntime().addShutdownHook(hook);
            }
            trading = isReference ? startReference(directory, settings) : startOnOldDefaults(directory, settings);
            cell = trading.cell();
            takeSession();
        } catch (IOException | RuntimeException e) {
            place.close();
            removeDisks();
            throw e;
        }
    }

    private TradingCell startReference(Path directory, Settings settings) throws IOException {
        final Path data = ReferenceCell.dataDir(directory);
        final List<String> lines = new ArrayList<>(List.of("venue.seed = " + settings.seed()));
        memberSettings(settings).forEach(setting -> lines.add("node." + setting));
        if (settings.workload() == Workload.REFERENCE_WITH_SLOW_VENUE) {
            lines.add("venue.latency { entry = %1$dms, response = %1$dms }".formatted(SLOW_VENUE_MILLIS));
        }

        // The first member starts on its disk, because it would take a copy of its directory for a restored backup.
        mountDisks(data, settings, 0);
        events.accept("creating the reference cell with init and grow …");
        final Installation installation = Installation.current();
        final ReferenceCell reference = new ReferenceCell(directory, installation, place, lines);
        mountDisks(data, settings, 1, 2);
        if (settings.workload() == Workload.REFERENCE_WITH_ZOOKEEPER) {
            reference.addZooKeeper();
        } else if (settings.workload() == Workload.SMALL_REFERENCE) {
            reference.makeSmall();
        }
        return reference.start(
                (name, arguments) -> place.process(name, installation, reference.folder(), arguments), events);
    }

    private TradingCell startOnOldDefaults(Path directory, Settings settings) throws IOException {
        mountDisks(directory, settings, 0, 1, 2);
        final Cell old = new Cell(
                directory,
                new Cell.Plan(
                                new Cell.Market("synthetic", SPEED, settings.seed()),
                                null,
                                FEEDS,
                                GATEWAYS,
                                List.of(),
                                memberSettings(settings))
                        .with(Harness.OLD_DEFAULTS),
                place,
                null);
        final ReleasedBuild released = settings.released();
        return released == null
                ? new TradingCell(old, events)
                : new TradingCell(old, events, true, null, released.operator(old));
    }

    private List<String> memberSettings(Settings settings) {
        final List<String> all = new ArrayList<>(settings.memberSettings());
        if (settings.workload() == Workload.OLD_DEFAULTS) {
            all.add("idle=sleep");
        }
        if (settings.ages()) {
            all.addAll(Harness.AGING_REFERENCE.deviations("node"));
            all.add("retain.cold-dir="
                    + ConfigUtil.quoteString(place.coldCopies().toString()));
        }
        return all;
    }

    private void mountDisks(Path directory, Settings settings, int... memberIds) throws IOException {
        if (!settings.hasDisks()) {
            return;
        }
        for (int id : memberIds) {
            final String name = "node-" + id;
            final Path member = Files.createDirectories(directory.resolve(name));
            final Path content = Files.move(member, directory.resolve(name + ".content"));
            disks.put(name, new LoopDisk(directory.resolve(name + ".disk"), member));
            HostCommands.run("cp", "-a", "--sparse=always", content + "/.", member.toString());
            HostCommands.run("sync", "--file-system", member.toString());
            IoUtil.delete(content.toFile(), false);
        }
    }

    /** Whether what was on the members' disks is left in their directories when this is closed. */
    public void keepDisks(boolean areKept) {
        areDisksKept = areKept;
    }

    private void unmount() {
        disks.values().forEach(areDisksKept ? LoopDisk::keep : LoopDisk::close);
    }

    private void removeDisks() {
        unmount();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // the hook runs already
        }
    }

    public boolean hasDisks() {
        return !disks.isEmpty();
    }

    /** A member's own. */
    public LoopDisk disk(ContainerProcess member) {
        return Objects.requireNonNull(disks.get(member.name()), "a cell without disks");
    }

    /** What is done to containers takes its time, and the operator's session must be kept alive meanwhile. */
    private void takeSession() {
        isPolled = true;
        poller = Thread.ofPlatform().name("keep-session").start(this::keepSession);
    }

    private void keepSession() {
        try {
            while (isPolled) {
                trading.poll();
                LockSupport.parkNanos(ROUND_NS);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (IllegalStateException e) { // a power cut of all members may have taken its inputs
            events.accept("the operator's session has ended: " + e.getMessage());
        }
    }

    private void leaveSession() {
        isPolled = false;
        try {
            Objects.requireNonNull(poller).join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** From the released build to this one, while it trades. */
    public void upgrade() throws IOException {
        leaveSession();
        try {
            new CellUpgrade(trading, place::changeBuild, ORDERS_AFTERWARDS, events).run();
        } finally {
            takeSession();
        }
    }

    public Cell cell() {
        return cell;
    }

    public ContainerPlace place() {
        return place;
    }

    public ContainerProcess process(String name) {
        return place.process(name);
    }

    public Collection<ContainerProcess> processes() {
        return place.processes().values();
    }

    public List<ContainerProcess> members() {
        return cell.members().stream().map(member -> process(member.name())).toList();
    }

    public List<ContainerProcess> gateways() {
        return cell.gateways().stream().map(gateway -> process(gateway.name())).toList();
    }

    /** @throws IOException where there is none for long */
    public ContainerProcess leader() throws IOException {
        final List<CellProcess> found = new ArrayList<>();
        await("a leader", () -> {
            final CellProcess leader = trading.leader();
            return leader != null && found.add(leader);
        });
        return process(found.getFirst().name());
    }

    /** @throws IOException where it does not come true */
    public void await(String what, TradingCell.Condition condition) throws IOException {
        final long untilNs = System.nanoTime() + PATIENCE_NS;
        while (!condition.holds()) {
            if (System.nanoTime() > untilNs) {
                throw new IOException(
                        what + ": timed out with " + MemberStates.of(Cell.MEMBERS, StatusPages.ask(cell.address()))
                                + (exits.isEmpty() ? "" : "; " + exits.getLast()) + ". The processes' logs are in "
                                + cell.logs() + lastWarnings());
            }
            LockSupport.parkNanos(LOOK_NS);
        }
    }

    /** A CI server may keep only the message of a failed run. */
    private String lastWarnings() throws IOException {
        final StringBuilder text = new StringBuilder();
        for (ContainerProcess member : members()) {
            text.append("; ").append(member.name()).append(": ").append(member.lastWarnings());
        }
        return text.toString();
    }

    /** The members but the one that leads. */
    public List<ContainerProcess> followers() throws IOException {
        final ContainerProcess leader = leader();
        return members().stream().filter(member -> !member.equals(leader)).toList();
    }

    public List<ContainerProcess> feeds() {
        return cell.feeds().stream().map(feed -> process(feed.name())).toList();
    }

    /** The gateway that trades. */
    public ContainerProcess gateway() {
        return process(cell.gateway().name());
    }

    /** Lets time pass, and looks whether a process has ended by itself. */
    public void hold(Duration time) throws IOException {
        final long untilNs = System.nanoTime() + time.toNanos();
        while (System.nanoTime() < untilNs) {
            LockSupport.parkNanos(ROUND_NS);
        }
        lookForExits();
    }

    /** Starts what ended by itself, as whatever supervises processes elsewhere would. */
    private void lookForExits() throws IOException {
        for (ContainerProcess process : processes()) {
            if (process.isWanted() && !process.isAlive()) {
                exits.add(new Exit(process.name(), process.exitCode(), process.log(), process.lastWords()));
                process.start();
            }
        }
    }

    /** A process that ended by itself. */
    public record Exit(String process, long code, String log, String lastWords) {
        @Override
        public String toString() {
            return process + " exited unexpectedly with code " + code + ", see " + log + ": " + lastWords;
        }
    }

    /** Since this was asked last. */
    public List<Exit> takeExits() {
        final List<Exit> taken = List.copyOf(exits);
        exits.clear();
        return taken;
    }

    /** The processes that did not stop in time when they were asked to, since this was asked last, in words. */
    public List<String> takeHungStops() {
        return processes().stream()
                .filter(ContainerProcess::takeHungStop)
                .map(process -> process.name() + " did not stop on SIGTERM and was killed, see " + process.log())
                .toList();
    }

    /** Runs {@code lockstep replace} for a member that is down. */
    public void replace(int memberId, List<String> options) throws IOException {
        events.accept(("running lockstep replace --id " + memberId + " " + String.join(" ", options)).strip());
        ReplaceCommand.run(cell, memberId, options);
    }

    /**
     * Starts what is down, and waits until everything works.
     *
     * @throws IOException where it does not within some minutes
     */
    public void awaitWell() throws IOException {
        for (ContainerProcess process : processes()) {
            process.resume();
            if (!process.isAlive() && !process.isWanted()) {
                process.start();
            }
        }
        awaitTogether();
        final long wanted = trading.ledger().orders() + ORDERS_AFTERWARDS;
        await("orders at the venue", () -> {
            lookForExits();
            return trading.ledger().orders() >= wanted;
        });
    }

    /** @throws IOException where they do not come together within some minutes */
    public void awaitTogether() throws IOException {
        await("all members at the same log position", () -> {
            lookForExits();
            return isTogether();
        });
    }

    /** Without a certificate, the edge listens only in its own container, where {@code status} cannot reach it. */
    public void awaitEdge() throws IOException {
        final int port =
                cell.deployment().all(ProcessKind.EDGE).getFirst().address().port();
        final String request =
                "import urllib.request as r; print(r.urlopen('http://127.0.0.1:%d/health', timeout=5).status)"
                        .formatted(port);
        await("a healthy edge", () -> {
            lookForExits();
            return process("edge")
                    .shell("python3 -c \"" + request + "\" || true")
                    .startsWith("200");
        });
    }

    /** One leads, and nobody is behind what the slowest had a moment ago. */
    private boolean isTogether() {
        final List<Cell.MemberStatus> members = cell.status();
        final long highest =
                members.stream().mapToLong(Cell.MemberStatus::position).max().orElse(0);
        return members.stream().filter(Cell.MemberStatus::isLeader).count() == 1
                && members.stream()
                        .allMatch(member -> member.isAlive()
                                && !member.isElecting()
                                && member.position() > 0
                                && highest - member.position() < 1 << 16);
    }

    /** Stops it in good order, and reads what is left. */
    public CellReport finish() throws IOException {
        leaveSession();
        return isReference ? ReferenceCell.finish(trading) : trading.finish();
    }

    /** Containers and network are removed where this is not called, too: Testcontainers does so when the JVM ends. */
    @Override
    public void close() {
        leaveSession();
        CloseHelper.quietClose(trading);
        place.close();
        removeDisks();
    }
}
