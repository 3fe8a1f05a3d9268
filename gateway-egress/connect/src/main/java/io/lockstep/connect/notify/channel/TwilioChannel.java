package io.lockstep.connect.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lockstep.connect.endpoint.CachedSecret;
import io.lockstep.connect.endpoint.HttpSender;
import io.lockstep.connect.endpoint.Section;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.util.Base64;

/** SMS through Twilio's Messages resource. */
final class TwilioChannel implements Channel {
    /** Two concatenated segments in the GSM alphabet. */
    private static final int MAX_LENGTH = 306;

    private static final String E164 = "\\+[1-9][0-9]{1,14}";
    private static final String MESSAGING_SERVICE = "MG[0-9a-fA-F]{32}";

    private final String url;
    private final String accountSid;
    private final CachedSecret authToken;
    private final String from;
    private final String to;
    private final HttpSender http;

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
    }

    @Override
    public void send(Message message) throws IOException, InterruptedException {
        final String form = field("To", to) + "&"
                + field(from.matches(MESSAGING_SERVICE) ? "MessagingServiceSid" : "From", from) + "&"
                + field("Body", message.text(MAX_LENGTH));
        final byte[] credentials = (accountSid + ":" + authToken.read()).getBytes(UTF_8);
        http.send(HttpRequest.newBuilder(URI.create(url + "/2010-04-01/Accounts/" + accountSid + "/Messages.json"))
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(form)));
    }

    private static String field(String name, String value) {
        return name + "=" + URLEncoder.encode(value, UTF_8);
    }
}
