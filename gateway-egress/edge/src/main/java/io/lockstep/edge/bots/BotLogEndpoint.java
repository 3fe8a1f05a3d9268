package io.lockstep.edge.bots;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.lockstep.codecs.Principals;
import io.lockstep.process.HostPort;
import io.lockstep.process.log.MemberFiles;
import io.lockstep.process.secrets.PrincipalsSource;
import io.lockstep.process.status.StatusJson;
import io.lockstep.process.status.StatusServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Serves a bot's output on a listed runner's status port. Output can be confidential, so a request needs a token from the bot's secret. */
public record BotLogEndpoint(PrincipalsSource principals, BiFunction<String, Long, List<BotLogLine>> linesAfter)
        implements HttpHandler {
    public static final String ROUTE = "/bot-logs/";

    private static final Pattern REQUEST =
            Pattern.compile(ROUTE + "([a-z0-9-]{1,32})\\?after=([0-9]{1,18})&limit=([0-9]{1,4})");

    record Lines(List<BotLogLine> lines) {}

    /** It is bound to this route, and so grants nothing else. */
    private static String token(Principals.Principal bot) {
        return MemberFiles.proof(bot, ROUTE, "", "");
    }

    static HttpRequest request(
            HostPort runner, String bot, Principals.Principal principal, long afterMicros, int limit) {
        return HttpRequest.newBuilder(
                        URI.create("http://" + runner + ROUTE + bot + "?after=" + afterMicros + "&limit=" + limit))
                .header(MemberFiles.PROOF, token(principal))
                .build();
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        final Matcher request = REQUEST.matcher(exchange.getRequestURI().toString());
        if (!request.matches()
                || !isAuthentic(request.group(1), exchange.getRequestHeaders().getFirst(MemberFiles.PROOF))) {
            StatusServer.answer(
                    exchange,
                    HttpURLConnection.HTTP_FORBIDDEN,
                    "text/plain",
                    "authentication failed: use lockstep bot logs\n");
            return;
        }
        final List<BotLogLine> lines = linesAfter.apply(request.group(1), Long.parseLong(request.group(2)));
        final int first = Math.max(0, lines.size() - Integer.parseInt(request.group(3)));
        StatusServer.answer(
                exchange,
                HttpURLConnection.HTTP_OK,
                "application/json",
                StatusJson.write(new Lines(lines.subList(first, lines.size()))));
    }

    private boolean isAuthentic(String bot, @Nullable String token) throws IOException {
        return token != null
                && principals.read().all().stream()
                        .filter(each -> Principals.isOfBot(each.name(), bot))
                        .anyMatch(each -> MessageDigest.isEqual(
                                token(each).getBytes(StandardCharsets.UTF_8), token.getBytes(StandardCharsets.UTF_8)));
    }
}
