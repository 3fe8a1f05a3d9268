package io.lockstep.edge.people;

import io.lockstep.codecs.DurableFiles;
import io.lockstep.edge.people.PeopleFile.StoredSession;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The edge's users with their API keys, sessions and second factors. Every change is saved at once. */
public final class People {
    private final @Nullable Path file;
    private final PeopleFile content;
    private InstantSource clock = InstantSource.system();
    private Duration roleLifetime = Duration.ZERO;

    /** Keeps these users in memory only. */
    public People(Collection<Person> people) {
        this(null, new PeopleFile());
        people.forEach(this::put);
    }

    private People(@Nullable Path file, PeopleFile content) {
        this.file = file;
        this.content = content;
    }

    /**
     * Opens a users file.
     *
     * @param first the users of a new file
     * @throws IOException if the file is damaged
     */
    public static People in(Path file, Collection<Person> first) throws IOException {
        if (Files.exists(file) && Files.size(file) > 0) { // a power failure may leave an empty file
            return new People(file, PeopleFile.read(file));
        }
        final People people = new People(file, new People(first).content);
        people.save();
        return people;
    }

    /** Reads a users file that another process owns. Changes are not saved. */
    public static People copyOf(Path file) throws IOException {
        return new People(null, PeopleFile.read(file));
    }

    @Nullable
    Path file() {
        return file;
    }

    private void save() {
        try {
            if (file != null) {
                DurableFiles.replacePrivate(file, content.text().getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot save the users to " + file, e);
        }
    }

    /** Whether local users need a new link to sign in: none has a password or a session. */
    public synchronized boolean isClosedToAll() {
        return content.sessions.values().stream().allMatch(session -> isSingleSignOn(session.person()))
                && all().stream().allMatch(person -> person.passwordHash() == null);
    }

    /**
     * Makes single sign-on users lose their roles, and so the rights of all their credentials, until they sign in again. For a user whose
     * last sign-in is not recorded, the lifetime starts now.
     *
     * @param lifetime since the last sign-in; zero is unlimited
     */
    public synchronized void expireRolesAfter(Duration lifetime, InstantSource newClock) {
        roleLifetime = lifetime;
        clock = newClock;
        if (lifetime.isPositive() && !content.confirmedMillis.keySet().containsAll(content.subjects.keySet())) {
            content.subjects.keySet().forEach(name -> content.confirmedMillis.putIfAbsent(name, clock.millis()));
            save();
        }
    }

    public synchronized @Nullable Person find(String name) {
        final Person person = content.people.get(name);
        return person == null ? null : withCurrentRoles(person);
    }

    private Person withCurrentRoles(Person person) {
        final Long confirmedMillis = content.confirmedMillis.get(person.name());
        return roleLifetime.isPositive()
                        && confirmedMillis != null
                        && clock.millis() - confirmedMillis > roleLifetime.toMillis()
                ? new Person(person.name(), Set.of(), null, null)
                : person;
    }

    /** Sorted by name. */
    public synchronized List<Person> all() {
        return content.people.values().stream().map(this::withCurrentRoles).toList();
    }

    /** Adds or replaces a user. */
    public synchronized void put(Person person) {
        content.people.put(person.name(), person);
        save();
    }

    synchronized void setPassword(String name, String hash) {
        content.people.computeIfPresent(
                name, (_, person) -> new Person(name, person.roles(), person.principal(), hash));
        save();
    }

    /** Also removes the user's credentials. */
    synchronized void remove(String name) {
        content.people.remove(name);
        content.keys.values().removeIf(key -> key.person().equals(name));
        content.secondFactors.remove(name);
        content.subjects.remove(name);
        content.confirmedMillis.remove(name);
        content.hooks.values().removeIf(secret -> secret.person().equals(name));
        content.telegramIds.remove(name);
        save();
    }

    /** Whether the identity provider authenticates the user and decides on the roles. */
    public synchronized boolean isSingleSignOn(String name) {
        return content.subjects.containsKey(name);
    }

    /** The user who first signed in as this subject of the identity provider. */
    public synchronized @Nullable String nameOfSubject(String subjectDigest) {
        return content.subjects.entrySet().stream()
                .filter(each -> each.getValue().equals(subjectDigest))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(null);
    }

    /**
     * Adds or updates a single sign-on user.
     *
     * @return false if the name belongs to a local user or to another subject
     */
    public synchronized boolean putSubject(String subjectDigest, Person person) {
        if (find(person.name()) != null && !subjectDigest.equals(content.subjects.get(person.name()))) {
            return false;
        }
        content.subjects.put(person.name(), subjectDigest);
        content.confirmedMillis.put(person.name(), clock.millis());
        put(person);
        return true;
    }

    public synchronized boolean hasSecondFactor(String name) {
        return content.secondFactors.containsKey(name);
    }

    synchronized @Nullable SecondFactor secondFactor(String name) {
        return content.secondFactors.get(name);
    }

    synchronized void putSecondFactor(String name, SecondFactor factor) {
        if (find(name) != null) {
            content.secondFactors.put(name, factor);
            save();
        }
    }

    /** @return whether the user had one */
    public synchronized boolean removeSecondFactor(String name) {
        final boolean existed = content.secondFactors.remove(name) != null;
        save();
        return existed;
    }

    public synchronized @Nullable HookSecret hookSecret(String hook) {
        return content.hooks.get(hook);
    }

    /** @param secret null revokes it */
    public synchronized void setHookSecret(String hook, @Nullable HookSecret secret) {
        content.hooks.compute(hook, (_, _) -> secret);
        save();
    }

    public synchronized @Nullable Long telegramId(String name) {
        return content.telegramIds.get(name);
    }

    public synchronized @Nullable Person findByTelegramId(long id) {
        return all().stream()
                .filter(person -> Objects.equals(telegramId(person.name()), id))
                .findFirst()
                .orElse(null);
    }

    /** A Telegram account belongs to one user, so this ends its previous link. Null unlinks the user. */
    public synchronized void setTelegramId(String name, @Nullable Long id) {
        content.telegramIds.values().remove(id);
        content.telegramIds.compute(name, (_, _) -> find(name) == null ? null : id);
        save();
    }

    synchronized Map<String, StoredSession> sessions() {
        return Map.copyOf(content.sessions);
    }

    synchronized void replaceSessions(Map<String, StoredSession> sessions) {
        content.sessions.clear();
        content.sessions.putAll(sessions);
        save();
    }

    /** A user's API keys, sorted by name. */
    public synchronized List<Key> keys(String person) {
        return content.keys.values().stream()
                .filter(key -> key.person().equals(person))
                .toList();
    }

    synchronized @Nullable Key findKey(String name) {
        return content.keys.get(name);
    }

    /** @return false if the name is taken */
    synchronized boolean addKey(Key key) {
        final boolean isNew = content.keys.putIfAbsent(key.name(), key) == null;
        save();
        return isNew;
    }

    /** @return whether the user had such a key */
    public synchronized boolean removeKey(String person, String name) {
        final boolean existed = content.keys
                .values()
                .removeIf(key -> key.name().equals(name) && key.person().equals(person));
        save();
        return existed;
    }
}
