package io.lockstep.offsite;

import io.lockstep.archivetools.log.RemoteLog;
import io.lockstep.clusternode.storage.LockedFile;
import io.lockstep.process.deployment.Project;
import io.lockstep.process.status.StatusJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;

/** Gives the archive tools the whole log of a bucket, cold segments included, through a cache that downloads only what has changed. */
public final class CachedLog implements RemoteLog {
    private static final String STATE = "manifest.json";

    @Override
    public Path fetch(String url) throws IOException {
        final String caches = System.getenv()
                .getOrDefault(
                        "XDG_CACHE_HOME",
                        Path.of(System.getProperty("user.home"), ".cache").toString());
        return fetch(
                OffsiteConfig.load(Project.settingsFile(null), List.of("url=" + url)),
                Path.of(caches, "lockstep", "offsite"));
    }

    static Path fetch(OffsiteConfig config, Path caches) throws IOException {
        try (Bucket bucket = new Bucket(config)) {
            final Manifest manifest = Manifest.require(bucket);
            final Path cache = Files.createDirectories(
                    caches.resolve(Chunks.sha256(config.url().getBytes(StandardCharsets.UTF_8))
                            .substring(0, 16)),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            try (LockedFile _ = new LockedFile(
                    cache.resolve("lock"),
                    TimeUnit.MINUTES.toNanos(10),
                    "another command is downloading into " + cache)) {
                return update(cache, manifest, bucket);
            }
        }
    }

    private static Path update(Path cache, Manifest manifest, Bucket bucket) throws IOException {
        final Path state = cache.resolve(STATE);
        final Path member = cache.resolve("backup");
        final Manifest cached = Files.exists(state)
                ? StatusJson.read(Files.readString(state), Manifest.class).orElse(null)
                : null;
        Files.deleteIfExists(state); // an interrupted update starts afresh
        if (cached == null) {
            IoUtil.delete(member.toFile(), true);
        }
        final Map<String, Manifest.Entry> missing = manifest.filesFrom(0);
        for (final Map.Entry<String, Manifest.Entry> old :
                (cached == null ? Map.<String, Manifest.Entry>of() : cached.filesFrom(0)).entrySet()) {
            final Path file = Downloader.resolve(member, old.getKey());
            if (!Files.exists(file) || !missing.remove(old.getKey(), old.getValue())) {
                Files.deleteIfExists(file);
            }
        }
        if (!missing.isEmpty()) {
            System.err.println(
                    "downloading " + missing.size() + " files of " + bucket.url() + " into " + member + " …");
        }
        new Downloader(new Chunks(bucket)).download(missing, member);
        Files.writeString(state, StatusJson.write(manifest));
        return member;
    }
}
