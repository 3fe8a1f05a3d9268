/** {@code bench replay}: replay speed of a recorded log, and query times. */
@NullMarked
package io.lockstep.benchmarks.replay;

import org.jspecify.annotations.NullMarked;
