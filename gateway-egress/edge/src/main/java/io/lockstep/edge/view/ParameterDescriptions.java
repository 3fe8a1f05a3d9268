package io.lockstep.edge.view;

import java.util.ResourceBundle;

/** Descriptions of the parameters of the included strategies. */
final class ParameterDescriptions {
    private static final ResourceBundle TEXTS = ResourceBundle.getBundle("io.lockstep.edge.parameters");

    private ParameterDescriptions() {}

    /** Empty for a user's own strategy, whose parameter of the same name may mean something else. */
    static String of(String kind, String parameter) {
        final String key = (TEXTS.containsKey(kind) ? TEXTS.getString(kind) : kind) + "." + parameter;
        return TEXTS.containsKey(key) ? TEXTS.getString(key) : "";
    }
}
