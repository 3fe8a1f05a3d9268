package io.lockstep.process.deployment;

import io.lockstep.process.CellOrigin;
import io.lockstep.process.status.MemberStatus;
import io.lockstep.process.status.ProcessInfo;
import io.lockstep.process.status.StatusClient;
import io.lockstep.process.status.StatusJson;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Another cell responds at the address of one of this machine's processes. */
public record PortConflict(Deployment cell, DeployedProcess process, CellOrigin other) {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** @param includesCopies whether a copy of the folder counts. It is the same cell for commands, but cannot start beside it */
    public static Optional<PortConflict> find(Deployment cell, boolean includesCopies) {
        try (StatusClient http = new StatusClient(TIMEOUT)) {
            return StatusClient.concurrently(cell.local(), process -> responder(cell, process, http)).stream()
                    .flatMap(Optional::stream)
                    .filter(each -> each.isForeign() || (includesCopies && each.isCopy()))
                    .findFirst();
        }
    }

    /** For a process that responds. One that does not report its cell, such as the edge, is taken to belong to this machine's member. */
    public static Optional<PortConflict> at(Deployment cell, DeployedProcess process, StatusClient http) {
        return process.isLocal()
                ? responder(cell, process, http)
                        .or(() -> responder(cell, cell.local().getFirst(), http))
                        .filter(PortConflict::isForeign)
                : Optional.empty();
    }

    /** Before release 0.6.0, only members reported their cell. */
    private static Optional<PortConflict> responder(Deployment cell, DeployedProcess process, StatusClient http) {
        if (process.kind() == ProcessKind.EDGE) {
            return Optional.empty();
        }
        return http.page(process.status(), ProcessInfo.ROUTE)
                .flatMap(json -> StatusJson.read(json, ProcessInfo.class))
                .flatMap(info -> info.cell() != null || process.kind() != ProcessKind.MEMBER
                        ? Optional.ofNullable(info.cell())
                        : http.status(process.status(), MemberStatus.class)
                                .map(MemberStatus::cellIdentity)
                                .map(identity -> new CellOrigin(identity, "")))
                .map(origin -> new PortConflict(cell, process, origin));
    }

    private boolean isForeign() {
        return other.isForeignTo(cell.origin());
    }

    private boolean isCopy() {
        return !isForeign() && !other.file().isEmpty() && !other.hasFileOf(cell.origin());
    }

    public String problem() {
        return process.name() + " needs " + process.address() + ", where " + other.describe() + " is running";
    }

    public String remedy() {
        final String stop = "stop the other one with lockstep down in its folder";
        if (isCopy()) {
            return stop + ". This folder is a copy of it: for a second cell, run lockstep init in a new folder";
        }
        final List<Integer> ports =
                cell.processes().stream().flatMap(each -> each.ports().stream()).toList();
        final OptionalInt shift = KnownProjects.ofUser().freeShift(ports);
        return stop + ", or " + (shift.isPresent() ? "add " + shift.getAsInt() + " to" : "change")
                + " every port in the section deployment of " + cell.origin().file()
                + ". For a new folder, init has --base-port";
    }
}
