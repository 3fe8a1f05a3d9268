package io.lockstep.clusternode.config;

import com.typesafe.config.Config;
import java.util.List;

/**
 * Settings for snapshots, retention and disk space, documented in {@code ops/config/node.conf}.
 *
 * @param snapshotEveryNs 0 is never
 * @param snapshotLogBytes 0 is never
 * @param coldDir empty if no segments are moved
 */
public record MaintenanceConfig(
        long snapshotEveryNs,
        long snapshotLogBytes,
        long warnBelow,
        long reduceBelow,
        long stopBelow,
        String coldDir,
        int retainDays,
        int retainSnapshots,
        List<String> readers,
        long readerLagBytes,
        boolean compresses,
        boolean deletes,
        boolean thinsSnapshots,
        RepairConfig repair) {
    public MaintenanceConfig {
        if (deletes && !coldDir.isEmpty()) {
            throw new IllegalArgumentException(
                    "retain.delete and retain.cold-dir cannot be combined: old segments are either deleted or moved");
        }
        if (retainDays < 0 || retainSnapshots < 1) {
            throw new IllegalArgumentException(
                    "retain.days must not be negative, and retain.snapshots must be at least 1");
        }
    }

    public static MaintenanceConfig of(Config node) {
        return new MaintenanceConfig(
                node.getDuration("snapshots.every").toNanos(),
                node.getBytes("snapshots.log-bytes"),
                node.getBytes("disk.warn-below"),
                node.getBytes("disk.reduce-below"),
                node.getBytes("disk.stop-below"),
                node.getString("retain.cold-dir"),
                node.getInt("retain.days"),
                node.getInt("retain.snapshots"),
                node.getStringList("retain.readers"),
                node.getBytes("retain.reader-lag"),
                node.getBoolean("retain.compress"),
                node.getBoolean("retain.delete"),
                node.getBoolean("retain.thin-snapshots"),
                RepairConfig.of(node));
    }
}
