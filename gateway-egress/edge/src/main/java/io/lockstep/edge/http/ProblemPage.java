package io.lockstep.edge.http;

import io.lockstep.archivetools.page.HtmlView;

/** The page at a problem's {@code type} URL. */
public record ProblemPage(String title, String remedy) implements HtmlView {
    @Override
    public String template() {
        return "edge/problem.jte";
    }
}
