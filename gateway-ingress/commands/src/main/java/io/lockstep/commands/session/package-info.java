/** Sends log inputs to the cluster, each at most once. */
@NullMarked
package io.lockstep.commands.session;

import org.jspecify.annotations.NullMarked;
