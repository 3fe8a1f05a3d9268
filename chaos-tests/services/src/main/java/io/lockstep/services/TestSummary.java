package io.lockstep.services;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Lists the slowest and the skipped test classes from the JUnit XML reports of Surefire and pytest. The launcher runs this source file
 * directly, so it uses only the JDK.
 */
public final class TestSummary {
    private static final int SLOWEST = 15;

    /** Names the folder of real market data. A test that needs it has this name in its reason to skip. */
    private static final String DATA_VARIABLE = "LOCKSTEP_DATA";

    private final Map<String, Double> secondsByClass = new TreeMap<>();
    private final Map<String, List<String>> skipReasonsByClass = new TreeMap<>();

    /**
     * Exits with 1 if LOCKSTEP_ALLOWED_SKIPS names a file, and a skipped class is not a line of it. Tests on real market data may be
     * skipped unless LOCKSTEP_DATA is set.
     */
    public static void main(String[] reports) throws IOException, ParserConfigurationException, SAXException {
        final TestSummary summary = new TestSummary();
        for (String report : reports) {
            summary.read(Path.of(report));
        }
        summary.lines().forEach(System.out::println);
        final String allowed = System.getenv("LOCKSTEP_ALLOWED_SKIPS");
        final boolean hasData = !System.getenv().getOrDefault(DATA_VARIABLE, "").isEmpty();
        final List<String> unlisted =
                allowed == null ? List.of() : summary.skippedExcept(Files.readAllLines(Path.of(allowed)), hasData);
        if (!unlisted.isEmpty()) {
            System.err.println("Skipped, but not listed in " + allowed + ": " + String.join(", ", unlisted));
            System.exit(1);
        }
    }

    void read(Path report) throws IOException, ParserConfigurationException, SAXException {
        final Element root = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(report.toFile())
                .getDocumentElement();
        // Surefire writes a report for each class, whose time includes its setup. pytest writes one for all.
        final boolean isOneClass = root.getTagName().equals("testsuite");
        if (isOneClass) {
            secondsByClass.put(root.getAttribute("name"), seconds(root));
        }
        for (Element test : descendants(root, "testcase")) {
            final String name = test.getAttribute(test.getAttribute("classname").isEmpty() ? "name" : "classname");
            if (!isOneClass) {
                secondsByClass.merge(name, seconds(test), Double::sum);
            }
            for (Element skipped : descendants(test, "skipped")) {
                skipReasonsByClass.computeIfAbsent(name, _ -> new ArrayList<>()).add(reason(skipped));
            }
        }
    }

    List<String> lines() {
        final List<String> lines = new ArrayList<>(List.of("Slowest test classes:"));
        secondsByClass.entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .limit(SLOWEST)
                .forEach(each -> lines.add(String.format(Locale.ROOT, "%5.0f s  %s", each.getValue(), each.getKey())));
        lines.add("Classes with skipped tests: " + skipReasonsByClass.size());
        skipReasonsByClass.forEach((name, reasons) -> lines.add("  " + name + ": " + reasons.getFirst()));
        return lines;
    }

    List<String> skippedExcept(List<String> allowed, boolean hasData) {
        return skipReasonsByClass.entrySet().stream()
                .filter(skips -> hasData || !skips.getValue().stream().allMatch(why -> why.contains(DATA_VARIABLE)))
                .map(Map.Entry::getKey)
                .filter(name -> !allowed.contains(name))
                .toList();
    }

    private static String reason(Element skipped) {
        final String text = skipped.getAttribute("message") + "\n" + skipped.getTextContent();
        return text.strip()
                .replaceFirst("^\\S+Exception:\\s+(Assumption failed: |assumption was not met due to:\\s+)?", "")
                .lines()
                .findFirst()
                .orElse("no reason given");
    }

    private static double seconds(Element element) {
        return Double.parseDouble(element.getAttribute("time").replace(",", ""));
    }

    private static List<Element> descendants(Element parent, String tag) {
        final NodeList nodes = parent.getElementsByTagName(tag);
        return IntStream.range(0, nodes.getLength())
                .mapToObj(i -> (Element) nodes.item(i))
                .toList();
    }
}
