/** The notifier: routes the alert rules' notifications to channels, with rate limits, retries, durable state and failover. */
@NullMarked
package io.lockstep.connect.notify;

import org.jspecify.annotations.NullMarked;
