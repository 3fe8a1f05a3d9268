package io.lockstep.process.status;

/** A backup's {@code /status}: a subset of the fields of {@link MemberStatus}, as which it can be read. */
public record BackupStatus(MemberStatus.Role role, long position, long snapshotPosition, long logBegin) {}
