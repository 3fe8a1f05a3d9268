/** The engine as an Aeron clustered service: input delivery, responses, the heartbeat timer and state hash reports. */
@NullMarked
package io.lockstep.clusternode.service;

import org.jspecify.annotations.NullMarked;
