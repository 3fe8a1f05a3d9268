package io.lockstep.lint;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Prints a package's THIRD-PARTY-NOTICES.txt, from {@code ops/package/licenses} and the files in the jars. The package build runs this
 * source file directly, so it uses only the JDK.
 */
public final class LicenseNotices {
    private static final Pattern NOTICE_FILE =
            Pattern.compile("(?i)(?!.*\\.class$).*(licen[sc]e|notice|copying|third-party)[^/]*");
    private static final String RULE = "=".repeat(100);

    private final Path licenses;
    private final List<Library> libraries = new ArrayList<>();

    /** An entry of libraries.txt. */
    private record Library(List<String> artifacts, List<String> texts, List<String> notices) {
        private boolean contains(String jar) {
            final String glob = "glob:{" + String.join(",", artifacts) + "}-[0-9]*.jar";
            return FileSystems.getDefault().getPathMatcher(glob).matches(Path.of(jar));
        }

        private boolean isDeclaredAs(String license) {
            return texts.getFirst().equals(license) || notices.contains("    Declared as: " + license);
        }
    }

    /**
     * The arguments are the directories of the licenses and of the jars, and optionally the SBOM in XML. Exits with 1 if a jar's license
     * is unknown.
     */
    public static void main(String[] arguments) throws IOException, ParserConfigurationException, SAXException {
        try {
            final LicenseNotices notices = new LicenseNotices(Path.of(arguments[0]));
            if (arguments.length > 2) {
                notices.checkDeclarations(Path.of(arguments[1]), Path.of(arguments[2]));
            }
            System.out.writeBytes(notices.of(Path.of(arguments[1])).getBytes(StandardCharsets.UTF_8));
            System.out.flush();
        } catch (IllegalArgumentException e) {
            System.err.println("lockstep: " + e.getMessage());
            System.exit(1);
        }
    }

    LicenseNotices(Path licenses) throws IOException {
        this.licenses = licenses;
        for (String line : Files.readAllLines(licenses.resolve("libraries.txt"))) {
            if (line.startsWith(" ")) {
                libraries.getLast().notices.add(line);
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                final String[] parts = line.split(": ", 2);
                libraries.add(
                        new Library(List.of(parts[1].split(" ")), List.of(parts[0].split(" ")), new ArrayList<>()));
            }
        }
    }

    String of(Path directory) throws IOException {
        final Map<Library, Set<String>> jarsByLibrary = new LinkedHashMap<>();
        final Map<String, Set<String>> placesByText = new LinkedHashMap<>();
        for (Map.Entry<String, Path> jar : jars(directory).entrySet()) {
            try (ZipFile zip = new ZipFile(jar.getValue().toFile())) {
                if (zip.getEntry("io/lockstep/") == null) {
                    jarsByLibrary
                            .computeIfAbsent(library(jar.getKey()), _ -> new TreeSet<>())
                            .add(jar.getKey());
                }
                addNoticeFiles(zip, jar.getKey(), placesByText);
            }
        }
        final StringBuilder out = new StringBuilder("""
            Lockstep includes the following third-party software, unchanged. The source code of each jar is published with it in
            Maven Central. A bundled Java runtime has its licenses in runtime/legal.
            """);
        final Set<String> texts = new TreeSet<>();
        jarsByLibrary.forEach((library, jars) -> {
            out.append("\n").append(String.join("\n", jars)).append("\n    Terms: ");
            out.append(String.join(", ", library.texts)).append("\n");
            library.notices.forEach(notice -> out.append(notice).append("\n"));
            texts.addAll(library.texts);
        });
        for (String name : texts) {
            out.append(section(name, text(name)));
        }
        placesByText.forEach((text, places) -> out.append(section(String.join("\n", places), text)));
        return out.toString();
    }

    /** A new version of a library can have another license. */
    void checkDeclarations(Path directory, Path sbom) throws IOException, ParserConfigurationException, SAXException {
        final Set<String> jars = jars(directory).keySet();
        final Element root = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(sbom.toFile())
                .getDocumentElement();
        for (Element component : descendants(root, "component")) {
            final String jar = firstText(component, "name") + "-" + firstText(component, "version") + ".jar";
            if (jars.contains(jar) && !firstText(component, "group").equals("io.lockstep")) {
                final List<String> declared = descendants(component, "license").stream()
                        .map(license -> firstText(license, "*"))
                        .toList();
                if (declared.stream().noneMatch(library(jar)::isDeclaredAs)) {
                    throw new IllegalArgumentException(jar + " declares the licenses " + declared
                            + ". Check them, and correct " + licenses.resolve("libraries.txt"));
                }
            }
        }
    }

    private static String firstText(Element parent, String tag) {
        return descendants(parent, tag).getFirst().getTextContent();
    }

    private static List<Element> descendants(Element parent, String tag) {
        final NodeList nodes = parent.getElementsByTagName(tag);
        return IntStream.range(0, nodes.getLength())
                .mapToObj(i -> (Element) nodes.item(i))
                .toList();
    }

    private Library library(String jar) {
        return libraries.stream()
                .filter(library -> library.contains(jar))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the license of " + jar
                        + " is unknown. Check that it allows distribution, and add it to "
                        + licenses.resolve("libraries.txt")));
    }

    private String text(String name) throws IOException {
        final Path file = licenses.resolve(name + ".txt");
        if (!Files.exists(file)) {
            throw new IllegalArgumentException("the license " + name + " is unknown. Add its text as " + file);
        }
        return Files.readString(file);
    }

    private static Map<String, Path> jars(Path directory) throws IOException {
        final Map<String, Path> jars = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            files.filter(file -> file.toString().endsWith(".jar"))
                    .forEach(file -> jars.put(file.toFile().getName(), file));
        }
        return jars;
    }

    private static void addNoticeFiles(ZipFile zip, String jar, Map<String, Set<String>> placesByText)
            throws IOException {
        for (ZipEntry entry : zip.stream().toList()) {
            if (NOTICE_FILE.matcher(entry.getName()).matches()) {
                try (InputStream bytes = zip.getInputStream(entry)) {
                    final String text = new String(bytes.readAllBytes(), StandardCharsets.UTF_8);
                    placesByText
                            .computeIfAbsent(text.replace("\r", ""), _ -> new TreeSet<>())
                            .add(jar + ": " + entry.getName());
                }
            }
        }
    }

    private static String section(String title, String text) {
        return "\n" + RULE + "\n" + title + "\n" + RULE + "\n\n" + text.stripTrailing() + "\n";
    }
}
