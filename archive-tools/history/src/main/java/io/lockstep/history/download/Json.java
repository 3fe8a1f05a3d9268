package io.lockstep.history.download;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.gatewayingress.feed.protocol.OversizedValues;
import io.lockstep.history.cache.Row;
import io.lockstep.history.cache.TimeRange;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Strict access to the values of a venue's response. A missing or malformed value is an error, never a zero. */
public final class Json {
    private static final ObjectMapper MAPPER = new ObjectMapper(JsonFactory.builder()
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(16).build())
            .build());
    private static final Pattern DECIMAL = Pattern.compile("-?\\d{1,22}(\\.\\d{1,40})?([eE]-?\\d{1,2})?");
    private static final int MAX_EXCERPT = 120;

    private Json() {}

    public static JsonNode parse(Http.Response response) throws IOException {
        try {
            return readTree(response.body());
        } catch (com.fasterxml.jackson.core.JacksonException e) {
            throw new IOException(response.describe(), e);
        }
    }

    /** A value beyond the parser's limits becomes text that is no number, so that only its own row is invalid. */
    private static JsonNode readTree(String text) throws IOException {
        try {
            return MAPPER.readTree(text);
        } catch (StreamConstraintsException _) {
            final byte[] body = text.getBytes(StandardCharsets.UTF_8);
            return MAPPER.readTree(OversizedValues.replace(
                    body, body.length, MAPPER.getFactory().streamReadConstraints(), "\"?\""));
        }
    }

    public static JsonNode array(JsonNode value) throws IOException {
        if (!value.isArray()) {
            throw unexpected("an array", value);
        }
        return value;
    }

    /** A row that begins with the open time and the four prices. */
    public static Row markCandle(JsonNode row) throws IOException {
        return new Row.Candle(
                timeMs(row.path(0)),
                decimal(row.path(1)),
                decimal(row.path(2)),
                decimal(row.path(3)),
                decimal(row.path(4)),
                BigDecimal.ZERO,
                BigDecimal.ZERO);
    }

    public static boolean isDecimal(JsonNode value) {
        return DECIMAL.matcher(value.asText()).matches();
    }

    /** Venues send prices and quantities as strings. */
    public static BigDecimal decimal(JsonNode value) throws IOException {
        if (!isDecimal(value)) {
            throw unexpected("a decimal number", value);
        }
        return new BigDecimal(value.asText());
    }

    /** For a ticker's values, which are empty or zero until a pair has traded. Returns NaN for those. */
    public static double positive(JsonNode value) throws IOException {
        final double number = value.asText().isEmpty() ? 0 : decimal(value).doubleValue();
        return number > 0 ? number : Double.NaN;
    }

    /** The elements of an array, by one of their fields. */
    public static Map<String, JsonNode> by(String field, JsonNode array) throws IOException {
        final Map<String, JsonNode> elements = new HashMap<>();
        array(array).forEach(each -> elements.put(each.path(field).asText(), each));
        return elements;
    }

    public static long integer(JsonNode value) throws IOException {
        if (!value.asText().matches("\\d{1,18}")) {
            throw unexpected("a whole number", value);
        }
        return Long.parseLong(value.asText());
    }

    public static long timeMs(JsonNode value) throws IOException {
        if (!TimeRange.ALL.contains(integer(value))) {
            throw unexpected("a time in milliseconds", value);
        }
        return integer(value);
    }

    public static IOException unexpected(String expected, JsonNode value) {
        final String text = value.isMissingNode() ? "nothing" : value.toString();
        return new IOException("unexpected response from the venue: expected " + expected + ", but found "
                + text.substring(0, Math.min(text.length(), MAX_EXCERPT)));
    }
}
