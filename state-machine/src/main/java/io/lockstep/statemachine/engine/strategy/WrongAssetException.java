package io.lockstep.statemachine.engine.strategy;

/** The default value of a parameter names an asset that the strategy's instrument does not have. */
public final class WrongAssetException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private final boolean isQuantity;
    private final String expected;
    private final String given;

    WrongAssetException(String text, boolean isQuantity, String expected, String given) {
        super('"' + text + "\" is not an amount of " + expected + ": this default fits only instruments with " + given);
        this.isQuantity = isQuantity;
        this.expected = expected;
        this.given = given;
    }

    /** Whether the parameter is a quantity of the base asset; otherwise it is an amount of the settlement asset. */
    public boolean isQuantity() {
        return isQuantity;
    }

    public String expected() {
        return expected;
    }

    public String given() {
        return given;
    }
}
