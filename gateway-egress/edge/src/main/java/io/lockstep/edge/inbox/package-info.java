/** The dashboard's inbox: the notifications of the shared alert rules, and each user's preferences and read marker. */
@NullMarked
package io.lockstep.edge.inbox;

import org.jspecify.annotations.NullMarked;
