package io.lockstep.events;

/**
 * A shard: one account on one instrument.
 *
 * @param name instrument and account, such as {@code BTCUSDT.spot#1}
 */
public record ShardRef(int id, String name, int account, InstrumentRef instrument) {}
