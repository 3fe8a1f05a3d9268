package io.lockstep.connect.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.connect.notify.channel.Destination;
import io.lockstep.events.alerts.Alert;
import io.lockstep.events.alerts.Notification;
import io.lockstep.events.alerts.Severity;
import io.lockstep.events.alerts.Thresholds;
import io.lockstep.events.alerts.Topic;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Settings and routing. Nothing is sent. */
final class NotifySettingsTest {
    private static final List<String> CHANNELS = Stream.of(
                    "email.host=127.0.0.1",
                    "email.from=cell@example.com",
                    "email.to=ops@example.com",
                    "sms.url=http://127.0.0.1:1",
                    "sms.account-sid=" + HostedServices.ACCOUNT_SID,
                    "sms.auth-token=token",
                    "sms.from=Lockstep",
                    "sms.to=+15005550010")
            .map(each -> "notify." + each)
            .toList();

    private static List<String> routes(NotifySettings settings, Topic topic, Severity severity, String... scopes) {
        final Notification notification = new Alert(topic, "", severity, List.of(scopes), "", "")
                .toNotification(Notification.Status.EVENT, Samples.START);
        return settings.destinations().stream()
                .filter(destination -> settings.routes(notification, destination))
                .map(Destination::channelName)
                .toList();
    }

    @Test
    void shouldHaveTheDefaultsOfTheInbox() {
        assertThat(Samples.settings(CHANNELS).thresholds()).isEqualTo(Thresholds.DEFAULT);
    }

    @Test
    void shouldSendOnlyCriticalAlertsBySmsAndNoFillsByDefault() {
        final NotifySettings settings = Samples.settings(CHANNELS);
        assertThat(routes(settings, Topic.HALT, Severity.CRITICAL)).containsExactly("email", "sms");
        assertThat(routes(settings, Topic.STALE_FEED, Severity.WARNING)).containsExactly("email");
        assertThat(routes(settings, Topic.DAILY_SUMMARY, Severity.INFO)).containsExactly("email");
        assertThat(routes(settings, Topic.FILL, Severity.INFO)).isEmpty();
    }

    @Test
    void shouldRouteByTopicSeverityAndScope() {
        final NotifySettings settings = Samples.settings(
                CHANNELS,
                "notify.more-channels=[{name = desk, type = email, to = \"desk@example.com\"}]",
                "notify.rules=[{min-severity = CRITICAL, channels = sms}, {topics = [fill, halt], scopes = [\"strategy:maker\"],"
                        + " channels = [desk]}, {topics = halt, channels = [sms, email]}]");

        assertThat(routes(settings, Topic.FILL, Severity.INFO, "account:0", "strategy:maker"))
                .containsExactly("desk");
        assertThat(routes(settings, Topic.FILL, Severity.INFO, "account:0", "strategy:maker-2"))
                .isEmpty();
        assertThat(routes(settings, Topic.HALT, Severity.CRITICAL)).containsExactly("email", "sms", "desk");
        assertThat(routes(settings, Topic.VENUE_DOWN, Severity.CRITICAL, "strategy:maker"))
                .containsExactly("sms");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        email.to=ops                                 | notify.email.to must be an email address such as ops@example.com, but is "ops"
        email.to=                                    | notify.email.to is required, because host is set
        email.from=                                  | notify.email.from must be an email address
        email.host=smtp.example.com:587              | notify.email.host must be the SMTP server's name or address, without a port
        email.port=0                                 | notify.email.port must be a whole number from 1 to 65535, but is "0"
        email.security=ssl                           | must be starttls, tls or none, but is "ssl"
        email.password=hunter2                       | notify.email.user is required
        email={user = a, security = none}            | none would send the password unencrypted
        email.certificates=missing.pem               | cannot find the certificate file missing.pem
        email.max-per-minute=0                       | from 1 to 600
        sms.to=0170 1234567                          | notify.sms.to must list numbers with + and country code
        slack.url=hooks.example.com/hunter2          | notify.slack.url must be a URL that begins with https://
        slack.url=https://a:hunter2@example.com      | without user and password
        telegram={chat-id = 1, token = hunter2}      | notify.telegram.token must be a bot token
        telegram.token=1:hunter2                     | notify.telegram.chat-id is required
        ntfy.topic=https://ntfy.example.com/hunter2  | notify.ntfy.topic must be 1 to 64 letters
        webhook.url=http://127.0.0.1:1/hunter2       | notify.webhook.secret is required
        webhook={url = "http://a", secret = hunter2} | at least 24 random bytes in Base64
        rules=[{topics = [halts]}]                   | notify.rules[0].topics may list halt, loss-limit
        rules=[{}, {severity = info}]                | notify.rules[1].severity is unknown; the settings here are channels, min-severity
        rules=[{min-severity = high}]                | must be info, warning or critical, but is "high"
        rules=[{scopes = [maker]}]                   | "strategy:NAME", but lists "maker"
        rules=[{channels = [slack]}]                 | may list the enabled channels [email, sms], but lists "slack"
        more-channels=[{name = sms, type = sms}]     | name must differ from the names of all other channels
        more-channels=[{name = a, type = fax}]       | type must be one of email, telegram
        more-channels=[{name = a, type = slack}]     | notify.more-channels[0].url is required
        instances=connect-1                          | notify.instances must be host:port
        delay=10                                     | notify.delay must be from 1s to 7d, with its unit, but is "10"
        loss-limit-percent=0.8                       | must be a whole number from 20 to 99
        """)
    void shouldNameTheInvalidSettingButNoSecret(String setting, String message) {
        assertThatThrownBy(() -> Samples.settings(CHANNELS, "notify." + setting))
                .hasMessageContaining(message)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void shouldSendWhatWaitedForAWrongAddressToTheCorrectedOne() {
        final Outbox before = new Outbox(Samples.settings(CHANNELS), NotifierState.initial(Samples.START));
        before.add(List.of(Samples.halt("halt")), before.monitor());

        final Outbox after = new Outbox(Samples.settings(CHANNELS, "notify.email.to=risk@example.com"), before.state());
        assertThat(after.state().pending())
                .isEqualTo(Map.of(
                        "email:risk@example.com", List.of(Samples.halt("halt")),
                        "sms:+15005550010", List.of(Samples.halt("halt"))));
    }
}
