package io.lockstep.connect.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.lockstep.connect.endpoint.CachedSecret;
import io.lockstep.connect.endpoint.DeliveryException;
import io.lockstep.connect.endpoint.HttpSender;
import io.lockstep.connect.endpoint.Section;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** SMS through Twilio's Messages resource. Creation only queues a message, so the channel polls for its delivery receipt. */
final class TwilioChannel implements Channel {
    /** Two concatenated segments in the GSM alphabet. */
    private static final int MAX_LENGTH = 306;

    private static final Logger LOG = LoggerFactory.getLogger(TwilioChannel.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    /** Twilio charges for undelivered messages too. */
    private static final Duration RESEND_DELAY = Duration.ofMinutes(5);

    private static final Set<String> QUEUED = Set.of("accepted", "queued", "sending");
    private static final Set<String> FAILED = Set.of("failed", "undelivered", "canceled");
    private static final String E164 = "\\+[1-9][0-9]{1,14}";
    private static final String MESSAGING_SERVICE = "MG[0-9a-fA-F]{32}";

    private final String url;
    private final String accountSid;
    private final CachedSecret authToken;
    private final String from;
    private final String to;
    private final HttpSender http;
    private final Duration receiptTimeout;
    /** A retry of this message resumes polling, and creates no second SMS. */
    private @Nullable Queued queued;

    private record Queued(String messageId, String sid) {}

    TwilioChannel(Section section, String recipient) {
        if (!recipient.matches(E164)) {
            throw section.invalid(
                    "to",
                    "must list numbers with + and country code, such as \"+15005550006\", but lists \"" + recipient
                            + "\"");
        }
        to = recipient;
        url = section.url("url");
        accountSid = section.text("account-sid", "AC[0-9a-fA-F]{32}", "AC and 32 hexadecimal digits");
        authToken = section.secret("auth-token", "\\w+", "letters and digits");
        from = section.text(
                "from",
                E164 + "|" + MESSAGING_SERVICE + "|[A-Za-z0-9 ]{1,11}",
                "a Twilio number with + and country code, a sender id, or a messaging service's SID");
        http = new HttpSender(section.trust());
        receiptTimeout = section.duration("receipt-timeout", 0);
    }

    @Override
    public void connect() throws IOException {
        http.connect(url);
    }

    @Override
    public void send(Message message) throws IOException, InterruptedException {
        final String sid = queued != null && queued.messageId().equals(message.id()) ? queued.sid() : create(message);
        queued = null;
        final JsonNode receipt = sid.matches("\\w+") ? awaitReceipt(sid) : MissingNode.getInstance();
        final String status = receipt.path("status").asText("unknown");
        if (FAILED.contains(status)) {
            throw new DeliveryException(
                    "Twilio reports the SMS as " + status + ", error_code "
                            + receipt.path("error_code").asText("none") + " "
                            + receipt.path("error_message").asText(""),
                    0,
                    RESEND_DELAY);
        } else if (QUEUED.contains(status)) {
            queued = new Queued(message.id(), sid);
            throw new IOException(
                    "the SMS " + sid + " is still " + status + " at Twilio after " + receiptTimeout.toSeconds() + " s");
        } else if (!status.equals("delivered")) { // some carriers send no receipts
            LOG.warn("the SMS {} to {} has no delivery receipt: its status is {}", sid, to, status);
        }
    }

    private String create(Message message) throws IOException, InterruptedException {
        final Map<String, String> form = Map.of(
                "To",
                to,
                from.matches(MESSAGING_SERVICE) ? "MessagingServiceSid" : "From",
                from,
                "Body",
                message.text(MAX_LENGTH));
        return call(HttpSender.postForm(resource("Messages"), form)).path("sid").asText();
    }

    /** Returns the message's final state, or the last one that was read before the timeout. */
    private JsonNode awaitReceipt(String sid) throws InterruptedException {
        final long deadlineNs = System.nanoTime() + receiptTimeout.toNanos();
        JsonNode state = MissingNode.getInstance();
        while (true) {
            try {
                state = call(HttpRequest.newBuilder(URI.create(resource("Messages/" + sid))));
            } catch (IOException e) {
                LOG.debug(
                        "cannot read the status of the SMS {}: {}",
                        sid,
                        CachedSecret.printable(e.toString(), List.of(authToken)));
            }
            final String status = state.path("status").asText();
            if (status.equals("delivered") || FAILED.contains(status) || System.nanoTime() - deadlineNs >= 0) {
                return state;
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private String resource(String name) {
        return url + "/2010-04-01/Accounts/" + accountSid + "/" + name + ".json";
    }

    private JsonNode call(HttpRequest.Builder request) throws IOException, InterruptedException {
        final byte[] credentials = (accountSid + ":" + authToken.read()).getBytes(UTF_8);
        return HttpSender.JSON.readTree(http.send(
                request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials))));
    }
}
