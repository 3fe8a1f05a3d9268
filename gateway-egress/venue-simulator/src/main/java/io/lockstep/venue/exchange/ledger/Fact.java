package io.lockstep.venue.exchange.ledger;

import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.listing.Market;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;

/**
 * Something that happened to an order or a wallet: one line of the ledger, and one step of the state that is the sum of
 * all lines.
 * Decimals are text, as they were received or are said to the outside.
 */
public sealed interface Fact {
    /** The request parameters that are recorded for a conditional order. */
    List<String> ALGO_PARAMETERS = List.of(
            "symbol",
            "side",
            "type",
            "positionSide",
            "timeInForce",
            "quantity",
            "price",
            "triggerPrice",
            "workingType",
            "priceMatch",
            "closePosition",
            "priceProtect",
            "reduceOnly",
            "activatePrice",
            "activationPrice",
            "callbackRate",
            "selfTradePreventionMode",
            "newClientOrderId",
            "tag",
            "dialectType",
            "spot");

    /** By the venue's own clock, in nanoseconds since the Unix epoch. */
    long timeNs();

    /** The venue's number of the order request, given out on arrival; 0 where it is about none. */
    long orderId();

    /**
     * An order request arrived, whatever became of it. Text is what the request said, empty where it said nothing; only
     * the client order id may be the venue's own, where the request had none.
     *
     * @param more what else it said, by name: of {@link #MORE}, as far as it was sent
     */
    record Received(
            long timeNs,
            long orderId,
            String account,
            Market market,
            String symbol,
            String clientOrderId,
            String side,
            String type,
            String timeInForce,
            String price,
            String quantity,
            String timestamp,
            String recvWindow,
            String positionSide,
            String reduceOnly,
            String stopPrice,
            String trailingDelta,
            Map<String, String> more)
            implements Fact {
        /** What an order may say besides, in the venue's words. */
        public static final List<String> MORE = List.of(
                "quoteOrderQty",
                "selfTradePreventionMode",
                "strategyId",
                "strategyType",
                "priceMatch",
                "goodTillDate",
                "tag",
                "triggerBy",
                "ids");

        /** Whether it is a stop order that reserves nothing until it triggers, which both markets accept. */
        public boolean isConditional() {
            return !more("triggerBy").isEmpty();
        }

        /** Empty where it was not sent. */
        public String more(String name) {
            return more.getOrDefault(name, "");
        }
    }

    /**
     * The matching engine took it.
     *
     * @param price what the venue made of an order that left it to the book; empty where the request named it
     * @param quantity likewise
     */
    record Accepted(long timeNs, long orderId, String price, String quantity) implements Fact {}

    /**
     * Spot: orders arrived that depend on each other; of each the request stands before this, its acceptance behind it.
     *
     * @param contingency OCO: the first to begin ends the other. OTO: the others wait until the first has filled
     * @param orderIds in the order of the list
     */
    record Listed(
            long timeNs,
            long listId,
            String account,
            String symbol,
            String contingency,
            String clientOrderId,
            List<Long> orderIds)
            implements Fact {
        @Override
        public long orderId() {
            return 0;
        }
    }

    /** Spot: the order that it waited for has filled, and it begins itself. */
    record Released(long timeNs, long orderId) implements Fact {}

    /** Spot: the price came that it waited for, and it works from here on. */
    record Triggered(long timeNs, long orderId) implements Fact {}

    /** It never came to life. */
    record Rejected(long timeNs, long orderId, int code, String message) implements Fact {}

    /**
     * It traded.
     *
     * @param truncatesPnl USD-M: whether its realised PnL is truncated as Binance does it; false in older ledgers
     */
    record Filled(
            long timeNs,
            long orderId,
            long tradeId,
            String price,
            String quantity,
            String fee,
            String feeAsset,
            boolean isMaker,
            boolean truncatesPnl)
            implements Fact {}

    /** It has another price, another size or another name from here on. */
    record Amended(long timeNs, long orderId, String clientOrderId, String price, String quantity) implements Fact {}

    /** Its owner took it off. */
    record Cancelled(long timeNs, long orderId, String cancelClientOrderId) implements Fact {}

    /** Its time in force ended. */
    record Expired(long timeNs, long orderId, String reason) implements Fact {}

    /**
     * The insurance fund took over what a forced order left, in the fill before this. The amount is what the fund won by it,
     * at the mark; where it is negative, what it lost.
     */
    record Insured(
            long timeNs,
            long orderId,
            String account,
            String symbol,
            String quantity,
            String price,
            String markPrice,
            String amount,
            String asset)
            implements Fact {}

    /**
     * USD-M: a conditional order came, and waits.
     *
     * @param words what it said, by name: of {@link #ALGO_PARAMETERS}, as far as it was sent
     */
    record Waiting(long timeNs, long algoId, String account, String clientAlgoId, Map<String, String> words)
            implements Fact {
        @Override
        public long orderId() {
            return 0;
        }
    }

    /**
     * USD-M: a conditional order waits no longer.
     *
     * @param status what became of it, in the venue's words
     * @param orderId of the order that it placed; 0 is none
     */
    record Waited(long timeNs, long algoId, String status, long orderId) implements Fact {}

    /** A position paid funding, or got it. Position and amount are signed; a negative amount was paid. */
    record Funded(
            long timeNs,
            long transactionId,
            String account,
            String symbol,
            String position,
            String markPrice,
            String rate,
            String amount,
            String asset)
            implements Fact {
        @Override
        public long orderId() {
            return 0;
        }
    }

    /**
     * A deposit, or with a negative amount a withdrawal.
     *
     * @param isReported whether the account's owner gets an event and a history entry for it
     */
    record Transferred(
            long timeNs,
            long transactionId,
            String account,
            Market market,
            String asset,
            BigDecimal amount,
            boolean isReported)
            implements Fact {
        @Override
        public long orderId() {
            return 0;
        }

        public BigInteger units() {
            return amount.scaleByPowerOfTen(-Decimals.MONEY_EXPONENT).toBigIntegerExact();
        }
    }

    /** An account has changed a contract's margin settings. */
    record Margined(long timeNs, String account, String symbol, boolean isIsolated, long leverage) implements Fact {
        @Override
        public long orderId() {
            return 0;
        }
    }
}
