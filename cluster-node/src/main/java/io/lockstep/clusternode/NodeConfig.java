package io.lockstep.clusternode;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.lockstep.clusternode.config.IdleMode;
import io.lockstep.clusternode.config.MaintenanceConfig;
import io.lockstep.clusternode.config.MemberAddresses;
import io.lockstep.clusternode.config.ThreadMode;
import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.Principals;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.secrets.PrincipalsSource;
import io.lockstep.process.secrets.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A member's settings; {@code ops/config/node.conf} says what each means. Durations are in nanoseconds, lengths in bytes.
 *
 * @param backup null where none follows the cell
 * @param createBefore null if the cell that {@code cellIdentity} names already exists
 */
public record NodeConfig(
        int id,
        MemberAddresses members,
        MemberAddresses.@Nullable Address backup,
        long cellIdentity,
        @Nullable Instant createBefore,
        Path dataDir,
        PrincipalsSource principals,
        String strategies,
        Durability durability,
        long syncIntervalNs,
        long leaderHeartbeatTimeoutNs,
        long leaderHeartbeatIntervalNs,
        long electionTimeoutNs,
        long electionStatusIntervalNs,
        int maxTimeoutFactor,
        long startupCanvassTimeoutNs,
        long sessionTimeoutNs,
        int maxSessions,
        int maxReaders,
        boolean allowsAnonymousReaders,
        int mtu,
        int logTermLength,
        int segmentLength,
        IdleMode idle,
        ThreadMode threads,
        long stallTimeoutNs,
        MaintenanceConfig upkeep,
        String httpHost,
        boolean isStrict) {

    /** What a committed entry survives. */
    public enum Durability {
        /** A majority has it in the page cache. */
        REPLICATED(0),
        /** A majority has it on disk. */
        FORCED(1);

        private final int fileSyncLevel;

        Durability(int fileSyncLevel) {
            this.fileSyncLevel = fileSyncLevel;
        }

        public int fileSyncLevel() {
            return fileSyncLevel;
        }

        private static Durability parse(String name) {
            return valueOf(name.toUpperCase(Locale.ROOT));
        }
    }

    public NodeConfig {
        check(
                id >= 0 && id < members.count(),
                "id must be an index into the setting members: 0 to " + (members.count() - 1));
        check(
                startupCanvassTimeoutNs >= 2 * leaderHeartbeatTimeoutNs,
                "startup-canvass-timeout must be at least twice leader-heartbeat-timeout");
        check(
                leaderHeartbeatTimeoutNs >= 2 * leaderHeartbeatIntervalNs,
                "leader-heartbeat-timeout must be at least twice leader-heartbeat-interval");
        check(electionTimeoutNs > 0, "election-timeout must be positive");
        check(maxTimeoutFactor >= 1, "max-timeout-factor must be at least 1, but is " + maxTimeoutFactor);
        check(maxReaders >= 0, "max-readers must not be negative");
        check(
                mtu >= 1_024 && mtu <= 8_192 && mtu % 32 == 0,
                "mtu must be a multiple of 32 from 1024 to 8192, but is " + mtu);
        check(syncIntervalNs >= 0, "sync-interval must not be negative; 0 disables the background fsync");
        check(
                Integer.bitCount(logTermLength) == 1 && logTermLength >= 64 * 1024,
                "log-term-length must be a power of two");
        check(
                Integer.bitCount(segmentLength) == 1 && segmentLength >= logTermLength,
                "segment-length must be a power of two, and at least log-term-length");
        check(
                backup == null || !members.addresses().contains(backup),
                "backup must differ from the addresses of all members");
        check(
                maxSessions >= members.count() + 2,
                "max-sessions must allow one session for each member, and at least two more");
    }

    /** Reads this member's own name and secret. */
    public Principals.Principal principal() throws IOException {
        return principals.read().require("member-" + id);
    }

    private static void check(boolean isGood, String otherwise) {
        if (!isGood) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /** @throws IllegalArgumentException or a ConfigException that says what is wrong */
    public static NodeConfig load(@Nullable Path file, List<String> settings) {
        return of(ConfigFiles.load("node", file, settings));
    }

    /** The members that a deployment file places on this machine. */
    public static List<NodeConfig> loadLocal(Path deployment, List<String> settings) {
        final List<NodeConfig> members = Deployment.load(deployment).all(ProcessKind.MEMBER).stream()
                .filter(DeployedProcess::isLocal)
                .map(member -> load(
                        deployment,
                        Stream.concat(settings.stream(), Stream.of("id=" + member.id()))
                                .toList()))
                .toList();
        check(!members.isEmpty(), deployment + " places no member on this machine: name one with --id");
        return members;
    }

    /** As {@link #load}, with the addresses that a deployment gives its backup. */
    public static NodeConfig loadForBackup(@Nullable Path file, List<String> settings) {
        return of(ConfigFiles.loadFor(ProcessKind.BACKUP, file, settings));
    }

    private static NodeConfig of(Config config) {
        final IdleMode idle = word(config, "idle", "backoff, sleep or spin", IdleMode::parse);
        final String backup = config.getString("backup");
        return new NodeConfig(
                config.getInt("id"),
                MemberAddresses.parse(config.getStringList("members")),
                backup.isEmpty() ? null : MemberAddresses.Address.parse("backup", backup),
                CellIdentity.parse(config.getString("cell-identity")),
                Deployment.parseCreateBefore(config.getString("create-before")),
                Path.of(config.getString("data-dir")),
                PrincipalsSource.of(config, Secrets.of(config)),
                config.getString("strategies"),
                word(config, "durability", "replicated or forced", Durability::parse),
                nanos(config, "sync-interval"),
                nanos(config, "leader-heartbeat-timeout"),
                nanos(config, "leader-heartbeat-interval"),
                nanos(config, "election-timeout"),
                nanos(config, "election-status-interval"),
                config.getInt("max-timeout-factor"),
                nanos(config, "startup-canvass-timeout"),
                nanos(config, "session-timeout"),
                config.getInt("max-sessions"),
                config.getInt("max-readers"),
                config.getBoolean("anonymous-readers"),
                config.getInt("mtu"),
                ConfigFiles.length(config, "log-term-length"),
                ConfigFiles.length(config, "segment-length"),
                idle,
                word(
                        config,
                        "threads",
                        "auto, few or many",
                        name -> ThreadMode.parse(
                                name, idle, Runtime.getRuntime().availableProcessors())),
                nanos(config, "stall-timeout"),
                MaintenanceConfig.of(config),
                config.getString("http-host"),
                config.getBoolean("strict"));
    }

    /** @throws ConfigException that names those that are known where it is another one */
    private static <T> T word(Config config, String path, String known, Function<String, T> parser) {
        final String word = config.getString(path);
        try {
            return parser.apply(word);
        } catch (IllegalArgumentException e) {
            throw new ConfigException.BadValue(config.getValue(path).origin(), path, known + ", not " + word, e);
        }
    }

    private static long nanos(Config config, String path) {
        return config.getDuration(path).toNanos();
    }
}
