package io.lockstep.gatewayegress.venue;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Damages each field of the middle one of three items in turn, and checks that the others are unaffected. */
public final class DamagedItems {
    /** An adapter's parser of a list. */
    public interface Parser {
        List<?> read(List<FlatJson> documents, Skipping skipping) throws IOException;
    }

    private static final String NAME = "BBB";
    private static final String REMOVED = "";
    private static final List<String> DAMAGES = List.of(REMOVED, "null", "''", "[]", "{}", "'x'", "'1e999'", "true");

    private DamagedItems() {}

    /**
     * @param envelope the response, with ITEMS for its items. Apostrophes stand for quotes
     * @param fields each "name:value", after the field that names the item. An optional one has the value 0, which is its default
     */
    public static void check(Parser parser, String envelope, String nameField, String... fields) throws IOException {
        final List<String> whole = new ArrayList<>(List.of("'" + nameField + "':'" + NAME + "'"));
        for (final String field : fields) {
            whole.add("'" + field.replace(":", "':'") + "'");
        }
        final List<?> intact = parser.read(response(envelope, whole, whole), Skipping.NONE);
        assertThat(intact).hasSize(3);
        for (int i = 0; i < whole.size(); i++) {
            for (final String damage : i == 0 ? DAMAGES.subList(0, DAMAGES.indexOf("'x'")) : DAMAGES) {
                final List<String> damaged = new ArrayList<>(whole);
                final String field = damaged.remove(i);
                if (!damage.equals(REMOVED)) {
                    damaged.add(i, field.substring(0, field.indexOf(':') + 1) + damage);
                }
                final List<FlatJson> response = response(envelope, whole, damaged);
                final List<String> skipped = new ArrayList<>();
                final List<?> ifUnused = orEmpty(parser, response, (name, _) -> skipped.add(name));
                final List<?> ifUsed = orEmpty(parser, response, Skipping.NONE);
                final List<?> expected;
                if (i == 0) {
                    expected = List.of(List.of(), List.of(), List.of());
                } else if (ifUsed.isEmpty()) {
                    expected = List.of(List.of(), List.of(intact.getFirst(), intact.getLast()), List.of(NAME));
                } else {
                    expected = List.of(intact, intact, List.of());
                }
                assertThat(List.<Object>of(ifUsed, ifUnused, skipped))
                        .as("%s", damaged)
                        .isEqualTo(expected);
            }
        }
    }

    private static List<?> orEmpty(Parser parser, List<FlatJson> response, Skipping skipping) {
        try {
            final List<?> read = parser.read(response, skipping);
            assertThat(read).isNotEmpty();
            return read;
        } catch (IOException _) {
            return List.of();
        }
    }

    private static List<FlatJson> response(String envelope, List<String> whole, List<String> middle)
            throws IOException {
        final String other = "{" + String.join(",", whole) + "}";
        final String items =
                other.replace(NAME, "AAA") + ",{" + String.join(",", middle) + "}," + other.replace(NAME, "CCC");
        return FlatJson.parse(envelope.replace("ITEMS", items).replace('\'', '"'));
    }
}
