package io.lockstep.archivetools.page;

import gg.jte.Content;
import java.util.List;

/**
 * A self-contained report page with the shared style sheet, a header and a footer.
 *
 * @param credits appended to the footer; may be empty
 */
public record HtmlPage(String title, String subtitle, List<? extends Content> sections, String credits)
        implements HtmlView {
    public HtmlPage(String title, String subtitle, Content... sections) {
        this(title, subtitle, List.of(sections), "");
    }

    @Override
    public String template() {
        return "page/page.jte";
    }

    public String style() {
        return Templates.resource(HtmlPage.class, "page.css");
    }
}
