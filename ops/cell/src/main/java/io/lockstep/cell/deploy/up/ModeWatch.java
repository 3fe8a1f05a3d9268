package io.lockstep.cell.deploy.up;

import com.typesafe.config.ConfigException;
import io.lockstep.process.deployment.Deployment;

/** Notices that {@code go-live} has replaced a deployment's cell. No edit replaces a live cell. */
final class ModeWatch {
    private final Deployment running;
    private long modifiedMs;
    private boolean isReplaced;

    ModeWatch(Deployment running) {
        this.running = running;
    }

    boolean isReplaced() {
        final long currentMs = running.file().toFile().lastModified();
        if (running.mode() != null && currentMs != modifiedMs) {
            modifiedMs = currentMs;
            try {
                final Deployment next = Deployment.load(running.file());
                isReplaced |= next.mode() != null
                        && next.mode().compareTo(running.mode()) > 0
                        && next.cellIdentity() != running.cellIdentity();
            } catch (ConfigException | IllegalArgumentException _) {
                // the file is being edited
            }
        }
        return isReplaced;
    }
}
