/** Parts of a member's settings: addresses, threading and maintenance; and the check that its ports are free. */
@NullMarked
package io.lockstep.clusternode.config;

import org.jspecify.annotations.NullMarked;
