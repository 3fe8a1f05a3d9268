package io.lockstep.edge.people;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One-time sign-in links. Each is a file beside the users file, named by its token's digest, so that it survives a restart of the edge, and a
 * command can add one. Only files of the users file's owner count, who could also edit the users. Not thread-safe.
 */
public final class SignInLinks {
    private static final long LIFETIME_MILLIS = TimeUnit.HOURS.toMillis(24);
    private static final Pattern CONTENT = Pattern.compile("([0-9]{1,18}) (.+)");

    private record Link(String person, long endMillis) {}

    private final @Nullable Path usersFile;
    private final InstantSource clock;

    /** By digest: those of an edge without a users file, or with a full disk. */
    private final Map<String, Link> unsaved = new HashMap<>();

    public SignInLinks(@Nullable Path usersFile, InstantSource clock) {
        this.usersFile = usersFile == null ? null : usersFile.toAbsolutePath();
        this.clock = clock;
    }

    /** Returns the token of a link that at least this process accepts. */
    String create(String person) {
        try {
            return createSaved(person);
        } catch (IOException _) {
            final String token = draw();
            unsaved.put(Tokens.digest(token), new Link(person, clock.millis() + LIFETIME_MILLIS));
            return token;
        }
    }

    /** Returns the token of a link that any process with this users file accepts. */
    public String createSaved(String person) throws IOException {
        removeIf(this::hasExpired);
        if (usersFile == null) {
            throw new IOException("there is no users file");
        }
        final String token = draw();
        final Path file = Files.createFile(
                fileOf(usersFile, token),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, (clock.millis() + LIFETIME_MILLIS) + " " + person, LinkOption.NOFOLLOW_LINKS);
        Files.getFileAttributeView(file, FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                .setOwner(Files.getOwner(usersFile)); // under sudo
        return token;
    }

    /** Terminals and chat programs leave trailing punctuation out of a link. */
    private static String draw() {
        return Tokens.draw().replace('-', 'x').replace('_', 'y');
    }

    /** The user of a valid link. */
    @Nullable
    String find(String token) {
        final Link link =
                unsaved.getOrDefault(Tokens.digest(token), usersFile == null ? null : read(fileOf(usersFile, token)));
        return link == null || hasExpired(link) ? null : link.person();
    }

    /** Like {@link #find}, and ends the link. */
    @Nullable
    String use(String token) {
        final String person = find(token);
        final boolean isRemoved = unsaved.remove(Tokens.digest(token)) != null
                || (usersFile != null && fileOf(usersFile, token).toFile().delete());
        return isRemoved ? person : null;
    }

    void revoke(String person) {
        try {
            removeIf(link -> link.person().equals(person));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot revoke the sign-in links of " + person, e);
        }
    }

    private boolean hasExpired(Link link) {
        return clock.millis() > link.endMillis();
    }

    private void removeIf(Predicate<Link> condition) throws IOException {
        unsaved.values().removeIf(condition);
        if (usersFile == null) {
            return;
        }
        final String prefix = usersFile + ".link-";
        try (DirectoryStream<Path> files = Files.newDirectoryStream(
                usersFile.getParent(), file -> file.toString().startsWith(prefix))) {
            for (final Path file : files) {
                final Link link = read(file);
                if (link != null && condition.test(link)) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    private static Path fileOf(Path usersFile, String token) {
        return Path.of(usersFile + ".link-" + Tokens.digest(token));
    }

    private @Nullable Link read(Path file) {
        try {
            final boolean isTrusted = Files.getOwner(file, LinkOption.NOFOLLOW_LINKS)
                    .equals(Files.getOwner(Objects.requireNonNull(usersFile)));
            final Matcher content = CONTENT.matcher(isTrusted ? Files.readString(file) : "");
            return content.matches() ? new Link(content.group(2), Long.parseLong(content.group(1))) : null;
        } catch (IOException _) {
            return null;
        }
    }
}
