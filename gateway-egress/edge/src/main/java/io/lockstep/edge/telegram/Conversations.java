package io.lockstep.edge.telegram;

import com.fasterxml.jackson.databind.JsonNode;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.model.CommandResult;
import io.lockstep.edge.people.Audit;
import io.lockstep.edge.people.LinkCodes;
import io.lockstep.edge.people.People;
import io.lockstep.edge.people.Person;
import io.lockstep.edge.people.Scope;
import io.lockstep.edge.people.Tokens;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates Telegram updates, and asks for a confirmation of each action. Pending actions exist only in memory and are removed before
 * they run, so no repeated update can run one again, whatever has restarted. Used by one thread.
 */
public final class Conversations {
    private static final Duration MAX_AGE = Duration.ofSeconds(60);
    private static final String HELP = """
        /status: which strategies can trade, open trades and their stops
        /profit: PnL of today and in total
        /close SYMBOL, OWNER, both, or all: close trades at market
        /pause [STRATEGY]: pause one strategy, or all
        /halt: cancel entries, and allow only reducing orders
        Stops keep working. Resume trading in the dashboard.""";

    private record Sender(long id, Person person) {}

    private record Pending(
            String nonce, String person, String command, Scope right, Instant end, List<CellControl.Action> actions) {}

    private final List<CellControl> cells;
    private final People people;
    private final LinkCodes codes;
    private final Audit audit;
    private final InstantSource clock;
    private final Instant started;
    private final Map<Long, Long> lastMessageIds = new HashMap<>();
    private final Map<Long, Pending> pending = new HashMap<>();

    public Conversations(List<CellControl> cells, People people, LinkCodes codes, Audit audit, InstantSource clock) {
        this.cells = cells;
        this.people = people;
        this.codes = codes;
        this.audit = audit;
        this.clock = clock;
        started = clock.instant();
    }

    /** Returns null for an update that is ignored. */
    public @Nullable ChatReply onUpdate(JsonNode update) {
        final boolean isButton = update.has("callback_query");
        final JsonNode content = update.path(isButton ? "callback_query" : "message");
        final long id = content.at("/from/id").asLong();
        final String text = content.path("text").asText().strip();
        if (!isButton && (!content.at("/chat/type").asText().equals("private") || content.has("forward_origin"))) {
            return null;
        }
        final String linked = text.startsWith("/start ")
                ? codes.redeem(text.substring("/start ".length()).strip())
                : null;
        if (linked != null) {
            people.setTelegramId(linked, id);
            audit.add(linked, origin(id), "/start", "done");
            return reply(id, "Linked to the user " + linked + ".\n\n" + HELP, null);
        }
        final Person person = people.findByTelegramId(id);
        if (person == null) {
            audit.addStranger(origin(id), "message", "this Telegram account is not linked to a user");
            return null;
        }
        final Sender sender = new Sender(id, person);
        return isButton ? onButton(sender, content.path("data").asText()) : onMessage(sender, content, text);
    }

    private ChatReply reply(long chatId, String text, @Nullable String nonce) {
        return new ChatReply(
                chatId,
                cells.stream().map(CellControl::label).collect(Collectors.joining(", ", "[", "] ")) + text,
                nonce);
    }

    private static String origin(long id) {
        return "telegram:" + id;
    }

    private @Nullable ChatReply onMessage(Sender sender, JsonNode message, String text) {
        final long messageId = message.path("message_id").asLong();
        if (messageId <= lastMessageIds.getOrDefault(sender.id(), 0L)) {
            return null;
        }
        lastMessageIds.put(sender.id(), messageId);
        final List<String> words = List.of(text.split("\\s+", -1));
        final String command = words.getFirst().replaceFirst("@.*", "").toLowerCase(Locale.ROOT);
        final List<String> arguments = words.subList(1, words.size());
        final long sent = message.path("date").asLong();
        if (sent <= started.getEpochSecond()
                || sent < clock.instant().minus(MAX_AGE).getEpochSecond()) {
            return refuse(sender, command, "the message is older than 60 s, or than the edge's start. Send it again");
        }
        return switch (command) {
            case "/status" -> report(sender, command, CellControl::status);
            case "/profit" -> report(sender, command, CellControl::profit);
            case "/close" ->
                arguments.isEmpty()
                        ? refuse(sender, text, "name a symbol or an owner from /status, or send /close all")
                        : propose(sender, text, Scope.TRADE, cell -> cell.close(arguments));
            case "/pause" -> propose(sender, text, Scope.STRATEGIES, cell -> cell.pause(String.join(" ", arguments)));
            case "/halt" ->
                arguments.isEmpty()
                        ? propose(sender, text, Scope.HALT, CellControl::halt)
                        : refuse(sender, text, "/halt applies to everything, and takes no argument");
            default -> reply(sender.id(), HELP, null);
        };
    }

    private ChatReply report(Sender sender, String command, Function<CellControl, String> report) {
        return sender.person().scopes().contains(Scope.READ)
                ? new ChatReply(
                        sender.id(),
                        cells.stream().map(cell -> cell.report(report)).collect(Collectors.joining("\n\n")),
                        null)
                : deny(sender, command, Scope.READ);
    }

    private ChatReply propose(
            Sender sender, String command, Scope right, Function<CellControl, List<CellControl.Action>> plan) {
        if (!sender.person().scopes().contains(right)) {
            return deny(sender, command, right);
        }
        final List<CellControl.Action> actions =
                cells.stream().map(plan).flatMap(List::stream).toList();
        final String stale = cells.stream().map(CellControl::staleWarning).collect(Collectors.joining());
        if (actions.isEmpty() && !stale.isEmpty()) {
            return refuse(sender, command, stale + "Send it again later");
        } else if (actions.isEmpty()) {
            return refuse(
                    sender,
                    command,
                    "no " + (right == Scope.TRADE ? "open trade" : "running strategy") + " matches. See /status");
        }
        final String nonce = Tokens.draw();
        pending.put(
                sender.id(),
                new Pending(
                        nonce,
                        sender.person().name(),
                        command,
                        right,
                        clock.instant().plus(MAX_AGE),
                        actions));
        return reply(
                sender.id(),
                actions.stream()
                        .map(CellControl.Action::text)
                        .collect(Collectors.joining("\n", stale + "Confirm within 60 s:\n", "")),
                nonce);
    }

    private ChatReply onButton(Sender sender, String data) {
        final Pending request = pending.get(sender.id());
        if (request == null
                || !data.endsWith(request.nonce())
                || !request.person().equals(sender.person().name())
                || clock.instant().isAfter(request.end())) {
            return refuse(sender, "confirmation", "this button has expired, or was already used");
        }
        pending.remove(sender.id());
        if (!data.equals(request.nonce())) {
            return refuse(sender, request.command(), "cancelled");
        } else if (!sender.person().scopes().contains(request.right())) {
            return deny(sender, request.command(), request.right());
        }
        // In parallel, so that a cell that does not respond delays no other action.
        final List<CompletableFuture<String>> results = request.actions().stream()
                .map(action -> CompletableFuture.supplyAsync(
                        () -> run(sender, request.command(), action), Thread::startVirtualThread))
                .toList();
        return reply(
                sender.id(), results.stream().map(CompletableFuture::join).collect(Collectors.joining("\n")), null);
    }

    private String run(Sender sender, String command, CellControl.Action action) {
        final String name = sender.person().name();
        try {
            final CommandResult result = action.command().apply(sender.person());
            final boolean isDone = result.outcome() == CommandResult.Outcome.DONE;
            audit.add(name, origin(sender.id()), command, isDone ? "done" : "pending", action.text());
            return (isDone ? "Accepted: " : "NO RESPONSE from the cell, check /status: ")
                    + action.text()
                    + (result.warning() == null ? "" : ". " + result.warning());
        } catch (Problem e) {
            audit.add(name, origin(sender.id()), command, String.valueOf(e.getMessage()), action.text());
            return "FAILED: " + action.text() + ": " + e.getMessage() + ". " + e.remedy();
        }
    }

    private ChatReply deny(Sender sender, String command, Scope right) {
        return refuse(
                sender,
                command,
                "this needs the right \"" + right.text() + "\", which "
                        + sender.person().name() + " does not have");
    }

    private ChatReply refuse(Sender sender, String command, String reason) {
        audit.add(sender.person().name(), origin(sender.id()), command, reason);
        return reply(sender.id(), "Nothing was done: " + reason + ".", null);
    }
}
