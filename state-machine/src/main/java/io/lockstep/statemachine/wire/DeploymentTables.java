package io.lockstep.statemachine.wire;

import io.lockstep.codecs.snapshot.DeploymentRowDecoder;
import io.lockstep.codecs.snapshot.DeploymentRowEncoder;
import io.lockstep.statemachine.engine.deployment.Deployment;
import io.lockstep.statemachine.engine.deployment.Deployments;

/** The snapshot rows of supervised bots. */
final class DeploymentTables {
    private DeploymentTables() {}

    static void write(SnapshotRows rows, Deployments deployments) {
        for (int i = 0; i < deployments.size(); i++) {
            final Deployment deployment = deployments.get(i);
            final DeploymentRowEncoder row = rows.begin(new DeploymentRowEncoder())
                    .bot(deployment.name())
                    .runner(deployment.runner())
                    .currentVersion(deployment.current())
                    .isStarted((short) (deployment.isStarted() ? 1 : 0));
            final DeploymentRowEncoder.VersionsEncoder versions = row.versionsCount(deployment.versionCount());
            for (int j = 0; j < deployment.versionCount(); j++) {
                final Deployment.Version version = deployment.versionAt(j);
                versions.next()
                        .number(version.number())
                        .timeNs(version.timeNs())
                        .digest(version.digest())
                        .principal(version.principal());
            }
            rows.done(row);
        }
    }

    /** @return the row's length */
    static int read(DeploymentRowDecoder row, Deployments deployments) {
        final Deployment deployment = SnapshotReader.latest(deployments.add(row.bot()));
        deployment.set(row.currentVersion(), row.runner(), row.isStarted() != 0);
        for (final DeploymentRowDecoder.VersionsDecoder each : row.versions()) {
            deployment.add(new Deployment.Version(each.number(), each.digest(), each.timeNs(), each.principal()));
        }
        return row.encodedLength();
    }
}
