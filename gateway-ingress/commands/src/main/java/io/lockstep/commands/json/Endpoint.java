package io.lockstep.commands.json;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The route of a command in the edge's API. A command whose response reports more has a handwritten route instead. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Endpoint {
    String method();

    String path();

    /** The name of the scope that a caller needs. */
    String right();

    String summary();
}
