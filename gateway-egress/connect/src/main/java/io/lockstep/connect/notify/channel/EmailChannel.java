package io.lockstep.connect.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lockstep.connect.endpoint.CachedSecret;
import io.lockstep.connect.endpoint.Section;
import io.lockstep.process.net.Proxy;
import io.lockstep.process.net.Route;
import io.lockstep.process.net.Trust;
import io.lockstep.statemachine.engine.outbox.VenueEnvironment;
import jakarta.mail.Message.RecipientType;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Properties;
import org.agrona.CloseHelper;
import org.eclipse.angus.mail.util.MailConnectException;
import org.jspecify.annotations.Nullable;

/** Plain-text email over SMTP, with one connection for each message. */
final class EmailChannel implements Channel {
    private static final String TIMEOUT_MS = "10000";

    private final String host;
    private final int port;
    private final String security;
    private final Trust trust;
    private final String user;
    private final @Nullable CachedSecret password;
    private final @Nullable SmtpOAuth oauth;
    private final InternetAddress from;
    private final InternetAddress to;

    EmailChannel(Section section, String recipient) {
        host = section.text(
                "host",
                "[\\w.-]+|[0-9A-Fa-f:]*:[0-9A-Fa-f]*:[0-9A-Fa-f:]*",
                "the SMTP server's name or address, without a port");
        port = section.number("port", 1, 65_535);
        security = section.text("security", "starttls|tls|none", "starttls, tls or none");
        trust = section.trust();
        user = section.text("user");
        if (user.isEmpty() && !section.text("password").isEmpty()) {
            throw section.invalid("user", "is required, because password is set");
        } else if (!user.isEmpty() && security.equals("none")) {
            throw section.invalid(
                    "security", "must be starttls or tls with a user: none would send the password unencrypted");
        }
        oauth = section.text("oauth-token-url").isEmpty() ? null : new SmtpOAuth(section);
        password = user.isEmpty() || oauth != null ? null : section.secret("password", _ -> {});
        from = address(section, "from", section.text("from"));
        to = address(section, "to", recipient);
    }

    private static InternetAddress address(Section section, String setting, String text) {
        try {
            final InternetAddress address = new InternetAddress(text, true);
            if (!address.isGroup() && text.chars().noneMatch(Character::isISOControl)) {
                return new InternetAddress(address.getAddress(), address.getPersonal(), UTF_8.name());
            }
        } catch (AddressException | IOException _) {
            // reported below
        }
        throw section.invalid(setting, "must be an email address such as ops@example.com, but is \"" + text + "\"");
    }

    private String domain() {
        return from.getAddress().substring(from.getAddress().lastIndexOf('@') + 1);
    }

    private Session session(@Nullable Proxy proxy) {
        final Properties properties = new Properties();
        List.of("connectiontimeout", "timeout", "writetimeout")
                .forEach(name -> properties.put("mail.smtp." + name, TIMEOUT_MS));
        properties.put("mail.smtp.localhost", domain()); // looking up this machine's name can block for seconds
        properties.put("mail.smtp.quitwait", "false");
        properties.put("mail.smtp.auth", Boolean.toString(!user.isEmpty()));
        if (oauth != null) {
            properties.put("mail.smtp.auth.mechanisms", "XOAUTH2");
        }
        if (proxy != null) {
            final String prefix =
                    proxy.forJdk().type() == java.net.Proxy.Type.HTTP ? "mail.smtp.proxy." : "mail.smtp.socks.";
            properties.put(prefix + "host", proxy.host());
            properties.put(prefix + "port", Integer.toString(proxy.port()));
            if (!proxy.user().isEmpty()) {
                properties.put(prefix + "user", proxy.user());
                properties.put(prefix + "password", proxy.password());
            }
        }
        if (!security.equals("none")) {
            properties.put(security.equals("tls") ? "mail.smtp.ssl.enable" : "mail.smtp.starttls.required", "true");
            properties.put("mail.smtp.ssl.socketFactory", trust.socketFactory());
            properties.put("mail.smtp.socketFactory.fallback", "false");
            properties.put("mail.smtp.ssl.checkserveridentity", "true");
        }
        return Session.getInstance(properties);
    }

    /** The Message-ID is the message's id, so mail systems can discard a repeated delivery. */
    private MimeMessage compose(Session session, Message message) throws MessagingException {
        final MimeMessage mail = new MimeMessage(session) {
            @Override
            protected void updateMessageID() throws MessagingException {
                setHeader("Message-ID", "<" + message.id() + "@" + domain() + ">");
            }
        };
        mail.setFrom(from);
        mail.setRecipient(RecipientType.TO, to);
        mail.setSubject(message.subject(), UTF_8.name());
        mail.setHeader("Auto-Submitted", "auto-generated");
        mail.setText(message.bodyWithLink() + "\n", UTF_8.name());
        mail.saveChanges();
        return mail;
    }

    @Override
    public void warmUp() throws IOException {
        try {
            final Session session = session(null);
            session.getTransport("smtp").close();
            compose(session, new Message("0", "", "", "", "", List.of(), VenueEnvironment.UNKNOWN))
                    .writeTo(OutputStream.nullOutputStream());
        } catch (MessagingException e) {
            throw new IOException("cannot load the mail library: " + e.getMessage(), e);
        }
    }

    /** It does not log in, because providers limit the rate of logins. */
    @Override
    public void connect() throws IOException, InterruptedException {
        withSession(session -> {
            session.getProperties().put("mail.smtp.auth", "false");
            try (Transport transport = session.getTransport("smtp")) {
                transport.connect(host, port, null, null);
            }
        });
    }

    @Override
    public void send(Message message) throws IOException, InterruptedException {
        withSession(session -> {
            try {
                send(message, session);
            } catch (MessagingException e) {
                if (oauth != null && !(e instanceof MailConnectException)) {
                    oauth.discardToken();
                }
                throw e;
            }
        });
    }

    @FunctionalInterface
    private interface Conversation {
        void run(Session session) throws IOException, InterruptedException, MessagingException;
    }

    private void withSession(Conversation conversation) throws IOException, InterruptedException {
        final Proxy proxy = Route.ofEnvironment(trust, !security.equals("none")).proxyFor(host, port);
        String proxyFailure = "";
        try {
            if (proxy != null) {
                try {
                    conversation.run(session(proxy));
                    return;
                } catch (MailConnectException e) { // many proxies tunnel only port 443
                    proxyFailure = ". Through the proxy " + proxy + ": " + describe(e);
                }
            }
            conversation.run(session(null));
        } catch (MessagingException e) {
            throw new IOException("SMTP server " + host + ":" + port + ": " + describe(e) + proxyFailure, e);
        }
    }

    private void send(Message message, Session session) throws IOException, InterruptedException, MessagingException {
        final String secret = oauth != null ? oauth.accessToken() : password == null ? null : password.read();
        final MimeMessage mail = compose(session, message);
        final Transport transport = session.getTransport("smtp");
        try {
            transport.connect(host, port, secret == null ? null : user, secret);
            transport.sendMessage(mail, mail.getAllRecipients());
        } finally {
            CloseHelper.quietClose(transport); // a failed QUIT must not repeat an accepted message
        }
    }

    private static String describe(MessagingException e) {
        return e.getMessage() + (e.getCause() == null ? "" : ": " + e.getCause().getMessage());
    }
}
