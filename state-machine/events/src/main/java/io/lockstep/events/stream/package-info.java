/** Reading events: the stream and listener interfaces that all sources share. */
@NullMarked
package io.lockstep.events.stream;

import org.jspecify.annotations.NullMarked;
