package io.lockstep.process.log;

import io.lockstep.codecs.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * A member's copy of the edge's users file. It is kept outside the log and its backups, because every reader can read those, and a restore
 * must not bring back a revoked key. Format: a line with the SHA-256 digest of the rest, a line with the version, and the file.
 * An {@link AppliedCopy} is stored in the same format.
 *
 * @param version higher for a later copy
 */
public record UsersCopy(long version, String text) {
    public static final String FILE_NAME = "edge-users";
    public static final UsersCopy NONE = new UsersCopy(0, "");

    /** {@link #NONE} if it is damaged; the edge then sends it again. */
    public static UsersCopy decode(byte[] bytes) {
        final String[] parts = new String(bytes, StandardCharsets.UTF_8).split("\n", 3);
        final UsersCopy copy = parts.length == 3 && parts[1].matches("[0-9]{1,18}")
                ? new UsersCopy(Long.parseLong(parts[1]), parts[2])
                : NONE;
        return Arrays.equals(copy.encode(), bytes) ? copy : NONE;
    }

    public byte[] encode() {
        final String rest = version + "\n" + text;
        return (MemberFiles.digest(rest.getBytes(StandardCharsets.UTF_8)) + "\n" + rest)
                .getBytes(StandardCharsets.UTF_8);
    }

    public static UsersCopy read(Path memberDirectory) throws IOException {
        return readFile(memberDirectory.resolve(FILE_NAME));
    }

    public static UsersCopy readFile(Path file) throws IOException {
        return Files.exists(file) ? decode(Files.readAllBytes(file)) : NONE;
    }

    /** Returns the later of this copy and the member's, which the member has afterwards. Calls must not overlap. */
    public UsersCopy storeIfLater(Path memberDirectory) throws IOException {
        return storeInFileIfLater(memberDirectory.resolve(FILE_NAME));
    }

    public UsersCopy storeInFileIfLater(Path file) throws IOException {
        final UsersCopy stored = readFile(file);
        if (version <= stored.version) {
            return stored;
        }
        DurableFiles.replacePrivate(file, encode());
        return this;
    }

    public static boolean isMissing(Path usersFile) throws IOException {
        return Files.notExists(usersFile) || Files.size(usersFile) == 0;
    }

    public void restoreTo(Path usersFile) throws IOException {
        if (!text.isEmpty()) {
            DurableFiles.replacePrivate(usersFile, text.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Omits the credentials. */
    @Override
    public String toString() {
        return "users of version " + version;
    }
}
