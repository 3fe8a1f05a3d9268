package io.lockstep.statemachine.engine.deployment;

import org.jspecify.annotations.Nullable;

/** The desired state of one bot, and its latest versions. */
public final class Deployment {
    public static final int MAX_VERSIONS = 16;

    /**
     * A pushed package.
     *
     * @param digest its SHA-256 in hex, under which the members store it
     * @param principal who pushed it
     */
    public record Version(int number, String digest, long timeNs, String principal) {}

    private final String name;
    private final Version[] versions = new Version[MAX_VERSIONS];
    private int versionCount;
    private int current;
    private String runner = "";
    private boolean isStarted;

    Deployment(String name) {
        this.name = name;
    }

    public String name() {
        return name;
    }

    /** Empty until the bot is first started. */
    public String runner() {
        return runner;
    }

    public boolean isStarted() {
        return isStarted;
    }

    /** The number of the version that should run. */
    public int current() {
        return current;
    }

    public int versionCount() {
        return versionCount;
    }

    /** @param index 0 is the oldest that is kept */
    public Version versionAt(int index) {
        return versions[index];
    }

    public @Nullable Version version(int number) {
        for (int i = 0; i < versionCount; i++) {
            if (versions[i].number() == number) {
                return versions[i];
            }
        }
        return null;
    }

    /** Appends a version, and drops the oldest if the list is full. */
    public void add(Version version) {
        if (versionCount == MAX_VERSIONS) {
            System.arraycopy(versions, 1, versions, 0, --versionCount);
        }
        versions[versionCount++] = version;
    }

    public void set(int newCurrent, String newRunner, boolean newIsStarted) {
        current = newCurrent;
        runner = newRunner;
        isStarted = newIsStarted;
    }
}
