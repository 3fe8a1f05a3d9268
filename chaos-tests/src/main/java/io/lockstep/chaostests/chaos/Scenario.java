package io.lockstep.chaostests.chaos;

import static io.lockstep.chaostests.chaos.faults.FaultKind.*;
import static io.lockstep.chaostests.chaos.faults.FaultKind.ALL_DISKS_FULL;
import static io.lockstep.chaostests.chaos.faults.FaultKind.KILL_EDGE_AND_NOTIFIER;
import static io.lockstep.chaostests.chaos.faults.FaultKind.KILL_RUNNERS;
import static io.lockstep.chaostests.chaos.faults.FaultKind.MEMBER_REPLACED;
import static io.lockstep.chaostests.chaos.faults.FaultKind.ROLLING_UPGRADE;
import static io.lockstep.chaostests.chaos.faults.FaultKind.STANDSTILL_OF_ALL;
import static io.lockstep.chaostests.chaos.faults.FaultKind.STANDSTILL_OF_LEADER;
import static io.lockstep.chaostests.chaos.faults.FaultKind.STANDSTILL_OF_ONE;
import static io.lockstep.chaostests.chaos.faults.FaultKind.VOLUMES_UNMOUNTED;

import io.lockstep.chaostests.chaos.faults.FaultKind;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What is done to a cell: faults in this order, again and again, or drawn by lot. */
enum Scenario {
    LEADER("the leader is killed, paused, stopped", KILL_LEADER, PAUSE_LEADER, STOP_LEADER),
    FOLLOWER("a follower is killed and paused", KILL_FOLLOWER, PAUSE_FOLLOWER),
    MAJORITY("two or all members are killed or paused", KILL_MAJORITY, PAUSE_MAJORITY, KILL_ALL_MEMBERS),
    GATEWAY(
            "order gateways are killed, paused, stopped and partitioned",
            KILL_GATEWAY,
            PAUSE_GATEWAY,
            STOP_GATEWAY,
            CUT_OFF_GATEWAY,
            KILL_BOTH_GATEWAYS),
    LEADER_AND_GATEWAY("both at once", KILL_LEADER_AND_GATEWAY),
    HEDGE("the leader and the gateway are killed between a fill and its hedge", FaultKind.KILL_BEFORE_HEDGE),
    COMPANIONS(
            "a feed, venue and ZooKeeper are killed and paused; runners, edge and notifier are killed",
            KILL_RUNNERS,
            KILL_EDGE_AND_NOTIFIER,
            KILL_FEED,
            KILL_ZOOKEEPER,
            KILL_VENUE,
            PAUSE_FEED,
            PAUSE_VENUE,
            PAUSE_ZOOKEEPER),
    ROLLING("all members are restarted, one after the other", ROLLING_RESTART),
    PARTITION(
            "the leader is killed; then network partitions between members",
            KILL_LEADER,
            ISOLATE_LEADER,
            ISOLATE_FOLLOWER,
            CUT_OFF_LEADER,
            SHATTER),
    ASYMMETRIC("one-way and partial partitions", ONE_WAY, BRIDGE),
    CLIENTS(
            "a feed and gateways are partitioned from the cluster and the venue",
            CLIENT_FROM_LEADER,
            GATEWAY_FROM_VENUE,
            GATEWAY_FROM_ZOOKEEPER,
            CUT_OFF_FEED),
    NETWORK("packets are lost, duplicated, delayed and reordered", LOSS, DUPLICATION, DELAY, REORDERING),
    CLOCK("clocks jump, drift, or are wrong at start-up", CLOCK_JUMP, CLOCK_DRIFT, CLOCK_WRONG_AT_START),
    POWER(
            "one, two and all members lose power",
            POWER_LOSS_OF_ONE,
            POWER_LOSS_OF_LEADER,
            POWER_LOSS_OF_MAJORITY,
            POWER_LOSS_OF_ALL),
    DISK("disks are full or slow, and fsync fails or does nothing", DISK_FULL, DISK_SLOW, DISK_FAILS, DISK_LIES),
    FILES("a member's files are truncated, corrupted and rolled back", LOG_TRUNCATED, LOG_FLIPPED, DISK_ROLLED_BACK),
    REPLACEMENT("a member's disk is lost, and it is replaced", MEMBER_REPLACED, DISK_LOST),
    EMPTY_MEMBERS("one member, and then a majority, start on empty directories", DISK_LOST, VOLUMES_UNMOUNTED),
    STANDSTILL(
            "one or all processes are paused for 15 s or more",
            STANDSTILL_OF_ALL,
            STANDSTILL_OF_LEADER,
            STANDSTILL_OF_ONE),
    OLD_AGE(
            "snapshots and purges every few seconds, while power is lost, all disks fill and members are replaced",
            POWER_LOSS_OF_ALL,
            ALL_DISKS_FULL,
            MEMBER_REPLACED,
            POWER_LOSS_OF_LEADER,
            KILL_MAJORITY),
    UPGRADE(
            "a cell of release 0.1.0, on the old defaults, is upgraded to this build; then members are killed",
            ROLLING_UPGRADE,
            KILL_ALL_MEMBERS,
            KILL_LEADER),
    RESTORE("all members are restored from one stale backup, twice; then the gateways lose their send journals"),
    STORM("random faults of all kinds", FaultKind.values());

    private final String what;

    @SuppressWarnings("ImmutableEnumChecker") // the list is never changed
    private final List<FaultKind> faults;

    Scenario(String what, FaultKind... faults) {
        this.what = what;
        this.faults = List.of(faults);
    }

    /** @throws IllegalArgumentException where there is none of this name */
    static Scenario of(String word) {
        return Arrays.stream(values())
                .filter(scenario -> scenario.word().equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "--scenario: unknown scenario " + word + "; ./lockstep chaos --list shows all"));
    }

    /** @param text such as 2/4: every fourth scenario, beginning with the second */
    static List<Scenario> part(String text) {
        final Matcher part = Pattern.compile("([1-9][0-9]?)/([1-9][0-9]?)").matcher(text);
        final int count = part.matches() ? Integer.parseInt(part.group(2)) : 0;
        if (count == 0 || count > values().length || Integer.parseInt(part.group(1)) > count) {
            throw new IllegalArgumentException(
                    "--part must be I/N with 1 ≤ I ≤ N ≤ " + values().length + ", but is \"" + text + '"');
        }
        final int first = Integer.parseInt(part.group(1)) - 1;
        return Arrays.stream(values())
                .filter(scenario -> scenario.ordinal() % count == first)
                .toList();
    }

    String what() {
        return what;
    }

    List<FaultKind> faults() {
        return faults;
    }

    boolean needs(FaultKind.Needs needs) {
        return faults.stream().anyMatch(fault -> fault.needs() == needs);
    }

    boolean ages() {
        return this == OLD_AGE;
    }

    boolean isByLot() {
        return this == STORM;
    }

    /** As people write it. */
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
