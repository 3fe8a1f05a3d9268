package io.lockstep.process.status;

import com.typesafe.config.ConfigException;
import io.lockstep.codecs.Release;
import io.lockstep.process.CellOrigin;
import io.lockstep.process.ProcessClock;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * {@code /info} of every process: what {@code doctor} and {@code upgrade} compare between machines.
 *
 * @param commit see {@link Release#COMMIT}; null from releases before 0.4.0
 * @param instance differs for each start of the process
 * @param timeMicros by the process's own clock, since 1970
 * @param settings the checksum of each section of its deployment file as it was at the start; empty without such a file
 * @param cell null without a deployment file, and from releases before 0.6.0
 */
public record ProcessInfo(
        String version,
        @Nullable String commit,
        String instance,
        long timeMicros,
        Map<String, String> settings,
        @Nullable CellOrigin cell) {
    public static final String ROUTE = "/info";

    /** Responds with a {@link StoredSettings}. It parses the file, so it is not for regular polling. */
    public static final String STORED_ROUTE = "/stored-settings";

    /** @param checksums of each section of the deployment file as it is now */
    public record StoredSettings(Map<String, String> checksums) {}

    /** The edge writes this file into its directory instead, because its only port is public. */
    public static final String EDGE_FILE = "edge-info.json";

    private static final String INSTANCE = ProcessHandle.current().pid() + "-" + ProcessClock.epochMs();
    private static volatile Map<String, String> startSettings = Map.of();
    private static volatile Supplier<Map<String, String>> storedSettings = Map::of;
    private static volatile @Nullable CellOrigin ownCell;

    public ProcessInfo(
            String version, @Nullable String commit, String instance, long timeMicros, Map<String, String> settings) {
        this(version, commit, instance, timeMicros, settings, null);
    }

    public static void belongsTo(CellOrigin cell) {
        ownCell = cell;
    }

    /** Empty if this process has none. */
    public static String deploymentFile() {
        return Objects.requireNonNullElse(ownCell, CellOrigin.UNKNOWN).file();
    }

    public static void startedWith(Map<String, String> checksums) {
        startSettings = checksums;
    }

    public static void readsFileWith(Supplier<Map<String, String>> checksums) {
        storedSettings = checksums;
    }

    /** Without checksums if the file has become invalid. */
    static StoredSettings stored() {
        try {
            return new StoredSettings(storedSettings.get());
        } catch (ConfigException | IllegalArgumentException _) {
            return new StoredSettings(Map.of());
        }
    }

    /** The process has taken up every change of one section. */
    public static void reloaded(String section, Map<String, String> checksums) {
        final Map<String, String> next = new TreeMap<>(startSettings);
        next.compute(section, (_, _) -> checksums.get(section));
        startSettings = next;
    }

    /** The process's {@link Release#BUILD}. */
    public String build() {
        return Release.build(version, Objects.requireNonNullElse(commit, ""));
    }

    /** Zero if the instance does not contain the time of its start. */
    public Duration uptime() {
        return instance.matches("[0-9]+-[0-9]{1,18}")
                ? Duration.ofMillis(
                        TimeUnit.MICROSECONDS.toMillis(timeMicros) - Long.parseLong(instance.split("-", 2)[1]))
                : Duration.ZERO;
    }

    /** For a process of this machine. */
    public boolean isRunning() {
        return ProcessHandle.of(Long.parseLong(instance.split("-", 2)[0])).isPresent();
    }

    public static ProcessInfo now() {
        return new ProcessInfo(
                Release.VERSION,
                Release.COMMIT,
                INSTANCE,
                TimeUnit.NANOSECONDS.toMicros(ProcessClock.epochNs()),
                startSettings,
                ownCell);
    }
}
