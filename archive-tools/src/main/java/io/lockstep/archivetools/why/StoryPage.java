package io.lockstep.archivetools.why;

import io.lockstep.archivetools.page.HtmlView;
import io.lockstep.archivetools.page.Templates;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/** An order's story as a self-contained HTML page without scripts. */
public record StoryPage(Story story, UnaryOperator<String> readable) implements HtmlView {
    /** Longer step texts are collapsed. */
    public static final int SUMMARY_LENGTH = 160;

    private static final double NS_PER_MS = 1e6;

    /** A text of the story, in the names for people. */
    public String text(String logged) {
        return readable.apply(logged);
    }

    @Override
    public String template() {
        return "why/story.jte";
    }

    public String style() {
        return Templates.resource(StoryPage.class, "story.css");
    }

    public List<String> hopNames() {
        return story.hops().stream().map(Story.Hop::name).distinct().toList();
    }

    /** Empty if the hop was not measured for this attempt. */
    public String latency(int attempt, String hopName) {
        return story.hops().stream()
                .filter(hop -> hop.attempt() == attempt && hop.name().equals(hopName))
                .map(hop -> String.format(Locale.ROOT, "%.1f ms", hop.lengthNs() / NS_PER_MS))
                .findFirst()
                .orElse("");
    }
}
