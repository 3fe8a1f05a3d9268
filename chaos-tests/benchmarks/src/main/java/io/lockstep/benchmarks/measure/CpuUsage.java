package io.lockstep.benchmarks.measure;

/**
 * What a process or a thread has used of this machine, since it began or between two looks.
 *
 * @param wakeUps how often it went to sleep or waited, and went on; 0 where the system does not tell
 */
public record CpuUsage(long processorNs, long wakeUps) {
    public static final CpuUsage NOTHING = new CpuUsage(0, 0);

    CpuUsage since(CpuUsage before) {
        return new CpuUsage(processorNs - before.processorNs, wakeUps - before.wakeUps);
    }

    CpuUsage and(CpuUsage other) {
        return new CpuUsage(processorNs + other.processorNs, wakeUps + other.wakeUps);
    }
}
