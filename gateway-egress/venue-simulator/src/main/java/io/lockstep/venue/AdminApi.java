package io.lockstep.venue;

import com.sun.net.httpserver.HttpExchange;
import io.lockstep.process.net.Mailbox;
import io.lockstep.process.status.StatusJson;
import io.lockstep.process.status.StatusServer;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.faults.Fault;
import io.lockstep.venue.faults.FaultPlan;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * What only the venue's owner asks, on the status address: {@code GET /admin/faults} tells them, {@code POST
 * /admin/faults?event-dropped=10000} sets some, {@code GET /admin/ledger} is the ledger, with what everybody has in the end.
 * {@code POST /admin/deposit} and {@code POST /admin/withdraw} take the parameters of a {@link TransferRequest}.
 * {@code POST /admin/event} starts one of the {@link ExchangeEvents}. Each takes {@code exchange=NAME}.
 */
final class AdminApi {
    private static final int OK = 200;
    private static final int BAD = 400;
    private static final int WRONG_METHOD = 405;
    private static final int BUSY = 503;
    private static final long PATIENCE_SECONDS = 5;
    private static final String JSON = "application/json";

    private final Markets markets;
    private final Mailbox mailbox;

    /** A ledger's length at one moment, and what the accounts have then. */
    private record LedgerPart(Path file, long bytes, String standings) {}

    AdminApi(Markets markets, Mailbox mailbox) {
        this.markets = markets;
        this.mailbox = mailbox;
    }

    void addTo(StatusServer server) {
        server.route("/admin/faults", this::faults);
        server.route("/admin/ledger", this::ledger);
        server.route(
                "/admin/event",
                exchange -> post(exchange, () -> {
                    startEvent(AdminQuery.parse(exchange.getRequestURI().getQuery()));
                    return Json.object(json -> json.writeBooleanField("done", true));
                }));
        server.route("/admin/deposit", exchange -> transfer(exchange, false));
        server.route("/admin/withdraw", exchange -> transfer(exchange, true));
    }

    private void startEvent(AdminQuery query) {
        final Collection<OpenMarket> selected = query.rest().contains("symbol=")
                ? List.of(query.selectOne(markets))
                : query.select(markets).values();
        selected.forEach(market -> new ExchangeEvents(
                        market.venue(), market.handlers(), market.player().synthetic())
                .apply(query.rest()));
    }

    private void transfer(HttpExchange exchange, boolean isWithdrawal) throws IOException {
        post(exchange, () -> {
            final AdminQuery query = AdminQuery.parse(exchange.getRequestURI().getRawQuery());
            return TransferRequest.parse(query.rest().isEmpty() ? null : query.rest(), isWithdrawal)
                    .carryOut(query.selectOne(markets).venue());
        });
    }

    private void post(HttpExchange exchange, Supplier<Json.Body> action) throws IOException {
        try (exchange) {
            if (!exchange.getRequestMethod().equals("POST")) {
                exchange.getResponseHeaders().set("Allow", "POST");
                answer(exchange, WRONG_METHOD, error("use POST"));
                return;
            }
            try {

                answer(exchange, OK, atTheVenue(() -> Json.bytes(action.get())));
            } catch (IllegalArgumentException e) {
                answer(exchange, BAD, error(String.valueOf(e.getMessage())));
            } catch (TimeoutException e) {
                answer(exchange, BUSY, error("the venue did not respond in time, and may still execute the request"));
            }
        }
    }

    private void faults(HttpExchange exchange) throws IOException {
        try (exchange) {
            final Map<Fault, Integer> rates = new EnumMap<>(Fault.class);
            try {
                final AdminQuery query =
                        AdminQuery.parse(exchange.getRequestURI().getQuery());
                if (exchange.getRequestMethod().equals("POST")) {
                    read(query.rest(), rates);
                }
                answer(exchange, OK, atTheVenue(() -> {
                    final Collection<OpenMarket> selected =
                            query.select(markets).values();
                    selected.forEach(market -> rates.forEach(market.faults()::rate));
                    return StatusJson.write(VenueStatus.faultsOf(selected)).getBytes(StandardCharsets.UTF_8);
                }));
            } catch (IllegalArgumentException e) {
                answer(exchange, BAD, error(String.valueOf(e.getMessage())));
            } catch (TimeoutException e) {
                answer(exchange, BUSY, error("the venue did not respond in time"));
            }
        }
    }

    private static void read(String query, Map<Fault, Integer> rates) {
        for (final String part : query.isEmpty() ? new String[0] : query.split("&")) {
            final int equals = part.indexOf('=');
            final Fault fault = equals < 0 ? null : Fault.of(part.substring(0, equals));
            final String rate = part.substring(equals + 1);
            if (fault == null || !rate.matches("[0-9]{1,7}") || Integer.parseInt(rate) > FaultPlan.ALWAYS_PPM) {
                throw new IllegalArgumentException(part + " must be NAME=PPM, with a rate from 0 to "
                        + FaultPlan.ALWAYS_PPM + "; GET /admin/faults lists the names");
            }
            rates.put(fault, Integer.parseInt(rate));
        }
    }

    private void ledger(HttpExchange exchange) throws IOException {
        try (exchange) {
            try {
                final AdminQuery query =
                        AdminQuery.parse(exchange.getRequestURI().getQuery());
                send(
                        exchange,
                        atTheVenue(() -> query.select(markets).entrySet().stream()
                                .map(each -> ledgerPart(
                                        each.getKey(), each.getValue().venue()))
                                .toList()));
            } catch (IllegalArgumentException e) {
                answer(exchange, BAD, error(String.valueOf(e.getMessage())));
            } catch (TimeoutException e) {
                answer(exchange, BUSY, error("the venue did not respond in time"));
            }
        }
    }

    private LedgerPart ledgerPart(String name, PaperVenue venue) {
        final Json.Body standings = Standings.of(venue, markets.slots().size() > 1 ? name : "");
        return new LedgerPart(
                venue.ledger().file(),
                venue.ledger().committedBytes(),
                new String(Json.bytes(standings), StandardCharsets.UTF_8));
    }

    private static void send(HttpExchange exchange, List<LedgerPart> parts) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", "application/x-ndjson");
        exchange.sendResponseHeaders(
                OK,
                parts.stream()
                        .mapToLong(part -> part.bytes + part.standings.getBytes(StandardCharsets.UTF_8).length)
                        .sum());
        try (OutputStream out = exchange.getResponseBody()) {
            for (final LedgerPart part : parts) {
                try (InputStream in = Files.newInputStream(part.file)) {
                    copy(in, out, part.bytes);
                }
                out.write(part.standings.getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    private static void copy(InputStream in, OutputStream out, long bytes) throws IOException {
        final byte[] buffer = new byte[1 << 16];
        for (long left = bytes; left > 0; ) {
            final int read = in.read(buffer, 0, (int) Math.min(buffer.length, left));
            if (read < 0) {
                throw new IOException("the ledger file was truncated while it was being read");
            }
            out.write(buffer, 0, read);
            left -= read;
        }
    }

    /** Asks on the venue's own thread, and waits. */
    private <T> T atTheVenue(Supplier<T> question) throws TimeoutException, IOException {
        final CompletableFuture<T> answer = new CompletableFuture<>();
        final Runnable task = () -> {
            try {
                answer.complete(question.get());
            } catch (IllegalArgumentException e) {
                answer.completeExceptionally(e);
            }
        };
        if (!mailbox.offer(task)) {
            throw new TimeoutException();
        }
        try {
            return answer.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } catch (ExecutionException e) {
            throw new IllegalArgumentException(
                    Objects.requireNonNull(e.getCause()).getMessage(), e);
        }
    }

    private static byte[] error(String message) {
        return Json.bytes(Json.object(json -> json.writeStringField("error", message)));
    }

    private static void answer(HttpExchange exchange, int status, byte[] json) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", JSON);
        exchange.sendResponseHeaders(status, json.length);
        exchange.getResponseBody().write(json);
    }
}
