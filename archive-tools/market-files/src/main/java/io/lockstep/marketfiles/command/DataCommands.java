package io.lockstep.marketfiles.command;

import java.util.List;

/** Subcommands of {@code ./lockstep data} in modules that depend on this one; registered in {@code META-INF/services}. */
public interface DataCommands {
    /** New instances of picocli commands. */
    List<Object> commands();
}
