package io.lockstep.python.calc;

import io.lockstep.statemachine.engine.calculation.CalculationSlot;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The frames between the pool and {@code lockstep/worker.py}, little-endian. Each has a 32-bit length, and then:
 *
 * <ul>
 *   <li>request: number, log time and time limit as 64 bits each; name and symbol, each after a length byte; the inputs as doubles
 *   <li>response: the request's number; the ordinal of the outcome's kind as a byte; the results as doubles, or the problem as UTF-8
 * </ul>
 *
 * A worker begins with a response numbered 0, once it has loaded the user's file.
 */
final class WorkerProtocol {
    static final int MAX_RESPONSE_BYTES = 64 * 1024;

    private WorkerProtocol() {}

    static ByteBuffer encode(long number, CalculationRequest request, long limitNs) {
        final byte[] name = request.name().getBytes(StandardCharsets.UTF_8);
        final byte[] symbol = request.symbol().getBytes(StandardCharsets.UTF_8);
        final int length = 3 * Long.BYTES
                + 2
                + name.length
                + symbol.length
                + Double.BYTES * request.inputs().size();
        final ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + length).order(ByteOrder.LITTLE_ENDIAN);
        frame.putInt(length).putLong(number).putLong(request.timeNs()).putLong(limitNs);
        frame.put((byte) name.length).put(name).put((byte) symbol.length).put(symbol);
        request.inputs().forEach(frame::putDouble);
        return frame.flip();
    }

    /**
     * @param received all bytes since the request, from index 0 to its position
     * @return null if the response is incomplete
     * @throws ProtocolException if the bytes are not the response to this request
     */
    static @Nullable Outcome decode(long number, ByteBuffer received) throws ProtocolException {
        final ByteBuffer frame = received.duplicate().flip().order(ByteOrder.LITTLE_ENDIAN);
        if (frame.remaining() < Integer.BYTES) {
            return null;
        }
        final int length = frame.getInt();
        if (length <= Long.BYTES || length > MAX_RESPONSE_BYTES - Integer.BYTES || length < frame.remaining()) {
            throw new ProtocolException("a frame with the invalid length " + length);
        } else if (length > frame.remaining()) {
            return null;
        } else if (frame.getLong() != number) {
            throw new ProtocolException("the response to another request");
        }
        final int kind = frame.get();
        if (kind < 0 || kind > Outcome.Kind.HUNG.ordinal()) {
            throw new ProtocolException("the unknown outcome " + kind);
        }
        return kind == Outcome.Kind.OK.ordinal()
                ? results(frame, number == 0 ? 0 : 1)
                : Outcome.failure(
                        Outcome.Kind.values()[kind],
                        StandardCharsets.UTF_8.decode(frame).toString());
    }

    private static Outcome results(ByteBuffer frame, int min) throws ProtocolException {
        final List<Double> results = new ArrayList<>();
        while (frame.remaining() >= Double.BYTES) {
            results.add(frame.getDouble());
        }
        if (frame.hasRemaining()
                || results.size() < min
                || results.size() > CalculationSlot.MAX_RESULTS
                || !results.stream().allMatch(Double::isFinite)) {
            throw new ProtocolException("results that are not 1 to " + CalculationSlot.MAX_RESULTS + " finite numbers");
        }
        return new Outcome(Outcome.Kind.OK, results, "");
    }
}
