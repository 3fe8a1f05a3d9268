package io.lockstep.edge.api;

import com.google.zxing.BarcodeFormat;
import com.google.zxing.WriterException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.QRCodeWriter;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Renders QR codes. */
final class QrCode {
    private QrCode() {}

    /** An SVG image with a quiet zone, as a data URL. */
    static String dataUrl(String text) {
        final BitMatrix modules;
        try {
            modules = new QRCodeWriter().encode(text, BarcodeFormat.QR_CODE, 0, 0);
        } catch (WriterException e) {
            throw new IllegalArgumentException("the text is too long for a QR code", e);
        }
        final int size = modules.getWidth();
        final StringBuilder svg = new StringBuilder(
                "<svg xmlns='http://www.w3.org/2000/svg' shape-rendering='crispEdges'" + " viewBox='0 0 " + size + " "
                        + size + "'><rect width='100%' height='100%' fill='#fff'/><path d='");
        for (int y = 0; y < size; y++) {
            for (int x = 0; x < size; x++) {
                if (modules.get(x, y)) {
                    svg.append('M').append(x).append(' ').append(y).append("h1v1h-1z");
                }
            }
        }
        return "data:image/svg+xml;base64,"
                + Base64.getEncoder()
                        .encodeToString(svg.append("'/></svg>").toString().getBytes(StandardCharsets.UTF_8));
    }
}
