/** Market data of Bybit's v5 API: spot and linear perpetuals. */
@NullMarked
package io.lockstep.gatewayingress.feed.bybit;

import org.jspecify.annotations.NullMarked;
