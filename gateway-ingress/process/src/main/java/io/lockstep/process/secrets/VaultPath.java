package io.lockstep.process.secrets;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A reference to a field in Vault's KV version 2 engine.
 *
 * @param segments the mount, then the path of the secret
 */
public record VaultPath(List<String> segments, String field) {
    static final String PREFIX = "vault:";

    private static final String DATA = "data";

    static VaultPath parse(String reference) {
        final int hash = reference.lastIndexOf('#');
        final List<String> segments = hash < 0
                ? List.of()
                : List.of(reference.substring(PREFIX.length(), hash).split("/", -1));
        if (segments.size() < 2
                || hash == reference.length() - 1
                || segments.stream().anyMatch(each -> each.isBlank() || each.equals(".") || each.equals(".."))) {
            throw new IllegalArgumentException("the secret reference \"" + reference
                    + "\" must have the form vault:MOUNT/PATH#FIELD, in quotes, as in \"vault:secret/venue#key\"");
        }
        return new VaultPath(segments, reference.substring(hash + 1));
    }

    /** The path below {@code /v1/}. A reference that contains {@code /data/} is such a path already, which allows nested mounts. */
    String apiPath() {
        final List<String> path = new ArrayList<>(segments);
        if (!segments.subList(1, segments.size() - 1).contains(DATA)) {
            path.add(1, DATA);
        }
        return path.stream()
                .map(each -> URLEncoder.encode(each, StandardCharsets.UTF_8).replace("+", "%20"))
                .collect(Collectors.joining("/"));
    }

    @Override
    public String toString() {
        return PREFIX + String.join("/", segments) + "#" + field;
    }
}
