package io.lockstep.cell.deploy;

import io.lockstep.archivetools.log.ProjectData;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.deployment.Project;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives the archive tools the data directories of the {@link Project}. */
public final class ProjectDirectories implements ProjectData {
    @Override
    public Optional<Path> members() {
        final List<Path> all = cells().map(Deployment::dataDir).toList();
        if (all.size() > 1) {
            throw new IllegalArgumentException("the deployment has several cells, in " + all);
        }
        return all.stream().findFirst();
    }

    @Override
    public List<Path> gateways() {
        return cells().flatMap(cell -> cell.all(ProcessKind.GATEWAY).stream()
                        .filter(DeployedProcess::isLocal)
                        .map(cell::dataDirOf))
                .toList();
    }

    private static Stream<Deployment> cells() {
        return Project.find(null).stream().flatMap(project -> project.cells().stream());
    }
}
