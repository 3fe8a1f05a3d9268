/** The edge's part of the bot supervisor: packages, the API's records, and what runners report. */
@NullMarked
package io.lockstep.edge.bots;

import org.jspecify.annotations.NullMarked;
