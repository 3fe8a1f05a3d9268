package io.lockstep.edge.http;

import io.lockstep.commands.json.JsonField;
import io.lockstep.commands.json.RecordBinder;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** A request body, which is one flat JSON object. Its errors are {@link Problem}s. */
public final class RequestBody {
    private static final Set<String> SECRETS = Set.of("password", "link", "code");

    private final Map<String, JsonField> fields;

    private RequestBody(Map<String, JsonField> fields) {
        this.fields = fields;
    }

    /** An empty body counts as an object without fields. */
    public static RequestBody parse(byte[] body) {
        return Problem.unlessInvalid(() -> new RequestBody(RecordBinder.fields(body)));
    }

    public <T extends Record> T as(Class<T> type) {
        return as(type, Map.of());
    }

    /** Binds the fields, together with the path parameters that the record declares. */
    public <T> T as(Class<T> type, Map<String, String> path) {
        return Problem.unlessInvalid(() -> RecordBinder.read(type, fields, path));
    }

    /** Whether the field is present as an explicit null, which a record does not distinguish from an absent one. */
    public boolean isNull(String name) {
        final JsonField field = fields.get(name);
        return field != null && field.isNull();
    }

    /** All fields except secrets, for the audit log. */
    public String summary() {
        return fields.entrySet().stream()
                .filter(field -> !SECRETS.contains(field.getKey()))
                .sorted(Map.Entry.comparingByKey())
                .map(field -> field.getKey() + "=" + field.getValue().shown())
                .collect(Collectors.joining(" "));
    }

    /** The fields that are not null. */
    public Map<String, String> texts() {
        return fields.entrySet().stream()
                .filter(field -> !field.getValue().isNull())
                .collect(Collectors.toMap(
                        Map.Entry::getKey, field -> field.getValue().text()));
    }
}
