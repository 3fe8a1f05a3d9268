package io.lockstep.archivetools.log;

import io.lockstep.statemachine.wire.CheckText;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** The names of what a log holds: the messages of the schemas, and the cluster's own entries. */
public final class LogTypes {
    public static final String SESSION_OPENED = "SessionOpened";
    public static final String SESSION_CLOSED = "SessionClosed";
    public static final String TIMER = "Timer";
    public static final String NEW_TERM = "NewTerm";
    public static final String SNAPSHOT = "Snapshot";

    private static final List<String> SCHEMAS = List.of("/log.xml", "/outbox.xml");
    private static final List<String> OTHERS =
            List.of(SESSION_OPENED, SESSION_CLOSED, TIMER, NEW_TERM, SNAPSHOT, CheckText.TYPE, "Malformed", "Unknown");
    private static final int MOST_NEAR = 3;

    private final TreeSet<String> names = new TreeSet<>(OTHERS);

    public LogTypes() {
        SCHEMAS.forEach(this::add);
    }

    private void add(String schema) {
        final XMLInputFactory factory = XMLInputFactory.newFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        try (InputStream in = LogTypes.class.getResourceAsStream(schema)) {
            final XMLStreamReader reader = factory.createXMLStreamReader(in);
            while (reader.hasNext()) {
                if (reader.next() == XMLStreamConstants.START_ELEMENT
                        && reader.getLocalName().equals("message")) {
                    names.add(reader.getAttributeValue(null, "name"));
                }
            }
        } catch (IOException | XMLStreamException e) {
            throw new IllegalStateException("the schema " + schema + " cannot be read", e);
        }
    }

    public Set<String> names() {
        return names;
    }

    /**
     * The name that is meant, however it is written: best-quote, BEST_QUOTE and bestquote are BestQuote.
     *
     * @throws IllegalArgumentException where there is none, with those that are near, and all
     */
    public String find(String written) {
        final String wanted = letters(written);
        return names.stream()
                .filter(name -> letters(name).equals(wanted))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown type " + written + ". Closest: "
                        + String.join(", ", nearest(wanted)) + ". All types: " + String.join(", ", names)));
    }

    private List<String> nearest(String wanted) {
        return names.stream()
                .sorted(Comparator.comparingInt(name -> distance(wanted, letters(name))))
                .limit(MOST_NEAR)
                .collect(Collectors.toList());
    }

    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
    }

    /** How many letters must be changed, added or left out; none where a part of the name is wanted. */
    private static int distance(String wanted, String name) {
        if (name.contains(wanted)) {
            return 0;
        }
        int[] last = new int[name.length() + 1];
        Arrays.setAll(last, i -> i);
        for (int i = 1; i <= wanted.length(); i++) {
            final int[] next = new int[name.length() + 1];
            next[0] = i;
            for (int j = 1; j <= name.length(); j++) {
                final int changed = last[j - 1] + (wanted.charAt(i - 1) == name.charAt(j - 1) ? 0 : 1);
                next[j] = Math.min(changed, 1 + Math.min(last[j], next[j - 1]));
            }
            last = next;
        }
        return last[name.length()];
    }
}
