/** The processes that connect Python to a running cell: bots and calculation workers. */
@NullMarked
package io.lockstep.bots;

import org.jspecify.annotations.NullMarked;
