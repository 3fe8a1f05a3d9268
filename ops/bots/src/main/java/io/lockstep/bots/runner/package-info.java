/** The service that runs the bots assigned to it as child processes. */
@NullMarked
package io.lockstep.bots.runner;

import org.jspecify.annotations.NullMarked;
