package io.lockstep.edge.people;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Everybody who may use the edge, the keys of their programs, and who is signed in. In a file with a line for each, {@code person
 * NAME ROLES PRINCIPAL PASSWORD}, {@code key NAME PERSON RIGHTS SECRET} or {@code session SECRET PERSON}, where - is none;
 * passwords and secrets are hashes.
 */
public final class People {
    private static final String NONE = "-";

    private final @Nullable Path file;
    private final Map<String, Person> byName = new TreeMap<>();
    private final Map<String, Key> keys = new TreeMap<>();
    private Map<String, String> sessions = new TreeMap<>();

    /** These people, kept in memory only. */
    public People(Collection<Person> people) {
        this(null, people);
    }

    private People(@Nullable Path file, Collection<Person> people) {
        this.file = file;
        people.forEach(person -> byName.put(person.name(), person));
    }

    /**
     * Those of a file.
     *
     * @param first who is there where there is no file yet
     * @throws IOException that says what is wrong with the file
     */
    public static People in(Path file, Collection<Person> first) throws IOException {
        if (!Files.exists(file) || Files.size(file) == 0) { // a power cut may leave an empty one
            final People people = new People(file, first);
            people.save();
            return people;
        }
        final People people = new People(file, List.of());
        int number = 0;
        for (final String line : Files.readAllLines(file)) {
            number++;
            try {
                people.read(line.split(" "));
            } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
                throw new IOException(file + " line " + number + " is neither a person nor a key or session", e);
            }
        }
        return people;
    }

    private void read(String[] words) {
        if (words[0].equals("person")) {
            final Set<Role> roles = set(words[2], Role::valueOf);
            byName.put(words[1], new Person(words[1], roles, orNull(words[3]), orNull(words[4])));
        } else if (words[0].equals("key")) {
            keys.put(words[1], new Key(words[1], words[2], set(words[3], Scope::valueOf), words[4]));
        } else if (words[0].equals("session")) {
            sessions.put(words[1], words[2]);
        } else {
            throw new IllegalArgumentException(words[0]);
        }
    }

    private static <T> Set<T> set(String text, Function<String, T> read) {
        return Arrays.stream(text.split(","))
                .filter(each -> !each.isEmpty())
                .map(read)
                .collect(Collectors.toSet());
    }

    private static @Nullable String orNull(String text) {
        return text.equals(NONE) ? null : text;
    }

    private static String text(Set<? extends Enum<?>> values) {
        return values.stream().map(Enum::name).sorted().collect(Collectors.joining(","));
    }

    private void save() {
        if (file == null) {
            return;
        }
        final List<String> lines = new ArrayList<>();
        for (final Person each : byName.values()) {
            lines.add(String.join(
                    " ",
                    "person",
                    each.name(),
                    text(each.roles()),
                    Objects.requireNonNullElse(each.principal(), NONE),
                    Objects.requireNonNullElse(each.passwordHash(), NONE)));
        }
        for (final Key key : keys.values()) {
            lines.add(String.join(" ", "key", key.name(), key.person(), text(key.scopes()), key.digest()));
        }
        sessions.forEach((secret, person) -> lines.add(String.join(" ", "session", secret, person)));
        try {
            final Path next = file.resolveSibling(file.getFileName() + ".new");
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.deleteIfExists(next);
            Files.createFile(next);
            if (FileSystems.getDefault().supportedFileAttributeViews().contains("posix")) {
                Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("rw-------"));
            }
            Files.write(next, lines);
            Files.move(next, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot save the users to " + file, e);
        }
    }

    /** Whether nobody can come in but with a new link: no one has a password, and no one is signed in. */
    public synchronized boolean isClosedToAll() {
        return sessions.isEmpty() && byName.values().stream().allMatch(person -> person.passwordHash() == null);
    }

    /** Null for somebody unknown. */
    public synchronized @Nullable Person find(String name) {
        return byName.get(name);
    }

    /** Somebody new, or somebody as they are from now on. */
    public synchronized void put(Person person) {
        byName.put(person.name(), person);
        save();
    }

    /** Of somebody who is there. */
    synchronized void setPassword(String name, String hash) {
        byName.computeIfPresent(name, (same, person) -> new Person(name, person.roles(), person.principal(), hash));
        save();
    }

    /** The person's keys go as well. */
    synchronized void remove(String name) {
        byName.remove(name);
        keys.values().removeIf(key -> key.person().equals(name));
        save();
    }

    /** Who is signed in, by the hashes of the sessions' secrets. */
    synchronized Map<String, String> sessions() {
        return Map.copyOf(sessions);
    }

    /** So that nobody has to sign in again when the edge was away. */
    synchronized void keepSessions(Map<String, String> newSessions) {
        sessions = new TreeMap<>(newSessions);
        save();
    }

    /** By name. */
    public synchronized List<Person> all() {
        return new ArrayList<>(byName.values());
    }

    /** Of a person, by name. */
    public synchronized List<Key> keys(String person) {
        return keys.values().stream().filter(key -> key.person().equals(person)).toList();
    }

    synchronized @Nullable Key findKey(String name) {
        return keys.get(name);
    }

    synchronized void putKey(Key key) {
        keys.put(key.name(), key);
        save();
    }

    /** @return whether the person had such a key */
    public synchronized boolean removeKey(String person, String name) {
        final boolean isThere = keys.values()
                .removeIf(key -> key.name().equals(name) && key.person().equals(person));
        save();
        return isThere;
    }
}
