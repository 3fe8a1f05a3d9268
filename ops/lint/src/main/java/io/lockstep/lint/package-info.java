/** The build's own tools: static analysis, incremental compilation and license notices. */
@NullMarked
package io.lockstep.lint;

import org.jspecify.annotations.NullMarked;
