package io.lockstep.codecs;

/** Identifies this build. */
public final class Release {
    /** Copied from pom.xml by ops/package/sync-version. */
    public static final String VERSION = "0.7.0";

    public static final String NAME = "Lockstep " + VERSION;

    /** From the launcher; empty without it. Uncommitted sources add their checksum: {@code c04bf2de+1234}. */
    public static final String COMMIT = System.getenv().getOrDefault("LOCKSTEP_COMMIT", "");

    /** Unlike the version, this differs between two builds of different sources. */
    public static final String BUILD = build(VERSION, COMMIT);

    private Release() {}

    public static String build(String version, String commit) {
        return commit.isEmpty() ? version : version + " (" + commit + ")";
    }
}
