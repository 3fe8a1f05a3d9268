package io.lockstep.marketfiles.text;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The records of a JSON file. A record is an array of values, as ccxt and Freqtrade write it, or an object, whose nested fields are
 * ignored. Records stand in one array, one per line (JSON Lines), or in an array inside an API response. Numbers stay text.
 */
final class JsonStream extends RecordStream {
    /** Python writes NaN for a missing number. */
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .build();

    private final JsonParser json;
    private final boolean isResponse;
    private final Map<String, String> fields = new LinkedHashMap<>();

    /** The fields of the first record, or an empty list if records are arrays; null before the first record. */
    private @Nullable List<String> names;

    /** @param isResponse see {@link #isResponse(InputStream)} */
    JsonStream(InputStream in, boolean isResponse) throws IOException {
        super(Format.JSON);
        this.json = FACTORY.createParser(in);
        this.isResponse = isResponse;
    }

    /** Whether the text is a single object, which wraps the records instead of being the first of them. */
    static boolean isResponse(InputStream in) throws IOException {
        try (JsonParser json = FACTORY.createParser(in)) {
            return json.nextToken() == JsonToken.START_OBJECT
                    && json.skipChildren().nextToken() == null;
        } catch (JsonProcessingException e) {
            throw malformed(e);
        }
    }

    private static IOException malformed(JsonProcessingException e) {
        if (e instanceof JsonEOFException || e.getOriginalMessage().contains("end-of-input")) {
            return new EOFException();
        }
        final JsonLocation at = e.getLocation();
        final String place = at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
        return new IOException("invalid JSON" + place + ": " + e.getOriginalMessage(), e);
    }

    @Override
    boolean writeRecord() throws IOException {
        try {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token == JsonToken.START_OBJECT && (!isResponse || isInArray())) {
                    writeObject();
                    return true;
                }
                if (token == JsonToken.START_ARRAY
                        && isResponse
                        && names == null
                        && "columns".equals(json.currentName())) {
                    header(values()); // pandas: to_json(orient="split")
                } else if (token.isScalarValue() && json.getParsingContext().inArray() && isRecordArray()) {
                    writeArray();
                    return true;
                }
            }
            return false;
        } catch (JsonProcessingException e) {
            throw malformed(e);
        }
    }

    /** Whether the object or array that the parser has entered is an element of an array. */
    private boolean isInArray() {
        return json.getParsingContext().getParent().inArray();
    }

    /** A list of values directly under a field of a response, such as its errors, is not a record. */
    private boolean isRecordArray() {
        return !isResponse || isInArray();
    }

    /** The parser is at the first value. */
    private void writeArray() throws IOException {
        header(List.of());
        for (JsonToken token = json.currentToken(); token != JsonToken.END_ARRAY; token = json.nextToken()) {
            add(value());
        }
        endLine();
    }

    private List<String> values() throws IOException {
        final List<String> values = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            values.add(value());
        }
        return values;
    }

    private void writeObject() throws IOException {
        fields.clear();
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            json.nextToken();
            fields.put(name, value());
        }
        for (final String name : header(new ArrayList<>(fields.keySet()))) {
            add(fields.get(name));
        }
        endLine();
    }

    private List<String> header(List<String> ofRecord) {
        if (names == null) {
            names = ofRecord;
            addLine(ofRecord);
        }
        return names;
    }

    private String value() throws IOException {
        if (json.currentToken().isStructStart()) {
            json.skipChildren();
            return "";
        }
        return json.currentToken() == JsonToken.VALUE_NULL ? "" : json.getText();
    }

    @Override
    public void close() throws IOException {
        json.close();
    }
}
