package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.DisplayNames;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Accepts an account's name or number. The cell resolves a name. */
final class AccountConverter implements ITypeConverter<String> {
    static final String FORMS = "an exchange such as okx, okx-spot or okx-futures, or the account's number.";

    @Override
    public String convert(String text) {
        try {
            return DisplayNames.isAccountName(text)
                    ? text
                    : Integer.valueOf(text).toString();
        } catch (NumberFormatException _) {
            throw new TypeConversionException("\"" + text + "\" must be " + FORMS);
        }
    }
}
