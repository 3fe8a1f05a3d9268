package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.edge.api.AccessControl;
import io.lockstep.edge.api.Api;
import io.lockstep.edge.api.HistoryRoutes;
import io.lockstep.edge.http.Request;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.people.AccessTokens;
import io.lockstep.edge.people.Audit;
import io.lockstep.edge.people.People;
import io.lockstep.edge.people.Person;
import io.lockstep.edge.people.Role;
import io.lockstep.edge.people.SignIn;
import io.lockstep.edge.people.SigningKey;
import io.lockstep.edge.view.Channel;
import io.lockstep.edge.view.Members;
import io.lockstep.edge.view.Replica;
import io.lockstep.edge.view.Sections;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.statemachine.wire.EngineHost;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Lists of a cell in which something happens before every look at it. */
final class ReadsTest {
    private static final long STEP_NS = 50_000_000;

    private PlayCell cell;
    private Members members;
    private Api api;
    private String session;

    @BeforeEach
    void open() throws IOException {
        cell = new PlayCell(1_700_000_000_000_000_000L, 8);
        for (int i = 0; i < 200; i++) {
            cell.tick(cell.nowNs() + STEP_NS);
        }
        final Replica busy = new Replica() {
            @Override
            public <T extends @Nullable Object> T ask(Function<EngineHost, T> question) {
                cell.tick(cell.nowNs() + STEP_NS);
                return cell.ask(question);
            }
        };
        members = new Members(new ClusterAddress(List.of("127.0.0.1:1"), "127.0.0.1"));
        final SignIn signIn = new SignIn(new People(List.of(new Person("guest", Set.of(Role.VIEWER), null, null))));
        session = String.valueOf(signIn.accept(signIn.invite("guest")));
        final Sections sections = new Sections(cell.history(), members, "PAPER");
        api = new Api(
                new AccessControl(signIn, new AccessTokens(signIn, new SigningKey(null), () -> "", Duration.ZERO)),
                new Audit(null),
                sections,
                new HistoryRoutes(busy, cell.history()).routes(),
                "");
    }

    @AfterEach
    void close() {
        members.close();
    }

    private String get(String address) {
        final QueryStringDecoder parts = new QueryStringDecoder(address);
        final Map<String, String> query = new HashMap<>();
        parts.parameters().forEach((name, values) -> query.put(name, values.getLast()));
        final Request request = new Request(
                "GET",
                parts.rawPath(),
                query,
                Map.of(Request.cookie(0), session),
                null,
                null,
                false,
                "here",
                0,
                new byte[0]);
        return new String(api.answer(request).body(), StandardCharsets.UTF_8);
    }

    /** Whoever follows the stream from there on misses nothing. */
    @Test
    void shouldHaveAllUpToThePositionThatIsNamed() {
        for (int i = 0; i < 100; i++) {
            final String orders = get("/v1/orders?limit=1000");
            assertThat(orders)
                    .endsWith(cell.history().orders().list(Long.MAX_VALUE, null, order -> true, 1_000).stream()
                            .map(order -> new String(Json.bytes(order), StandardCharsets.UTF_8))
                            .collect(Collectors.joining(",", "\"data\":[", "]}")));
            final String latest = get("/v1/journal?limit=1");
            assertThat(latest)
                    .contains("\"at\":\""
                            + cell.history().channel(Channel.JOURNAL).last() + '"');
        }
    }

    @Test
    void shouldGoOnWithWhatWasAskedFor() throws IOException {
        int pages = 0;
        String next = "/v1/orders?shard=ETHUSDT.usdm%231&state=open&limit=1";
        while (next != null) {
            final String page = get(next);
            assertThat(page).doesNotContain("BTCUSDT", "spot");
            next = Browser.fields(page).get("next");
            pages++;
        }
        assertThat(pages).isGreaterThan(2);
    }
}
