package io.lockstep.codecs;

/** Where a gateway records its wire journal, and where the archive tools find it. */
public final class WireJournalLayout {
    /** The journal's stream in the gateway's archive. */
    public static final int STREAM = 200;

    /** The archive's directory below a gateway's. */
    public static final String DIRECTORY = "wire";

    private WireJournalLayout() {}
}
