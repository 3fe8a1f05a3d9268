package io.lockstep.clusternode.access;

import io.lockstep.codecs.DurableFiles;
import io.lockstep.codecs.Principals;
import io.lockstep.codecs.snapshot.Role;
import io.lockstep.process.log.AppliedCopy;
import io.lockstep.process.log.DeployedBots;
import io.lockstep.process.log.MemberFiles;
import io.lockstep.process.log.UsersCopy;
import io.lockstep.strategies.KeptStrategies;
import io.lockstep.strategies.StrategyFolder;
import io.lockstep.strategies.StrategyJarException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The code that operators upload to a member: strategy jars, which it runs, and bot packages, which it only keeps for runners. It serves
 * all {@link Attachments}, and keeps the {@link UsersCopy} and the {@link AppliedCopy}.
 */
public final class CodeStore {
    private static final Logger LOG = LoggerFactory.getLogger(CodeStore.class);

    private final StrategyFolder strategies;
    private final Path packages;
    private final Path dataDir;
    private final BackupPolls backupPolls;
    private final Supplier<DeployedBots> bots;

    public CodeStore(StrategyFolder strategies, Path dataDir, boolean hasBackup, Supplier<DeployedBots> bots) {
        this.bots = bots;
        this.dataDir = dataDir;
        backupPolls = new BackupPolls(hasBackup);
        this.strategies = strategies;
        packages = dataDir.resolve(Attachments.PACKAGES);
    }

    /** The handlers for the status server, by route. */
    public Map<String, FileEndpoint> endpoints(Supplier<Principals> principals, LongSupplier cellIdentity) {
        return Map.<String, FileEndpoint.Action>of(
                        MemberFiles.EDGE_USERS,
                        (copy, principal, _) -> exchangeUsers(copy, principal.role()),
                        MemberFiles.APPLIED,
                        (copy, principal, _) -> exchangeApplied(copy, principal.role()),
                        MemberFiles.STRATEGY_JARS,
                        (jar, _, sender) -> backedUp(storeJar(jar, sender)),
                        MemberFiles.BOT_PACKAGES,
                        (zip, _, sender) -> backedUp(storePackage(zip, sender)),
                        MemberFiles.ATTACHMENTS,
                        (path, principal, _) -> attachment(MemberFiles.text(path), principal.role()),
                        MemberFiles.BOT_DOWNLOADS,
                        (digest, principal, _) -> loadPackage(MemberFiles.text(digest), principal))
                .entrySet()
                .stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        each -> new FileEndpoint(each.getKey(), each.getValue(), principals, cellIdentity)));
    }

    private synchronized byte[] exchangeUsers(byte[] copy, Role role) throws IOException {
        if (role != Role.MEMBER) {
            throw new IOException("the edge's users need the role MEMBER, not " + role);
        }
        return UsersCopy.decode(copy).storeIfLater(dataDir).encode();
    }

    /** An operator does not get the files, which can contain secrets. */
    private synchronized byte[] exchangeApplied(byte[] copy, Role role) throws IOException {
        final UsersCopy latest = UsersCopy.decode(copy).storeInFileIfLater(dataDir.resolve(AppliedCopy.FILE_NAME));
        return role == Role.MEMBER
                ? latest.encode()
                : AppliedCopy.in(latest)
                        .map(each -> new AppliedCopy(each.machine(), each.checksum(), Map.of())
                                .withVersion(latest.version()))
                        .orElse(UsersCopy.NONE)
                        .encode();
    }

    private byte[] storeJar(byte[] jar, String sender) throws IOException {
        try {
            final String ids = String.join(", ", strategies.add(jar));
            LOG.info("{} deployed {}", sender, ids);
            return ids.getBytes(StandardCharsets.UTF_8);
        } catch (StrategyJarException e) {
            throw new IOException(e.getMessage(), e);
        } catch (IOException e) {
            throw new IOException("cannot store the jar: " + e.getMessage(), e);
        }
    }

    private synchronized byte[] storePackage(byte[] zip, String sender) throws IOException {
        final String digest = MemberFiles.digest(zip);
        try {
            DurableFiles.replace(packages.resolve(digest + ".zip"), zip);
        } catch (IOException e) {
            throw new IOException("cannot store the package in " + packages + ": " + e, e);
        }
        LOG.info("{} pushed the bot package {}", sender, digest);
        return digest.getBytes(StandardCharsets.UTF_8);
    }

    private byte[] loadPackage(String digest, Principals.Principal principal) throws IOException {
        if (principal.role() == Role.BOT
                && bots.get().bots().stream()
                        .noneMatch(bot ->
                                bot.digest().equals(digest) && Principals.isOfBot(principal.name(), bot.name()))) {
            throw new IOException(principal.name() + " may download only the current version of its own bot");
        }
        if (!digest.matches("[0-9a-f]{64}") || Files.notExists(packages.resolve(digest + ".zip"))) {
            throw new IOException("it has no package with this digest");
        }
        return Files.readAllBytes(packages.resolve(digest + ".zip"));
    }

    private byte[] backedUp(byte[] response) {
        backupPolls.awaitNext();
        return response;
    }

    /** Every log reader needs the jars. Only members and backups get the other files. */
    private byte[] attachment(String path, Role role) throws IOException {
        if (role != Role.MEMBER && !path.startsWith(KeptStrategies.FOLDER + "/")) {
            throw new IOException("the role " + role + " may fetch only strategy jars");
        }
        final List<String> stored = Attachments.in(dataDir);
        if (path.isEmpty()) {
            backupPolls.onPoll();
            return Stream.concat(stored.stream(), strategies.ids().stream().map(KeptStrategies::path))
                    .distinct()
                    .collect(Collectors.joining("\n"))
                    .getBytes(StandardCharsets.UTF_8);
        }
        return stored.contains(path) ? Files.readAllBytes(dataDir.resolve(path)) : strategies.jarAt(path);
    }
}
