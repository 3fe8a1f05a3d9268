package io.lockstep.edge.store;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.zip.CRC32C;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.WriteBuffer;
import org.h2.mvstore.type.BasicDataType;
import org.h2.mvstore.type.ByteArrayDataType;

/** A row is a record's components as JSON, followed by a CRC-32C of its key and that JSON. MVStore has no checksum of its own for rows. */
final class RowCodec extends BasicDataType<byte[]> {
    static final RowCodec INSTANCE = new RowCodec();

    /** Ignores annotations, because those of the API's records flatten and omit components. */
    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .disable(MapperFeature.USE_ANNOTATIONS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .visibility(PropertyAccessor.IS_GETTER, JsonAutoDetect.Visibility.NONE)
            .defaultPropertyInclusion(
                    JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.ALWAYS))
            .addModule(new SimpleModule()
                    .addSerializer(Instant.class, ToStringSerializer.instance)
                    .addDeserializer(Instant.class, new JsonDeserializer<>() {
                        @Override
                        public Instant deserialize(JsonParser parser, DeserializationContext context)
                                throws IOException {
                            return Instant.parse(parser.getText());
                        }
                    }))
            .build();

    private RowCodec() {}

    static JavaType type(Class<?> type, Class<?>... parameters) {
        return parameters.length == 0
                ? MAPPER.constructType(type)
                : MAPPER.getTypeFactory().constructParametricType(type, parameters);
    }

    static byte[] encode(long key, Object value) {
        try {
            final byte[] json = MAPPER.writeValueAsBytes(value);
            return ByteBuffer.allocate(json.length + Integer.BYTES)
                    .put(json)
                    .putInt(checksum(key, json, json.length))
                    .array();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @SuppressWarnings("TypeParameterUnusedInFormals") // the JavaType stands for T
    static <T> T decode(long key, byte[] row, JavaType type) {
        final int length = row.length - Integer.BYTES;
        if (ByteBuffer.wrap(row).getInt(length) != checksum(key, row, length)) {
            throw new IllegalStateException("the checksum of row " + key + " does not match");
        }
        try {
            return MAPPER.readValue(row, 0, length, type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int checksum(long key, byte[] json, int length) {
        final CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(Long.BYTES).putLong(key).array());
        crc.update(json, 0, length);
        return (int) crc.getValue();
    }

    @Override
    public int getMemory(byte[] row) {
        return row.length;
    }

    @Override
    public void write(WriteBuffer buffer, byte[] row) {
        ByteArrayDataType.INSTANCE.write(buffer, row);
    }

    /** Checks the length first, so that a damaged one cannot exhaust the heap. */
    @Override
    public byte[] read(ByteBuffer buffer) {
        if (DataUtils.readVarInt(buffer.duplicate()) > buffer.remaining()) {
            throw new IllegalStateException("a row is longer than its page");
        }
        return ByteArrayDataType.INSTANCE.read(buffer);
    }

    @Override
    public byte[][] createStorage(int size) {
        return new byte[size][];
    }
}
