package io.lockstep.marketfiles.arrow;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.apache.arrow.flatbuf.Date;
import org.apache.arrow.flatbuf.DateUnit;
import org.apache.arrow.flatbuf.Decimal;
import org.apache.arrow.flatbuf.Field;
import org.apache.arrow.flatbuf.FloatingPoint;
import org.apache.arrow.flatbuf.Int;
import org.apache.arrow.flatbuf.Precision;
import org.apache.arrow.flatbuf.Timestamp;
import org.apache.arrow.flatbuf.Type;
import org.jspecify.annotations.Nullable;

/** The values of one column in one record batch. */
@FunctionalInterface
interface ArrowColumn {
    /** Indexed by Arrow's time unit. */
    List<ChronoUnit> TIME_UNITS = List.of(ChronoUnit.SECONDS, ChronoUnit.MILLIS, ChronoUnit.MICROS, ChronoUnit.NANOS);

    int VIEW_BYTES = 16;
    int MAX_INLINE_BYTES = 12;

    @Nullable
    Object get(int row);

    /** Takes the buffers of a column that holds its values itself. */
    static ArrowColumn plain(Field field, BatchBuffers buffers) throws IOException {
        if (field.typeType() == Type.Null) {
            return _ -> null;
        }
        return withNulls(buffers.next(), values(field, buffers));
    }

    /** Takes the buffers of a column that holds indexes into a dictionary: a pandas categorical. */
    static ArrowColumn encoded(Field field, BatchBuffers buffers, ArrowColumn dictionary) throws IOException {
        final ByteBuffer validity = buffers.next();
        final ByteBuffer indexes = buffers.next();
        final Int type = field.dictionary().indexType();
        return withNulls(validity, row -> dictionary.get(Math.toIntExact(integer(indexes, type, row))));
    }

    private static ArrowColumn withNulls(ByteBuffer validity, ArrowColumn values) {
        return validity.hasRemaining() ? row -> bit(validity, row) ? values.get(row) : null : values;
    }

    private static ArrowColumn values(Field field, BatchBuffers buffers) throws IOException {
        return switch (field.typeType()) {
            case Type.Bool -> booleans(buffers.next());
            case Type.Int -> integers((Int) field.type(new Int()), buffers.next());
            case Type.FloatingPoint -> floats(field, buffers.next());
            case Type.Decimal -> decimals((Decimal) field.type(new Decimal()), buffers.next());
            case Type.Date -> dates((Date) field.type(new Date()), buffers.next());
            case Type.Timestamp -> timestamps((Timestamp) field.type(new Timestamp()), buffers.next());
            case Type.Utf8 -> strings(buffers.next(), Integer.BYTES, buffers.next());
            case Type.LargeUtf8 -> strings(buffers.next(), Long.BYTES, buffers.next());
            case Type.Utf8View -> stringViews(buffers);
            default -> throw unsupported(field, Type.name(field.typeType()));
        };
    }

    private static IOException unsupported(Field field, String type) {
        return new IOException("column " + field.name() + " has the unsupported Arrow type " + type
                + ": save the table without this column");
    }

    private static boolean bit(ByteBuffer bits, int row) {
        return (bits.get(row >>> 3) >> (row & 7) & 1) != 0;
    }

    private static ArrowColumn booleans(ByteBuffer bits) {
        return row -> bit(bits, row);
    }

    private static ArrowColumn integers(Int type, ByteBuffer data) {
        return row -> integer(data, type, row);
    }

    private static long integer(ByteBuffer data, Int type, int row) {
        final int bits = type.bitWidth();
        final long signed = switch (bits) {
            case Byte.SIZE -> data.get(row);
            case Short.SIZE -> data.getShort(row * Short.BYTES);
            case Integer.SIZE -> data.getInt(row * Integer.BYTES);
            default -> data.getLong(row * Long.BYTES);
        };
        return type.isSigned() ? signed : signed & (-1L >>> (Long.SIZE - bits));
    }

    private static ArrowColumn floats(Field field, ByteBuffer data) throws IOException {
        return switch (((FloatingPoint) field.type(new FloatingPoint())).precision()) {
            case Precision.SINGLE -> row -> data.getFloat(row * Float.BYTES);
            case Precision.DOUBLE -> row -> data.getDouble(row * Double.BYTES);
            default -> throw unsupported(field, "float16");
        };
    }

    private static ArrowColumn decimals(Decimal type, ByteBuffer data) {
        final int width = Math.clamp(type.bitWidth() / Byte.SIZE, Integer.BYTES, 4 * Long.BYTES);
        return row -> {
            final byte[] bigEndian = new byte[width];
            for (int i = 0; i < width; i++) {
                bigEndian[width - 1 - i] = data.get(row * width + i);
            }
            return new BigDecimal(new BigInteger(bigEndian), type.scale());
        };
    }

    private static ArrowColumn dates(Date type, ByteBuffer data) {
        return type.unit() == DateUnit.DAY
                ? row -> LocalDate.ofEpochDay(data.getInt(row * Integer.BYTES))
                : row -> LocalDate.ofInstant(Instant.ofEpochMilli(data.getLong(row * Long.BYTES)), ZoneOffset.UTC);
    }

    /** A timestamp without a time zone stays a local time, so that the user's zone applies to it. */
    private static ArrowColumn timestamps(Timestamp type, ByteBuffer data) {
        final ChronoUnit unit = TIME_UNITS.get(type.unit());
        final boolean hasZone = type.timezone() != null && !type.timezone().isEmpty();
        return row -> {
            final Instant time = Instant.EPOCH.plus(data.getLong(row * Long.BYTES), unit);
            return hasZone ? time : LocalDateTime.ofInstant(time, ZoneOffset.UTC);
        };
    }

    /** Offsets are little-endian and a buffer is below 2 GiB, so the first four bytes of an offset of either width are all of it. */
    private static ArrowColumn strings(ByteBuffer offsets, int offsetBytes, ByteBuffer data) {
        return row -> {
            final int begin = offsets.getInt(row * offsetBytes);
            return string(data, begin, offsets.getInt((row + 1) * offsetBytes) - begin);
        };
    }

    /** A view is a length, followed by a short string itself, or by a prefix, a buffer index and an offset. Polars writes views. */
    private static ArrowColumn stringViews(BatchBuffers buffers) throws IOException {
        final ByteBuffer views = buffers.next();
        final List<ByteBuffer> data = new ArrayList<>();
        for (int left = buffers.nextViewBufferCount(); left > 0; left--) {
            data.add(buffers.next());
        }
        return row -> {
            final int at = row * VIEW_BYTES;
            final int length = views.getInt(at);
            return length <= MAX_INLINE_BYTES
                    ? string(views, at + Integer.BYTES, length)
                    : string(
                            data.get(views.getInt(at + 2 * Integer.BYTES)),
                            views.getInt(at + 3 * Integer.BYTES),
                            length);
        };
    }

    private static String string(ByteBuffer data, int begin, int length) {
        return StandardCharsets.UTF_8.decode(data.slice(begin, length)).toString();
    }
}
