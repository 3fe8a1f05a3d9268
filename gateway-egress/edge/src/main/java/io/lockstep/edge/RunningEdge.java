package io.lockstep.edge;

import io.lockstep.codecs.FileErrors;
import io.lockstep.edge.people.People;
import io.lockstep.edge.people.Person;
import io.lockstep.edge.people.SignInLinks;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.Optional;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** An edge as other processes of its machine see it: while it runs, it locks a file with its URL beside its users file. */
public record RunningEdge(Path usersFile, String url) {
    /** The lock lies beyond the content, because some file systems block reads of a locked range. */
    private static final long LOCKED_BYTE = 1 << 20;

    /** Empty unless an edge runs with this users file. */
    public static Optional<RunningEdge> find(Path usersFile) throws IOException {
        try (FileChannel channel = FileChannel.open(urlFile(usersFile))) {
            return channel.tryLock(LOCKED_BYTE, 1, true) == null
                    ? Optional.of(new RunningEdge(usersFile, Files.readString(urlFile(usersFile))))
                    : Optional.empty();
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    /** Lasts until the result is closed. Null after a failure, which must not stop the edge. */
    @Nullable
    Closeable publish() {
        FileChannel channel = null;
        try {
            channel = FileChannel.open(Files.writeString(urlFile(usersFile), url), StandardOpenOption.WRITE);
            if (channel.tryLock(LOCKED_BYTE, 1, false) == null) {
                throw new IOException("another process has locked " + urlFile(usersFile));
            }
            return channel;
        } catch (IOException e) {
            CloseHelper.quietClose(channel);
            System.err.println("warning: lockstep sign-in will not find this edge: " + FileErrors.text(e));
            return null;
        }
    }

    private static Path urlFile(Path usersFile) {
        return Path.of(usersFile + ".url");
    }

    /** Returns a line with a new link. */
    public String invite(String person) throws IOException {
        requireLocalUser(people(), person, usersFile);
        return "one-time sign-in link for " + person + ": " + url + "/" + Edge.WELCOME
                + new SignInLinks(usersFile, InstantSource.system()).createSaved(person);
    }

    /** Whether a user exists, and can sign in only with a link. */
    public boolean needsLink(String name) throws IOException {
        final People people = people();
        final Person person = people.find(name);
        return person != null && person.passwordHash() == null && !people.isSingleSignOn(name);
    }

    private People people() throws IOException {
        return People.copyOf(usersFile);
    }

    static void requireLocalUser(People people, String person, Path file) throws IOException {
        if (people.find(person) == null) {
            throw new IOException("there is no user " + person + " in " + file + ". Its users: "
                    + people.all().stream().map(Person::name).collect(Collectors.joining(", ")));
        } else if (people.isSingleSignOn(person)) {
            throw new IOException(person + " signs in through the identity provider: name a local user");
        }
    }
}
