package io.lockstep.statemachine.wire;

/** The families of inputs. Each family has its own ranges of message ids, and one role that may send it. */
public enum InputFamily {
    HOST,
    CONFIGURATION,
    COMMANDS,
    MARKET,
    GATEWAYS;

    public static InputFamily of(int templateId) {
        return switch (templateId / 10) {
            case 1, 8 -> CONFIGURATION;
            case 2, 5 -> COMMANDS;
            case 3, 7 -> MARKET;
            case 4, 6 -> GATEWAYS;
            default -> HOST;
        };
    }
}
