package io.lockstep.gatewayegress.venue.protocol;

import io.lockstep.codecs.log.ExecutionReportEncoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Validates the asset names and symbols in a venue's messages. */
public final class AssetNames {
    /** The characters that the engine accepts in an instrument's assets: printable ASCII, and scripts other than Latin. */
    private static final Pattern NAME = Pattern.compile("[!-~\\x{370}-\\x{D7FF}]+");

    private static final int MAX_LENGTH = 64;

    private AssetNames() {}

    /** Every symbol of an exchange has a capital letter, unlike {@code true}, {@code 7} or {@code []}. */
    public static boolean isSymbol(String text) {
        return isPrintable(text) && text.chars().anyMatch(Character::isUpperCase);
    }

    /** An asset's name may also consist of digits, or of letters without case. */
    public static boolean isAsset(String text) {
        return isPrintable(text)
                && text.chars().anyMatch(each -> Character.isLetterOrDigit(each) && !Character.isLowerCase(each));
    }

    private static boolean isPrintable(String text) {
        return text.length() <= MAX_LENGTH && NAME.matcher(text).matches();
    }

    /** Also for the type of a row, whose values are open-ended. */
    public static String symbol(String text) throws IOException {
        if (!isSymbol(text)) {
            throw new IOException("invalid symbol or type: " + text);
        }
        return text;
    }

    /** @throws IOException if the log cannot store the name */
    public static String checked(String asset) throws IOException {
        final int maxBytes = ExecutionReportEncoder.feeAssetLength();
        if (asset.getBytes(StandardCharsets.UTF_8).length > maxBytes || !isAsset(asset)) {
            throw new IOException("an asset name must be printable and at most " + maxBytes + " bytes long: " + asset);
        }
        return asset;
    }
}
