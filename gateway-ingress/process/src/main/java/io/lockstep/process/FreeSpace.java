package io.lockstep.process;

import io.prometheus.client.Collector;
import io.prometheus.client.GaugeMetricFamily;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;

/** Room on the disk where a process keeps its data: a metric, and a part of what it says of its health. */
public final class FreeSpace extends Collector {
    private static final int PERCENT = 100;

    /** What a feed, a gateway or a paper venue needs in weeks. */
    private static final long PLENTY = 1L << 30;

    private final File directory;
    private final LongSupplier free;
    private final long warnBelow;

    /**
     * Looks at a disk.
     *
     * @param directory on it, which exists
     * @param warnBelow bytes; on a small disk a fifth of it is enough
     */
    public FreeSpace(Path directory, long warnBelow) {
        this(directory, warnBelow, directory.toAbsolutePath().toFile()::getUsableSpace);
    }

    /** With another measure of what is free. */
    public FreeSpace(Path directory, long warnBelow, LongSupplier free) {
        this.directory = directory.toAbsolutePath().toFile();
        this.free = free;
        this.warnBelow = atMost(warnBelow, 20);
    }

    /** Of a process that writes little. */
    public static FreeSpace of(Path directory) {
        return new FreeSpace(directory, PLENTY);
    }

    /** So many bytes, or a part of the disk where that is less. */
    long atMost(long bytes, int percent) {
        return Math.min(bytes, directory.getTotalSpace() / PERCENT * percent);
    }

    /** What the process may still write. */
    public long bytes() {
        return free.getAsLong();
    }

    /** For people; empty where there is enough. */
    public String warning() {
        final long free = bytes();
        return free >= warnBelow
                ? ""
                : "the disk of " + directory + " is nearly full: " + (free >> 20)
                        + " MB are free, below the warning threshold of " + (warnBelow >> 20) + " MB";
    }

    @Override
    public List<MetricFamilySamples> collect() {
        return List.of(new GaugeMetricFamily(
                "lockstep_disk_free_bytes", "Free space on the disk that holds this process's data", bytes()));
    }
}
