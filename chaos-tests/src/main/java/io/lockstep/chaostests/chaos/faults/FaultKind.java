package io.lockstep.chaostests.chaos.faults;

import static io.lockstep.chaostests.chaos.faults.ProcessFaults.ALL_MEMBERS;
import static io.lockstep.chaostests.chaos.faults.ProcessFaults.BOTH_GATEWAYS;
import static io.lockstep.chaostests.chaos.faults.ProcessFaults.FEED;
import static io.lockstep.chaostests.chaos.faults.ProcessFaults.FOLLOWER;
import static io.lockstep.chaostests.chaos.faults.ProcessFaults.GATEWAY;
import static io.lockstep.chaostests.chaos.faults.ProcessFaults.LEADER;
import static io.lockstep.chaostests.chaos.faults.ProcessFaults.LEADER_AND_GATEWAY;
import static io.lockstep.chaostests.chaos.faults.ProcessFaults.TWO_MEMBERS;
import static io.lockstep.chaostests.chaos.faults.ProcessFaults.kill;
import static io.lockstep.chaostests.chaos.faults.ProcessFaults.named;
import static io.lockstep.chaostests.chaos.faults.ProcessFaults.pause;
import static io.lockstep.chaostests.chaos.faults.ProcessFaults.stop;

import java.time.Duration;
import java.util.Locale;

/** The classes of faults; campaigns count by them. */
public enum FaultKind {
    KILL_LEADER(kill(LEADER)),
    KILL_FOLLOWER(kill(FOLLOWER)),
    KILL_MAJORITY(kill(TWO_MEMBERS)),
    KILL_ALL_MEMBERS(kill(ALL_MEMBERS)),
    KILL_GATEWAY(kill(GATEWAY)),
    KILL_BOTH_GATEWAYS(kill(BOTH_GATEWAYS)),
    KILL_LEADER_AND_GATEWAY(kill(LEADER_AND_GATEWAY)),
    KILL_BEFORE_HEDGE(Needs.SLOW_VENUE, HedgeFaults::killBeforeHedge),
    KILL_FEED(kill(FEED)),
    KILL_ZOOKEEPER(Needs.ZOOKEEPER, kill(named("zookeeper"))),
    KILL_VENUE(kill(named("venue"))),
    KILL_RUNNERS(kill(named("runner-1", "runner-2", "runner-3"))),
    KILL_EDGE_AND_NOTIFIER(kill(named("edge", "connect-1"))),
    PAUSE_LEADER(pause(LEADER)),
    PAUSE_FOLLOWER(pause(FOLLOWER)),
    PAUSE_MAJORITY(pause(TWO_MEMBERS)),
    PAUSE_GATEWAY(pause(GATEWAY)),
    PAUSE_FEED(pause(FEED)),
    PAUSE_VENUE(pause(named("venue"))),
    PAUSE_ZOOKEEPER(Needs.ZOOKEEPER, pause(named("zookeeper"))),
    STANDSTILL_OF_ONE(pause(ProcessFaults.ANY)),
    STANDSTILL_OF_LEADER(pause(LEADER)),
    STANDSTILL_OF_ALL(pause(ProcessFaults.EVERYTHING)),
    STOP_LEADER(stop(LEADER)),
    STOP_GATEWAY(stop(GATEWAY)),
    ROLLING_RESTART(ProcessFaults::rollingRestart),
    ROLLING_UPGRADE(Needs.RELEASE, ProcessFaults::rollingUpgrade),
    ISOLATE_LEADER(NetworkFaults.isolate(LEADER)),
    ISOLATE_FOLLOWER(NetworkFaults.isolate(FOLLOWER)),
    CUT_OFF_LEADER(NetworkFaults.cutOff(LEADER)),
    CUT_OFF_GATEWAY(NetworkFaults.cutOff(GATEWAY)),
    CUT_OFF_FEED(NetworkFaults.cutOff(FEED)),
    ONE_WAY(NetworkFaults::oneWay),
    BRIDGE(NetworkFaults::bridge),
    SHATTER(NetworkFaults::shatter),
    CLIENT_FROM_LEADER(NetworkFaults::clientFromLeader),
    GATEWAY_FROM_VENUE(NetworkFaults.gatewayFrom("venue")),
    GATEWAY_FROM_ZOOKEEPER(Needs.ZOOKEEPER, NetworkFaults.gatewayFrom("zookeeper")),
    LOSS(NetworkFaults::loss),
    DUPLICATION(NetworkFaults::duplication),
    DELAY(NetworkFaults::delay),
    REORDERING(NetworkFaults::reordering),
    CLOCK_JUMP(Needs.CLOCKS, ClockFaults::jump),
    CLOCK_DRIFT(Needs.CLOCKS, ClockFaults::drift),
    CLOCK_WRONG_AT_START(Needs.CLOCKS, ClockFaults::wrongAtStart),
    POWER_LOSS_OF_ONE(Needs.DISKS, DiskFaults.powerLoss(FOLLOWER)),
    POWER_LOSS_OF_LEADER(Needs.DISKS, DiskFaults.powerLoss(LEADER)),
    POWER_LOSS_OF_MAJORITY(Needs.DISKS, DiskFaults.powerLoss(TWO_MEMBERS)),
    POWER_LOSS_OF_ALL(Needs.DISKS, DiskFaults.powerLoss(ALL_MEMBERS)),
    DISK_FULL(Needs.DISKS, DiskFaults::full),
    ALL_DISKS_FULL(Needs.DISKS, DiskFaults::allFull),
    DISK_SLOW(Needs.DISKS, DiskFaults::slow),
    DISK_FAILS(Needs.DISKS, DiskFaults::failing),
    DISK_LIES(Needs.DISKS, DiskFaults::lying),
    LOG_TRUNCATED(FileFaults.truncated()),
    LOG_FLIPPED(FileFaults.flipped()),
    DISK_ROLLED_BACK(FileFaults::rolledBack),
    DISK_LOST(FileFaults::lost),
    VOLUMES_UNMOUNTED(VolumeFaults::majorityUnmounted),
    MEMBER_REPLACED(FileFaults::replaced);

    /** What a cell must have so that it can be struck. */
    public enum Needs {
        NOTHING,
        SLOW_VENUE,
        CLOCKS,
        ZOOKEEPER,
        DISKS,
        /** To begin as the released build; so it strikes once. */
        RELEASE
    }

    private final Needs needs;

    @SuppressWarnings("ImmutableEnumChecker") // a fault holds nothing that changes
    private final Fault fault;

    FaultKind(Fault fault) {
        this(Needs.NOTHING, fault);
    }

    FaultKind(Needs needs, Fault fault) {
        this.needs = needs;
        this.fault = fault;
    }

    public Needs needs() {
        return needs;
    }

    /** How long it lasts at least. */
    public Duration least() {
        return switch (this) {
            // longer than Aeron waits for a client by itself, and than any session or lease lasts
            case STANDSTILL_OF_ONE, STANDSTILL_OF_LEADER, STANDSTILL_OF_ALL -> Duration.ofSeconds(15);
            // a process sees its clock up to a second later (FAKETIME_CACHE_DURATION), and must see it
            case CLOCK_JUMP, CLOCK_DRIFT, CLOCK_WRONG_AT_START -> Duration.ofSeconds(2);
            default -> Duration.ZERO;
        };
    }

    public Fault fault() {
        return fault;
    }

    /** As people write it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
