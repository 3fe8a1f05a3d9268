/** The channels that deliver a message to people or programs, one class for each service. */
@NullMarked
package io.lockstep.connect.notify.channel;

import org.jspecify.annotations.NullMarked;
