/** The firm's risk service as a process: its settings, its connections to cells and venues, and its status. */
@NullMarked
package io.lockstep.firmrisk;

import org.jspecify.annotations.NullMarked;
