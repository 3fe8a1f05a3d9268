package io.lockstep.gatewayegress.venue.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.ClientOrderId;
import io.lockstep.gatewayegress.venue.ParameterSink;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

final class JsonRequestTest {
    private static final byte[] SECRET = "secret".getBytes(StandardCharsets.US_ASCII);
    private static final List<String> TEXTS = List.of("", "BUY", "币安人生USDT", "é", "x".repeat(500));

    private final JsonRequest request = new JsonRequest();

    @Test
    void shouldWriteOnlyTimesAndOrderIdsAsNumbers() {
        final ParameterSink params = request;
        params.putNumber("timestamp", 1_700_000_000_000L);
        params.putNumber("recvWindow", 2_000);
        params.put("orderId", "7");
        params.putDecimal("quantity", 200, -5);
        params.putClientOrderId("newClientOrderId", new ClientOrderId(1, 0, 36, 2));
        assertThat(request.json(5, "order.place").toString())
                .isEqualTo(
                        "{\"id\":\"5\",\"method\":\"order.place\",\"params\":{\"timestamp\":1700000000000,"
                                + "\"recvWindow\":2000,\"orderId\":7,\"quantity\":\"0.002\",\"newClientOrderId\":\"L-1-0-10-2\"}}");
    }

    /** One instance builds all requests, so anything left over from an earlier one would show. */
    @Test
    void shouldAgreeWithTheJdkOnRandomRequests() throws GeneralSecurityException {
        final RequestSigner signer = RequestSigner.hmac(SECRET);
        final Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(SECRET, "HmacSHA256"));
        final Random random = new Random(1);
        final List<String> names =
                new ArrayList<>(IntStream.range(0, 40).mapToObj(i -> "p" + i).toList());
        for (long id = 0; id < 3_000; id++) {
            final Map<String, String> expected = new LinkedHashMap<>();
            Collections.shuffle(names, random);
            request.clear();
            names.subList(0, random.nextInt(names.size())).forEach(name -> expected.put(name, putRandom(name, random)));
            request.sign(signer);
            final String payload = new TreeMap<>(expected)
                    .entrySet().stream().map(Object::toString).collect(Collectors.joining("&"));
            expected.put("signature", HexFormat.of().formatHex(mac.doFinal(payload.getBytes(StandardCharsets.UTF_8))));
            assertThat(request.json(id, "m").toString())
                    .isEqualTo(expected.entrySet().stream()
                            .map(each -> "\"" + each.getKey() + "\":\"" + each.getValue() + "\"")
                            .collect(Collectors.joining(
                                    ",", "{\"id\":\"" + id + "\",\"method\":\"m\",\"params\":{", "}}")));
        }
    }

    /** Returns the text that the value must have. */
    private String putRandom(String name, Random random) {
        final long number = random.nextLong() >> random.nextInt(Long.SIZE);
        return switch (random.nextInt(4)) {
            case 0 -> {
                final String text = TEXTS.get(random.nextInt(TEXTS.size()));
                request.put(name, text);
                yield text;
            }
            case 1 -> {
                final long orderId = number < 0 ? ~number : number;
                final ClientOrderId id =
                        new ClientOrderId(random.nextInt(1_296), random.nextInt(65_536), orderId, random.nextInt(40));
                request.putClientOrderId(name, id);
                yield "L-" + Integer.toString(id.cell(), 36) + "-" + Integer.toString(id.shardId(), 36) + "-"
                        + Long.toString(orderId, 36) + "-" + Integer.toString(id.attempt(), 36);
            }
            default -> {
                final long value = number * Math.powExact(10L, random.nextInt(4));
                final int exponent = random.nextInt(-22, 5);
                request.putDecimal(name, value, exponent);
                yield BigDecimal.valueOf(value, -exponent).stripTrailingZeros().toPlainString();
            }
        };
    }
}
