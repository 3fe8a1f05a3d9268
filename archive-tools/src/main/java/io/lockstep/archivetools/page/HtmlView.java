package io.lockstep.archivetools.page;

import gg.jte.Content;
import gg.jte.TemplateOutput;

/**
 * The model of one jte template, which receives it as its only parameter. Templates escape all text. A view can be embedded in the
 * template of another, also across modules.
 */
public interface HtmlView extends Content {
    /** The template's path below a module's {@code src/main/jte}. */
    String template();

    default String html() {
        return Templates.render(template(), this);
    }

    @Override
    default void writeTo(TemplateOutput output) {
        output.writeContent(html());
    }
}
