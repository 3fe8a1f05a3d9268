/** Events to Kafka, and the transactions, election and topics that order intents use too. */
@NullMarked
package io.lockstep.connect.kafka;

import org.jspecify.annotations.NullMarked;
