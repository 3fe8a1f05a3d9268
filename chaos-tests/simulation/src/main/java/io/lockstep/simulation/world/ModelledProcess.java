package io.lockstep.simulation.world;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** A machine with a gateway on it that is started again, some time after it has died. */
final class ModelledProcess {
    private static final long LONGEST_DOWN_NS = 3 * VirtualTime.SECOND;

    private static final Set<String> SENT = Set.of(FailPoint.AFTER_SEND.name(), FailPoint.BEFORE_ANSWER.name());
    private static final long LEASE_OUTLIVED_NS = 6 * VirtualTime.SECOND;

    private final int id;
    private final ModelledGateway.Surroundings around;
    private final ModelledCluster cluster;
    private final ModelledZooKeeper zooKeeper;
    private final SplittableRandom random;
    private ModelledGateway.Place place;
    private @Nullable ModelledGateway gateway;
    private @Nullable ModelledSession session;
    private long bornNs;
    private boolean outsleepsLease;
    private boolean usesBookmarks;
    private long asleepUntilNs;
    private long clockOffsetNs;
    private long resumes;
    private long deafUntilNs;

    ModelledProcess(
            int id,
            ModelledGateway.Surroundings around,
            ModelledCluster cluster,
            ModelledZooKeeper zooKeeper,
            SplittableRandom random,
            Path directory) {
        this.id = id;
        this.around = around;
        this.cluster = cluster;
        this.zooKeeper = zooKeeper;
        this.random = random;
        place = new ModelledGateway.Place(
                id,
                node(),
                directory.resolve("gateway-" + id),
                () -> around.time().nowNs() + clockOffsetNs);
    }

    final Node node() {
        return id == 1 ? Node.GATEWAY_1 : Node.GATEWAY_2;
    }

    @Nullable
    ModelledGateway gateway() {
        return gateway;
    }

    long resumes() {
        return resumes + (gateway == null ? 0 : gateway.resumes());
    }

    void useBookmarks() {
        usesBookmarks = true;
    }

    void setClock(long offsetNs) {
        clockOffsetNs = offsetNs;
    }

    void sleep(long untilNs) {
        outsleepsLease = gateway != null && untilNs - around.time().nowNs() > LEASE_OUTLIVED_NS;
        asleepUntilNs = untilNs;
    }

    /** It ends, and is not started again. */
    void dieForEver() throws IOException {
        die("for ever");
        bornNs = Long.MAX_VALUE;
    }

    List<String> shutDown(long delayNs, Runnable tick) throws IOException {
        if (gateway == null) {
            return List.of();
        }
        deafUntilNs = around.time().nowNs() + delayNs;
        around.network().cut(Node.VENUE, node());
        final List<String> warnings = gateway.shutDown(tick);
        if (deafUntilNs != 0) {
            hearVenue();
        }
        die("shut down");
        return warnings;
    }

    private void hearVenue() {
        deafUntilNs = 0;
        around.network().heal(Node.VENUE, node());
    }

    /** Ends the wait of a gateway that is down. */
    void startNow() {
        bornNs = 0;
    }

    /** The machine reboots, and its send journal lacks its last bytes. */
    void cutPower(long lostBytes) throws IOException {
        die("power cut");
        place = place.rebooted();
        try (FileChannel file = FileChannel.open(place.journal(), StandardOpenOption.WRITE)) {
            file.truncate(Math.max(0, file.size() - lostBytes));
        }
    }

    void poll() throws IOException {
        final long nowNs = around.time().nowNs();
        if (deafUntilNs != 0 && nowNs >= deafUntilNs) {
            hearVenue();
        }
        if (gateway == null) {
            if (nowNs >= bornNs) {
                begin();
            }
            return;
        }
        gateway.carry();
        if (nowNs < asleepUntilNs) {
            return;
        }
        if (outsleepsLease) {
            outsleepsLease = false;
            cluster.observer().onMark(Mark.GATEWAY_OUTSLEPT_LEASE);
        }
        try {
            gateway.poll();
        } catch (Killed killed) {
            if (SENT.contains(String.valueOf(killed.getMessage()))) {
                cluster.observer().onMark(Mark.GATEWAY_DIED_AFTER_SEND);
            }
            die(String.valueOf(killed.getMessage()));
        }
    }

    private void begin() throws IOException {
        final boolean isPreferred = id == 1;
        session = cluster.newSession(node(), "GATEWAY:gateway-" + id);
        gateway = new ModelledGateway(
                place,
                new ModelledGateway.Surroundings(
                        around.time(),
                        around.network(),
                        around.points(),
                        around.accounts(),
                        around.reportsFunds(),
                        account -> zooKeeper.election(node(), account, isPreferred)),
                random.split(),
                session);
        if (usesBookmarks) {
            gateway.useBookmarks();
        }
    }

    /** Its process ends; some time later there is another. */
    void die(String where) throws IOException {
        if (gateway != null && session != null) {
            resumes += gateway.resumes();
            gateway.die(where);
            session.die();
            gateway = null;
            asleepUntilNs = 0;
            outsleepsLease = false;
            bornNs = around.time().nowNs() + random.nextLong(LONGEST_DOWN_NS);
        }
    }

    void setKillFile(boolean exists) {
        place.killFiles().clear();
        if (exists) {
            place.killFiles().add(place.directory().resolve("kill"));
        }
    }
}
