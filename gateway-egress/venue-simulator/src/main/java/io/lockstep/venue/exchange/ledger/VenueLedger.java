package io.lockstep.venue.exchange.ledger;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The venue's own book-keeping: an append-only file of JSON lines, one line per fact, in the order in which the facts
 * happened. It is the independent truth that the engine's log is checked against, so a fact is in the file before
 * anybody is told of it. It is written but not forced to the disk: it survives the process, not the machine.
 *
 * <p>Every line has these fields:
 *
 * <ul>
 *   <li>{@code n}: the number of the line, from 1, without gaps
 *   <li>{@code timeNs}: when it happened, by the venue's clock, in nanoseconds since the Unix epoch
 *   <li>{@code fact}: which fact it is
 *   <li>{@code orderId}: the venue's number of the order request; rises, never used twice; 0 where the
 *       fact is about no order
 * </ul>
 *
 * <p>and by {@code fact}:
 *
 * <ul>
 *   <li>{@code order}: an order request arrived; one line per request, also of those that are refused. {@code account}
 *       (the API key), {@code market} (SPOT or USDM), {@code symbol}, {@code clientOrderId} (the venue's own where the
 *       request had none), {@code side}, {@code type}, {@code timeInForce}, {@code price}, {@code quantity},
 *       {@code timestamp}, {@code recvWindow}, and of USD-M {@code positionSide}, {@code reduceOnly}: text as received,
 *       empty where absent; {@code stopPrice} and {@code trailingDelta} only where there is one of them; and, only where they
 *       were sent, {@code quoteOrderQty}, {@code selfTradePreventionMode}, {@code strategyId}, {@code strategyType},
 *       {@code priceMatch} and {@code goodTillDate}
 *   <li>{@code list}: the orders {@code orderIds} depend on each other. {@code listId} (rises), {@code account},
 *       {@code symbol}, {@code contingency} (OCO or OTO), {@code clientOrderId}; their {@code accepted} lines follow
 *   <li>{@code accepted}: the matching engine took it; with {@code price} and {@code quantity} where the order left them to
 *       the book
 *   <li>{@code released}: the first order of its list was filled, and it begins
 *   <li>{@code triggered}: the price came that it waited for; only what has a stop waits
 *   <li>{@code rejected}: it never came to life. {@code code} and {@code message} of the answer
 *   <li>{@code fill}: a trade of it. {@code tradeId} (rises, never used twice), {@code price}, {@code quantity} (of this
 *       trade alone), {@code fee} (negative: a rebate), {@code feeAsset}, {@code liquidity} (MAKER or TAKER)
 *   <li>{@code amended}: its owner changed it. {@code clientOrderId}, {@code price}, {@code quantity}: what holds from here
 *       on
 *   <li>{@code cancelled}: its owner took it off. {@code cancelClientOrderId}: the id of the cancel request
 *   <li>{@code expired}: its time in force ended. {@code reason}: IOC, FOK, NO_LIQUIDITY (a market order found nobody),
 *       GTD (its date came), REDUCE_ONLY (nothing is left to reduce), LIQUIDATION, RESTART, OCO_TRIGGER (the other of its
 *       pair began), OTO_PHASE_ONE_EXPIRED (the first of its list did not fill) or REJECTED (it was released, and refused)
 *   <li>{@code conditional}: a conditional order of USD-M waits. {@code algoId} (rises), {@code account},
 *       {@code clientAlgoId}, and what it said, by the names of its parameters
 *   <li>{@code conditional-end}: it waits no longer. {@code algoId}, {@code status} (TRIGGERED, REJECTED, EXPIRED or
 *       CANCELED); {@code orderId} is that of the order it placed, or 0
 *   <li>{@code insured}: the fill before it, of an order of the venue's own ({@code autoclose-…}), was with the insurance
 *       fund. {@code account}, {@code symbol}, {@code quantity}, {@code price}, {@code markPrice}, {@code amount} (what the
 *       fund won at the mark; negative: lost), {@code asset}
 *   <li>{@code funding}: a USD-M position paid funding, or got it. {@code transactionId} (rises, never used twice; trades
 *       use numbers between), {@code account}, {@code symbol}, {@code position} (negative: short), {@code markPrice},
 *       {@code rate}, {@code amount} (negative: paid), {@code asset}
 * </ul>
 *
 * <p>After its {@code order} line an order has either one {@code rejected} line or one {@code accepted} line, then any
 * number of {@code released}, {@code triggered}, {@code fill} and {@code amended} lines, then at most one {@code cancelled} or {@code expired} line.
 */
public final class VenueLedger implements AutoCloseable {
    public static final String FILE_NAME = "venue-ledger.jsonl";

    private final Path file;
    private final @Nullable FileChannel channel;
    private final ByteArrayOutputStream uncommitted = new ByteArrayOutputStream();
    private long lines;
    private long cutBytes;
    private long committedBytes;
    private volatile long latestNs;

    private VenueLedger(Path file, @Nullable FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /** One that counts facts and keeps none: of a venue that ends with the process, like a backtest's. */
    public static VenueLedger unwritten() {
        return new VenueLedger(Path.of(FILE_NAME), null);
    }

    /**
     * Opens a ledger, or begins one, and reads back what it holds.
     *
     * @param reader is told every fact after the mark
     * @throws IOException where the file cannot be read, is another venue's at the moment, or holds a line that is none
     */
    public static VenueLedger open(Path file, LedgerReader.Mark from, Consumer<Fact> reader) throws IOException {
        final Path directory = file.toAbsolutePath().getParent();
        if (directory != null) {
            Files.createDirectories(directory);
        }
        final FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        boolean isOpen = false;
        try {
            lock(file, channel);
            final VenueLedger ledger = new VenueLedger(file, channel);
            ledger.readBack(channel, from, reader);
            isOpen = true;
            return ledger;
        } finally {
            if (!isOpen) {
                channel.close();
            }
        }
    }

    private static void lock(Path file, FileChannel channel) throws IOException {
        boolean isLocked;
        try {
            isLocked = channel.tryLock() != null;
        } catch (OverlappingFileLockException _) {
            isLocked = false;
        }
        if (!isLocked) {
            throw new IOException(file + " is in use by another paper venue: stop it, or use another data-dir");
        }
    }

    /** A last line without its end was being written when the venue died: nobody was told of it, so it goes. */
    private void readBack(FileChannel channel, LedgerReader.Mark from, Consumer<Fact> reader) throws IOException {
        final LedgerReader.Mark end = LedgerReader.read(file, from, Long.MAX_VALUE, fact -> {
            latestNs = fact.timeNs();
            reader.accept(fact);
        });
        lines = end.lines();
        committedBytes = end.bytes();
        cutBytes = channel.size() - committedBytes;
        channel.truncate(committedBytes);
        channel.position(committedBytes);
    }

    /** The time of the last fact. Any thread may call it. */
    public long latestNs() {
        return latestNs;
    }

    /**
     * Puts a fact down; {@link #commit} writes it.
     *
     * @return the number of its line
     */
    public long append(Fact fact) {
        lines++;
        if (channel != null) {
            latestNs = fact.timeNs();
            uncommitted.writeBytes(FactJson.write(lines, fact));
        }
        return lines;
    }

    /** Writes what was put down: from here on it may be told. */
    public void commit() {
        if (channel == null || uncommitted.size() == 0) {
            return;
        }
        final ByteBuffer bytes = ByteBuffer.wrap(uncommitted.toByteArray());
        try {
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException("the ledger cannot be written: " + file, failure);
        }
        committedBytes += uncommitted.size();
        uncommitted.reset();
    }

    public Path file() {
        return file;
    }

    /** How long the file is. */
    public long committedBytes() {
        return committedBytes;
    }

    /** Lines in the file and on their way there. */
    public long lines() {
        return lines;
    }

    /** How many bytes of a cut last line were dropped on opening; 0 is the rule. */
    public long cutBytes() {
        return cutBytes;
    }

    @Override
    public void close() throws IOException {
        commit();
        if (channel != null) {
            channel.close();
        }
    }
}
