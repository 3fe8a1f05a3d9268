/** Events as rows in PostgreSQL or TimescaleDB. The migrations are among the resources of this package. */
@NullMarked
package io.lockstep.connect.postgres;

import org.jspecify.annotations.NullMarked;
