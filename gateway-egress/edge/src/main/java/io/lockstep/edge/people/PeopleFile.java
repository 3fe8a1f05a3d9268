package io.lockstep.edge.people;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The content of the users file. It has one record on each line, and {@code -} is an absent value:
 *
 * <pre>
 * person  NAME ROLES PRINCIPAL PASSWORD_HASH
 * key     NAME PERSON RIGHTS DIGEST [v2]        without v2: a legacy key
 * session DIGEST PERSON [END_MILLIS]
 * totp    PERSON SECRET LAST_STEP RECOVERY_CODE_DIGESTS
 * oidc    PERSON SUBJECT_DIGEST [LAST_SIGN_IN_MILLIS]
 * hook    NAME PERSON DIGEST
 * telegram PERSON TELEGRAM_USER_ID
 * </pre>
 */
final class PeopleFile {
    private static final String NONE = "-";
    private static final String CURRENT_KEY = "v2";

    /** @param endMillis {@link #NO_END} if only the idle timeout ends it */
    record StoredSession(String person, long endMillis) {
        static final long NO_END = Long.MAX_VALUE;
    }

    final Map<String, Person> people = new TreeMap<>();
    final Map<String, Key> keys = new TreeMap<>();
    /** By the digest of the session's secret. */
    final Map<String, StoredSession> sessions = new TreeMap<>();

    final Map<String, SecondFactor> secondFactors = new TreeMap<>();
    /** For each single sign-on user, the digest of issuer and subject. */
    final Map<String, String> subjects = new TreeMap<>();

    /** For each single sign-on user, when the provider last confirmed the roles. */
    final Map<String, Long> confirmedMillis = new TreeMap<>();

    final Map<String, HookSecret> hooks = new TreeMap<>();
    final Map<String, Long> telegramIds = new TreeMap<>();

    /** @throws IOException that names the damaged line */
    static PeopleFile read(Path file) throws IOException {
        final PeopleFile content = new PeopleFile();
        int number = 0;
        for (final String line : Files.readAllLines(file)) {
            number++;
            try {
                content.add(line.split(" "));
            } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
                throw new IOException(
                        file + " line " + number
                                + " is not a valid person, key, session, totp, oidc, hook or telegram record: delete the line, or restore the file",
                        e);
            }
        }
        return content;
    }

    private void add(String[] words) {
        switch (words[0]) {
            case "person" ->
                people.put(
                        words[1],
                        new Person(words[1], set(words[2], Role::valueOf), orNull(words[3]), orNull(words[4])));
            case "key" -> {
                final boolean isLegacy = words.length == 5 || !words[5].equals(CURRENT_KEY);
                keys.put(words[1], new Key(words[1], words[2], set(words[3], Scope::valueOf), words[4], isLegacy));
            }
            case "session" ->
                sessions.put(
                        words[1],
                        new StoredSession(
                                words[2], words.length == 3 ? StoredSession.NO_END : Long.parseLong(words[3])));
            case "totp" ->
                secondFactors.put(
                        words[1], new SecondFactor(words[2], Long.parseLong(words[3]), set(words[4], each -> each)));
            case "oidc" -> {
                subjects.put(words[1], words[2]);
                if (words.length > 3) {
                    confirmedMillis.put(words[1], Long.parseLong(words[3]));
                }
            }
            case "hook" -> hooks.put(words[1], new HookSecret(words[2], words[3]));
            case "telegram" -> telegramIds.put(words[1], Long.parseLong(words[2]));
            default -> throw new IllegalArgumentException(words[0]);
        }
    }

    private static <T> Set<T> set(String text, Function<String, T> parser) {
        return Arrays.stream(text.split(","))
                .filter(each -> !each.isEmpty() && !each.equals(NONE))
                .map(parser)
                .collect(Collectors.toSet());
    }

    private static @Nullable String orNull(String text) {
        return text.equals(NONE) ? null : text;
    }

    String text() {
        final StringBuilder text = new StringBuilder();
        people.forEach((name, person) ->
                line(text, "person", name, list(person.roles()), person.principal(), person.passwordHash()));
        keys.forEach((name, key) -> line(
                text,
                "key",
                name,
                key.person(),
                list(key.scopes()),
                key.digest() + (key.isLegacy() ? "" : " " + CURRENT_KEY)));
        sessions.forEach((digest, session) -> line(
                text,
                "session",
                digest,
                session.person() + (session.endMillis() == StoredSession.NO_END ? "" : " " + session.endMillis())));
        secondFactors.forEach((name, factor) -> line(
                text, "totp", name, factor.secret(), Long.toString(factor.lastStep()), list(factor.recoveryDigests())));
        subjects.forEach((name, subject) -> line(
                text,
                "oidc",
                name,
                subject + (confirmedMillis.containsKey(name) ? " " + confirmedMillis.get(name) : "")));
        hooks.forEach((name, secret) -> line(text, "hook", name, secret.person(), secret.digest()));
        telegramIds.forEach((name, id) -> line(text, "telegram", name, id.toString()));
        return text.toString();
    }

    private static void line(StringBuilder text, String type, @Nullable String... words) {
        text.append(type);
        for (final String word : words) {
            text.append(' ').append(Objects.requireNonNullElse(word, NONE));
        }
        text.append('\n');
    }

    private static String list(Set<?> values) {
        return values.isEmpty()
                ? NONE
                : values.stream().map(Object::toString).sorted().collect(Collectors.joining(","));
    }
}
