/** Authentication and authorisation on a member's cluster and archive ports. */
@NullMarked
package io.lockstep.clusternode.access;

import org.jspecify.annotations.NullMarked;
