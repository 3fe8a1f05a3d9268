package io.lockstep.history.download;

/** Receives the progress of a download. */
public interface DownloadListener {
    /** The step that is running: a file, a page or a wait. */
    default void onStep(String step) {}

    void onWarning(String warning);
}
