package io.lockstep.connect.notify;

import com.typesafe.config.Config;
import io.lockstep.codecs.Release;
import io.lockstep.connect.endpoint.DeliveryException;
import io.lockstep.connect.notify.channel.Destination;
import io.lockstep.connect.notify.channel.Message;
import io.lockstep.events.alerts.Severity;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.options.SettingsOptions;
import io.lockstep.process.secrets.Secrets;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./lockstep notify test}. */
@Command(
        name = "test",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        description =
                "Sends a test message to every recipient of every channel, and one heartbeat. It takes the settings of"
                        + " \"lockstep connect\", ignores the rules, and needs no running cell.",
        footer = {
            "",
            "Example: lockstep notify test --config connect.conf --channel email",
            "",
            "Exit codes: 0 all messages were accepted, 1 at least one was not, 2 invalid settings or no channel.",
            "All settings with their defaults: ops/config/notify.conf"
        })
final class ChannelCheck implements Callable<Integer> {
    /** @param error null if the service accepted the message */
    record Result(
            String channel,
            boolean ok,
            long millis,
            @Nullable String error) {}

    record Report(boolean ok, List<Result> channels) {}

    @Mixin
    private final SettingsOptions options = new SettingsOptions();

    @Option(
            names = "--channel",
            paramLabel = "NAME",
            description = "Test only this channel, or heartbeat; may be repeated.")
    private List<String> channels = new ArrayList<>();

    @Option(names = "--json", description = "Print the results as JSON.")
    private boolean json;

    @Spec
    private @Nullable CommandSpec command;

    @Override
    public Integer call() {
        return options.run((file, overrides) -> {
            final Config config = ConfigFiles.load("connect", file, overrides);
            final NotifySettings settings = NotifySettings.of(config, Secrets.of(config));
            if (settings == null) {
                throw new IllegalArgumentException("no channel is enabled: set notify.email.to, notify.slack.url or"
                        + " another recipient (see ops/docs/integrations/notifications.md)");
            }
            final List<Destination> selected = select(settings);
            return () -> print(test(settings, selected));
        });
    }

    private List<Destination> select(NotifySettings settings) {
        final List<Destination> all = settings.destinationsAndHeartbeat();
        final List<String> names =
                all.stream().map(Destination::channelName).distinct().toList();
        for (final String name : channels) {
            if (!names.contains(name)) {
                throw new IllegalArgumentException(
                        "--channel must be one of the enabled channels " + names + ", but is \"" + name + "\"");
            }
        }
        return all.stream()
                .filter(each -> channels.isEmpty() || channels.contains(each.channelName()))
                .toList();
    }

    /** All at once, so that unreachable services take one timeout and not one each. */
    private static Report test(NotifySettings settings, List<Destination> destinations) {
        final Message message = settings.message(List.of(NotifySettings.ownNotification(
                Severity.WARNING,
                "Test notification",
                "\"lockstep notify test\" sent this message. No action is needed.",
                NotifyConnector.now())));
        final List<Future<Result>> sending;
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            sending = destinations.stream()
                    .map(destination -> threads.submit(() -> send(destination, message)))
                    .toList();
        }
        final List<Result> results = sending.stream().map(Future::resultNow).toList();
        return new Report(results.stream().allMatch(Result::ok), results);
    }

    private static Result send(Destination destination, Message message) throws InterruptedException {
        final long startNs = System.nanoTime();
        String error = null;
        try {
            destination.send(message);
        } catch (DeliveryException e) {
            error = String.valueOf(e.getMessage());
        }
        return new Result(
                destination.id(), error == null, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs), error);
    }

    private int print(Report report) {
        final PrintWriter out = Objects.requireNonNull(command).commandLine().getOut();
        if (json) {
            out.println(StateFile.JSON.valueToTree(report).toString());
        } else {
            for (final Result result : report.channels()) {
                out.println(
                        result.ok()
                                ? "ok      " + result.channel() + " (" + result.millis() + " ms)"
                                : "FAILED  " + result.channel() + ": " + result.error());
            }
        }
        out.flush();
        return report.ok() ? 0 : 1;
    }
}
