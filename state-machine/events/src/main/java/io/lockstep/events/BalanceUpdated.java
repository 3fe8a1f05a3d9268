package io.lockstep.events;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigDecimal;

/** A wallet's balance in the ledger, after all postings of a log entry. */
public record BalanceUpdated(@JsonUnwrapped EventHeader header, int account, String asset, BigDecimal balance)
        implements Event {}
