package io.lockstep.gatewayegress.venue.protocol;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.codecs.Decimals;
import io.lockstep.gatewayegress.venue.ParameterSink;
import java.util.Arrays;

/**
 * Builds and signs WebSocket requests in reused buffers. Names and values are written without escaping, so they must not contain quotes
 * or backslashes. Not thread-safe.
 */
public final class JsonRequest implements ParameterSink {
    private static final int INITIAL_PARAMETERS = 16;

    /** All values, one after the other. */
    private final StringBuilder values = new StringBuilder();

    private final StringBuilder text = new StringBuilder();
    private String[] names = new String[INITIAL_PARAMETERS];
    private int[] starts = new int[INITIAL_PARAMETERS];
    private int[] byName = new int[INITIAL_PARAMETERS];
    private int count;

    /** Begins the next request. */
    public void clear() {
        count = 0;
        values.setLength(0);
    }

    /** Adds a name, and returns the buffer to which its value must be appended. */
    private StringBuilder add(String name) {
        if (count == names.length) {
            names = Arrays.copyOf(names, 2 * count);
            starts = Arrays.copyOf(starts, 2 * count);
            byName = new int[2 * count];
        }
        names[count] = name;
        starts[count++] = values.length();
        return values;
    }

    @Override
    public void put(String name, String value) {
        add(name).append(value);
    }

    @Override
    public void putNumber(String name, long value) {
        add(name).append(value);
    }

    @Override
    public void putDecimal(String name, long value, int exponent) {
        Decimals.appendPlain(add(name), value, exponent);
    }

    @Override
    public void putClientOrderId(String name, ClientOrderId id) {
        id.appendTo(add(name));
    }

    /** Adds the parameter {@code signature}, which covers all earlier ones. */
    public void sign(RequestSigner signer) {
        final CharSequence payload = sorted();
        signer.sign(payload, add("signature"));
    }

    /** The signed form: sorted by name and, as the venue's examples show, not percent-encoded. Valid until the next call. */
    CharSequence sorted() {
        for (int i = 0; i < count; i++) {
            int at = i;
            for (; at > 0 && names[byName[at - 1]].compareTo(names[i]) > 0; at--) {
                byName[at] = byName[at - 1];
            }
            byName[at] = i;
        }
        text.setLength(0);
        for (int i = 0; i < count; i++) {
            text.append(i == 0 ? "" : "&").append(names[byName[i]]).append('=');
            appendValue(byName[i]);
        }
        return text;
    }

    /** The request, with its parameters in the order in which they were added. Valid until the next call. */
    public CharSequence json(long id, String method) {
        text.setLength(0);
        text.append("{\"id\":\"").append(id);
        return finish(method);
    }

    CharSequence json(String id, String method) {
        text.setLength(0);
        text.append("{\"id\":\"").append(id);
        return finish(method);
    }

    private CharSequence finish(String method) {
        text.append("\",\"method\":\"").append(method).append("\",\"params\":{");
        for (int i = 0; i < count; i++) {
            final String quote = isNumber(names[i]) ? "" : "\"";
            text.append(i == 0 ? "\"" : ",\"").append(names[i]).append("\":").append(quote);
            appendValue(i);
            text.append(quote);
        }
        return text.append("}}");
    }

    private void appendValue(int index) {
        text.append(values, starts[index], index + 1 < count ? starts[index + 1] : values.length());
    }

    /** The venue expects these as JSON numbers, and all others as strings. */
    private static boolean isNumber(String name) {
        return name.equals("timestamp") || name.equals("recvWindow") || name.equals("orderId");
    }
}
