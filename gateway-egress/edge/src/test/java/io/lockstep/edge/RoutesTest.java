package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.edge.people.Role;
import io.lockstep.edge.people.Scope;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every route: who may use it, and that its description is what it does. */
final class RoutesTest {

    private static final String PASSWORD = "correct horse battery";

    private Edge edge;
    private Browser admin;

    @BeforeEach
    void open() throws IOException, InterruptedException {
        edge = PlayMain.edge(new PlayCell(1_700_000_000_000_000_000L, 1), 0);
        admin = new Browser(edge.linkFor("admin"));
    }

    @AfterEach
    void close() {
        admin.close();
        edge.close();
    }

    /** The link is told to whoever runs the edge, and not to who invites. */
    private Browser invite(String name, String roles) throws IOException, InterruptedException {
        final HttpResponse<String> answer = admin.send(
                "POST",
                "/v1/people",
                "{\"name\": \"" + name + "\", \"roles\": \"" + roles + "\", \"principal\": \"operator-2\"}");
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
        assertThat(answer.body()).contains("ask its operator to pass it on").doesNotContain("welcome=");
        return new Browser(edge.linkFor(name));
    }

    /** With a body that commands nothing, so that nothing happens but the answer. */
    private static int status(Browser browser, String route, String... headers)
            throws IOException, InterruptedException {
        final String[] words = route.replaceAll("\\{[a-z]+}", "0").split(" ");
        return browser.send(words[0], words[1], words[0].equals("GET") ? "" : "{\"nothing\": 1}", headers)
                .statusCode();
    }

    /** What the table says of a route: the right it asks for, and the roles that have it. */
    private record Row(String route, String right, boolean isInPerson, List<String> roles) {
        private static Row read(String line) {
            final String[] columns = line.split("\\|");
            return new Row(
                    columns[0].strip(),
                    columns[1].replace("in person", "").strip(),
                    columns[1].contains("in person"),
                    List.of(columns[2].strip().split(" ")));
        }

        private boolean isOpenToAll() {
            return right.isEmpty();
        }
    }

    private static List<Row> table() throws IOException {
        try (InputStream in = Objects.requireNonNull(RoutesTest.class.getResourceAsStream("rights.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.contains("|") && !line.startsWith("#"))
                    .map(Row::read)
                    .toList();
        }
    }

    @Test
    void shouldHaveEachRouteInTheTable() throws IOException {
        assertThat(table())
                .extracting(row -> row.route() + " " + row.right())
                .containsExactlyInAnyOrderElementsOf(edge.api().routes().stream()
                        .map(route -> route.method() + " " + route.path() + " "
                                + (route.scope() == null ? "" : route.scope().text()))
                        .toList());
    }

    /** Signed in, and with a key for each single right that the role has. */
    @ParameterizedTest
    @EnumSource(Role.class)
    void shouldLetEachRoleDoWhatTheTableSays(Role role) throws IOException, InterruptedException {
        final String name = role.name().toLowerCase(Locale.ROOT);
        final List<String> wrong = new ArrayList<>();
        try (Browser person = invite("a-" + name, name);
                Browser program = new Browser(edge.address())) {
            for (final Scope scope : role.scopes()) {
                final String made = person.send(
                                "POST",
                                "/v1/keys",
                                "{\"name\": \"" + scope.text() + "\", \"rights\": \"" + scope.text() + "\"}")
                        .body();
                final String[] key = {
                    "Authorization", "Bearer " + Browser.fields(made).get("key")
                };
                for (final Row row : table()) {
                    final boolean isAllowed = row.right().equals(scope.text()) && !row.isInPerson();
                    if (!row.isOpenToAll() && isAllowed == (status(program, row.route(), key) == 403)) {
                        wrong.add(name + "'s key to " + scope.text() + ": " + row.route());
                    }
                }
            }
            for (final Row row : table()) {
                final int status = row.isOpenToAll() ? 0 : status(person, row.route());
                final boolean isAllowed =
                        row.roles().contains(name) || row.roles().contains("viewer");
                if ((status >= 500 && status != 503) || (!row.isOpenToAll() && isAllowed == (status == 403))) {
                    wrong.add(name + ": " + row.route() + " " + status);
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void shouldLetNobodyInWithoutASession() throws IOException, InterruptedException {
        try (Browser nobody = new Browser(edge.address())) {
            for (final Row row : table()) {
                if (!row.isOpenToAll()) {
                    assertThat(status(nobody, row.route())).as(row.route()).isEqualTo(401);
                }
            }
        }
    }

    @Test
    void shouldDescribeItself() throws IOException, InterruptedException {
        final String now = admin.get("/v1").body() + "\n";

        assertThat(now).isEqualTo(Files.readString(ApiSchemas.FILE));
    }

    @Test
    void shouldTakeAPasswordAndMakeGuessersWait() throws IOException, InterruptedException {
        try (Browser trader = invite("tina", "trader");
                Browser again = new Browser(edge.address())) {
            assertThat(trader.send("PUT", "/v1/password", "{\"password\": \"short\"}")
                            .statusCode())
                    .isEqualTo(400);
            trader.send("PUT", "/v1/password", "{\"password\": \"" + PASSWORD + "\"}");
            final String right = "{\"person\": \"tina\", \"password\": \"" + PASSWORD + "\"}";
            assertThat(again.send("POST", "/v1/session", right).statusCode()).isEqualTo(201);
            int status = 0;
            for (int i = 0; i < 6; i++) {
                status = again.send("POST", "/v1/session", right.replace("horse", "house"))
                        .statusCode();
            }
            assertThat(status).isEqualTo(429);
            final HttpResponse<String> locked = again.send("POST", "/v1/session", right);
            assertThat(locked.statusCode()).isEqualTo(429);
            assertThat(locked.headers().firstValueAsLong("Retry-After").orElse(0))
                    .isPositive();
            assertThat(admin.get("/v1/audit").body())
                    .contains("name=\\\"tina\\\"", "roles=\\\"trader")
                    .doesNotContain(PASSWORD);
            assertThat(admin.get("/v1/audit").body())
                    .contains(
                            "\"who\":\"tina\",\"from\":\"127.0.0.1\",\"what\":\"POST /v1/session\"",
                            "wrong name or password for tina");
        }
    }

    @Test
    void shouldGiveAProgramLessThanItsPersonHas() throws IOException, InterruptedException {
        try (Browser trader = invite("tina", "trader");
                Browser program = new Browser(edge.address())) {
            final String wanted = "{\"name\": \"my-bot\", \"rights\": \"read\"}";
            final String key = Browser.fields(
                            trader.send("POST", "/v1/keys", wanted).body())
                    .getOrDefault("key", "");
            final String[] header = {"Authorization", "Bearer " + key};
            assertThat(program.send("GET", "/v1/positions", "", header).statusCode())
                    .isEqualTo(200);
            assertThat(program.send("POST", "/v1/halts", "{}", header).body())
                    .contains("\"status\":403", "the API key my-bot has only [read]", "Create an API key");
            final String password = "{\"password\": \"" + PASSWORD + "\"}";
            assertThat(program.send("PUT", "/v1/password", password, header).statusCode())
                    .isEqualTo(403);
            assertThat(program.send("POST", "/v1/keys", wanted.replace("my-bot", "other"), header)
                            .statusCode())
                    .isEqualTo(403);
            assertThat(trader.send("POST", "/v1/keys", wanted.replace("read", "risk"))
                            .statusCode())
                    .isEqualTo(400);
            trader.send("DELETE", "/v1/keys/my-bot", "");
            assertThat(program.send("GET", "/v1/positions", "", header).statusCode())
                    .isEqualTo(401);
        }
    }

    @Test
    void shouldKeepWhoGivesRightsFromTrading() throws IOException, InterruptedException {
        final String both = "{\"name\": \"x\", \"roles\": \"admin,trader\"}";
        assertThat(admin.send("POST", "/v1/people", both).body()).contains("must not combine admin");
        final String self = "{\"name\": \"admin\", \"roles\": \"trader\"}";
        assertThat(admin.send("POST", "/v1/people", self).body()).contains("cannot change their own roles");
        assertThat(admin.send("POST", "/v1/halts", "{}").statusCode()).isEqualTo(403);
        assertThat(admin.get("/v1/audit").body()).contains("\"what\":\"POST /v1/halts\"", "this needs the right");
    }
}
