/** The deployment file: where each process of a cell runs, and the settings that follow from that. */
@NullMarked
package io.lockstep.process.deployment;

import org.jspecify.annotations.NullMarked;
