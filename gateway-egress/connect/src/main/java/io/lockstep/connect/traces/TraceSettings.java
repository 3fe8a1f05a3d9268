package io.lockstep.connect.traces;

import com.typesafe.config.Config;
import io.lockstep.connect.endpoint.CachedSecret;
import io.lockstep.connect.endpoint.Section;
import io.lockstep.process.net.Trust;
import io.lockstep.process.secrets.Secrets;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** The section {@code traces} of {@code ops/config/connect.conf}. */
public record TraceSettings(
        URI endpoint,
        Map<String, CachedSecret> headers,
        Trust trust,
        double sampleRate,
        String serviceName,
        Path stateFile) {
    /** @param connect the settings of the process */
    public static TraceSettings of(Config connect, Secrets secrets) {
        final Section traces = new Section(connect.getConfig("traces"), "traces", secrets);
        final URI url = URI.create(traces.url("endpoint"));
        return new TraceSettings(
                url.getPath().isEmpty() ? url.resolve("/v1/traces") : url,
                headers(traces),
                traces.trust(),
                sampleRate(traces),
                traces.text("service-name", "[^\\p{Cntrl}]{1,100}", "one line of 1 to 100 characters"),
                Path.of(connect.getString("data-dir"), "traces", "state.json"));
    }

    private static Map<String, CachedSecret> headers(Section traces) {
        final Section section = traces.section("headers");
        final Map<String, CachedSecret> headers = new TreeMap<>();
        for (final String name : section.config().root().keySet()) {
            if (!name.matches("[\\w-]+") || name.matches("(?i)host|connection|expect|upgrade|user-agent|content-.*")) {
                throw traces.invalid(
                        "headers", "cannot set \"" + name + "\": use a header such as Authorization or X-Scope-OrgID");
            }
            headers.put(name, section.secret(name, "[ -~]+", "one line of ASCII text"));
        }
        return headers;
    }

    private static double sampleRate(Section traces) {
        final String text = traces.text("sample-rate");
        if (!text.matches("[0-9]*\\.?[0-9]+([eE]-?[0-9]+)?") || Double.parseDouble(text) > 1) {
            throw traces.invalid(
                    "sample-rate", "must be a number from 0 to 1, such as 0.01 for 1 %, but is \"" + text + "\"");
        }
        return Double.parseDouble(text);
    }
}
