package io.lockstep.statemachine.wire;

/** The families of inputs. Each has its own dispatcher; {@link InputTable} assigns the messages. */
public enum InputFamily {
    HOST,
    CONFIGURATION,
    COMMANDS,
    MARKET,
    GATEWAYS;

    public static InputFamily of(int templateId) {
        return InputTable.family(templateId);
    }
}
