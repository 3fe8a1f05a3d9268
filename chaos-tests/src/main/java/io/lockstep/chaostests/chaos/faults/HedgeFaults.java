package io.lockstep.chaostests.chaos.faults;

import io.lockstep.chaostests.chaos.containers.ContainerCell;
import io.lockstep.chaostests.chaos.containers.ContainerProcess;
import io.lockstep.chaostests.chaos.faults.Fault.Struck;
import io.lockstep.chaostests.reference.HedgeLedger;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Kills the leader and the gateway between a fill and its hedge. */
final class HedgeFaults {

    private static final int MAX_TRIES = 10;

    private HedgeFaults() {}

    /** A kill counts only if the venues' ledgers are still out of balance after it. */
    static Struck killBeforeHedge(ContainerCell cell, SplittableRandom random) throws IOException {
        for (int i = 0; i < MAX_TRIES; i++) {
            final List<ContainerProcess> hit = List.of(cell.leader(), cell.gateway());

            awaitBalance(cell);
            cell.await(
                    "a fill without its hedge",
                    () -> !HedgeLedger.of(cell.cell()).isBalanced());
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(ContainerCell.SLOW_VENUE_MILLIS)));
            hit.parallelStream().forEach(ContainerProcess::kill);
            if (!HedgeLedger.of(cell.cell()).isBalanced()) {
                return new Struck("kill -9 before a hedge: " + ProcessFaults.names(hit), () -> heal(cell));
            }
            heal(cell);
        }
        throw new IOException("in " + MAX_TRIES + " tries, the hedge always arrived before the kill");
    }

    /** The survivors must restore the balance alone. */
    private static void heal(ContainerCell cell) throws IOException {
        awaitBalance(cell);
        cell.awaitWell();
    }

    private static void awaitBalance(ContainerCell cell) throws IOException {
        cell.await(
                "balanced legs at the venues", () -> HedgeLedger.of(cell.cell()).isBalanced());
    }
}
