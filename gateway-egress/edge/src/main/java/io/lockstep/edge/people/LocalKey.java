package io.lockstep.edge.people;

import io.lockstep.codecs.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;

/**
 * The API keys of commands on the edge's machine, in private files beside the users file. Whoever can read them can also edit that file,
 * so they grant nothing new. Neither can place an order, change a limit or approve a change.
 */
public enum LocalKey {
    /** For {@code lockstep bot}. */
    BOTS,
    /** For {@code lockstep shadow}. */
    SHADOW;

    /** No user can have this name. */
    private static final String USER = "(local)";

    private String label() {
        return "local-" + name().toLowerCase(Locale.ROOT);
    }

    public Path file(Path people) {
        return people.resolveSibling(label() + ".key");
    }

    /** Creates the key if it is missing. It outlives the edge, so that a running command survives a restart. */
    public void install(Path people, SignIn signIn) throws IOException {
        final Path file = file(people);
        if (Files.notExists(file) || Files.readString(file).isBlank()) {
            DurableFiles.replacePrivate(file, Tokens.draw().getBytes(StandardCharsets.US_ASCII));
        }
        final Credential credential = new Credential(
                Credential.Kind.API_KEY, Tokens.digest(Files.readString(file).strip()), label(), false);
        signIn.addLocal(
                this == BOTS
                        ? new Session(
                                new Person(USER, Set.of(Role.OPERATOR, Role.DEVELOPER), "operator", null),
                                Set.of(Scope.READ, Scope.STRATEGIES, Scope.PUSH),
                                credential)
                        : new Session(
                                new Person(USER, Set.of(Role.RUNNER), null, null), Role.RUNNER.scopes(), credential));
    }
}
