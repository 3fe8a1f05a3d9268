package io.lockstep.archivetools.why;

import io.lockstep.archivetools.page.HtmlView;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** The geometry of an order's timeline: a lane for the log and for each gateway, and a point for each step until the order ended. */
public final class Timeline implements HtmlView {
    public static final int WIDTH = 1_060;
    public static final int LEFT = 90;
    public static final int RIGHT = WIDTH - 50;

    private static final int LANE_HEIGHT = 34;
    private static final int INTERVALS = 6;
    private static final double NS_PER_MS = 1e6;

    private final List<Story.Step> steps;
    private final List<String> lanes;
    private final long fromNs;
    private final long toNs;

    public Timeline(Story story) {
        steps = story.way().stream()
                .filter(step -> story.endedNs() == 0 || step.timeNs() <= story.endedNs())
                .toList();
        lanes = steps.stream().map(Story.Step::place).distinct().toList();
        fromNs = steps.isEmpty() ? 0 : steps.getFirst().timeNs();
        toNs = steps.isEmpty() ? 1 : Math.max(fromNs + 1, steps.getLast().timeNs());
    }

    @Override
    public String template() {
        return "why/timeline.jte";
    }

    public List<Story.Step> steps() {
        return steps;
    }

    public List<String> lanes() {
        return lanes;
    }

    public int height() {
        return (lanes.size() + 1) * LANE_HEIGHT;
    }

    /** The times of the axis labels. */
    public List<Long> ticks() {
        return IntStream.rangeClosed(0, INTERVALS)
                .mapToObj(tick -> fromNs + (toNs - fromNs) / INTERVALS * tick)
                .toList();
    }

    public String x(long timeNs) {
        return String.format(Locale.ROOT, "%.1f", LEFT + (double) (timeNs - fromNs) / (toNs - fromNs) * (RIGHT - LEFT));
    }

    public int y(String lane) {
        return lanes.indexOf(lane) * LANE_HEIGHT + 20;
    }

    /** The time since the first step. */
    public String elapsed(long timeNs, int decimals) {
        return String.format(Locale.ROOT, "%+." + decimals + "f ms", (timeNs - fromNs) / NS_PER_MS);
    }

    public static boolean isFromVenue(Story.Step step) {
        return step.text().startsWith(Journals.FROM_VENUE);
    }
}
