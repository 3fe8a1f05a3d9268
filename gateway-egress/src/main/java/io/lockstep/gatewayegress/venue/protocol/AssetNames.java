package io.lockstep.gatewayegress.venue.protocol;

import io.lockstep.codecs.log.ExecutionReportEncoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Validates the asset names in a venue's messages. */
public final class AssetNames {
    /** The characters that the engine accepts in an instrument's assets: printable ASCII, and scripts other than Latin. */
    private static final Pattern NAME = Pattern.compile("[!-~\\x{370}-\\x{D7FF}]+");

    private AssetNames() {}

    /** @throws IOException if the log cannot store the name */
    public static String checked(String asset) throws IOException {
        final int maxBytes = ExecutionReportEncoder.feeAssetLength();
        if (asset.getBytes(StandardCharsets.UTF_8).length > maxBytes
                || !NAME.matcher(asset).matches()) {
            throw new IOException("an asset name must be printable and at most " + maxBytes + " bytes long: " + asset);
        }
        return asset;
    }
}
