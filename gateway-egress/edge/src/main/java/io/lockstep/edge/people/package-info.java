/** Users, their rights, and authentication. */
@NullMarked
package io.lockstep.edge.people;

import org.jspecify.annotations.NullMarked;
