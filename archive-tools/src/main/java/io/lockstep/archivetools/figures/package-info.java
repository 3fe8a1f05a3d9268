/** Presents performance metrics as text, tables, JSON and HTML, for backtests and statements. */
@NullMarked
package io.lockstep.archivetools.figures;

import org.jspecify.annotations.NullMarked;
