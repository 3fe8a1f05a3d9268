package io.lockstep.connect.notify.channel;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lockstep.connect.endpoint.CachedSecret;
import io.lockstep.connect.endpoint.HttpSender;
import io.lockstep.connect.endpoint.Section;
import java.io.IOException;

/** The Bot API's {@code sendMessage}. Without a parse mode, the text is never markup. */
final class TelegramChannel implements Channel {
    private static final int MAX_LENGTH = 4_096;

    private final String url;
    private final String chatId;
    private final CachedSecret token;
    private final HttpSender http;

    TelegramChannel(Section section) {
        url = section.url("url");
        chatId = section.text("chat-id", "-?[0-9]+|@\\w+", "a chat's number or a channel's @name");
        token = section.secret("token", "[0-9]+:[\\w-]+", "a bot token from BotFather, such as 123456:ABC-DEF");
        http = new HttpSender(section.trust());
    }

    @Override
    public void connect() throws IOException {
        http.connect(url);
    }

    @Override
    public void send(Message message) throws IOException, InterruptedException {
        final ObjectNode body = HttpSender.JSON
                .createObjectNode()
                .put("chat_id", chatId)
                .put("text", message.text(MAX_LENGTH))
                .put("disable_notification", message.isQuiet());
        body.putObject("link_preview_options").put("is_disabled", true);
        http.send(HttpSender.postJson(
                url + "/bot" + token.read() + "/sendMessage", HttpSender.JSON.writeValueAsBytes(body)));
    }
}
