package io.lockstep.bots.run;

import io.lockstep.python.BotSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The values of {@code --set}, by what they belong to.
 *
 * @param params the bot's own parameters, by their index in its class
 * @param engineParameters those that the engine has for every bot
 * @param operatorSettings the rest, as PATH=VALUE
 */
public record BotSettings(
        Map<Integer, Long> params, Map<String, String> engineParameters, List<String> operatorSettings) {
    private static final List<String> ENGINE_PARAMETERS = List.of("capital", "maxSignalAgeNs", "heartbeatTimeoutNs");
    private static final int MIN_HEARTBEAT_SECONDS = 10;
    private static final int MAX_HEARTBEAT_SECONDS = 60;

    /**
     * @param settings each is a parameter if the bot has one of that name, and otherwise a setting
     * @throws IllegalArgumentException for an invalid value, or an unknown name among {@code parameters}
     */
    public static BotSettings of(BotSpec spec, Map<String, String> parameters, Map<String, String> settings) {
        final BotSettings result = new BotSettings(new TreeMap<>(), new TreeMap<>(), new ArrayList<>());
        settings.forEach((name, value) -> {
            if (!result.addParameter(spec, name, value)) {
                result.operatorSettings.add(name + "=" + value);
            }
        });
        parameters.forEach((name, value) -> {
            if (!result.addParameter(spec, name, value)) {
                throw new IllegalArgumentException(
                        spec.name() + " has no parameter " + name + ": use one of " + names(spec));
            }
        });
        if (!spec.pairList().isEmpty() && !spec.timeframes().isEmpty()) {
            // Python sends no heartbeat while it analyses a bar of all pairs.
            final long barSeconds =
                    TimeUnit.NANOSECONDS.toSeconds(spec.timeframes().getLast().lengthNs());
            result.engineParameters.putIfAbsent(
                    "heartbeatTimeoutNs", Math.clamp(barSeconds, MIN_HEARTBEAT_SECONDS, MAX_HEARTBEAT_SECONDS) + "s");
        }
        return result;
    }

    static List<String> names(BotSpec spec) {
        return Stream.concat(spec.params().stream().map(BotSpec.Param::name), ENGINE_PARAMETERS.stream())
                .toList();
    }

    private boolean addParameter(BotSpec spec, String name, String value) {
        final int index = names(spec).indexOf(name);
        if (index >= spec.params().size()) {
            engineParameters.put(name, value);
        } else if (index >= 0) {
            params.put(index, spec.params().get(index).parse(value));
        }
        return index >= 0;
    }
}
