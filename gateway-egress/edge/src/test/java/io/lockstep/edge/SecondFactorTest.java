package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.zxing.ReaderException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.decoder.Decoder;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.people.Totp;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** TOTP through the API. ExpiryTest covers time steps and the lockout. */
@Tag("slow")
final class SecondFactorTest {
    private static final int QUIET_ZONE = 4;

    private static HttpResponse<String> signIn(Browser browser, String code) throws IOException, InterruptedException {
        return browser.send(
                "POST",
                "/v1/session",
                "{\"person\": \"operator\", \"password\": \"correct horse battery\""
                        + (code.isEmpty() ? "}" : ", \"code\": \"" + code + "\"}"));
    }

    private static String body(String code) {
        return "{\"code\": \"" + code + "\"}";
    }

    private static String scan(String dataUrl) throws ReaderException {
        final String svg = new String(Base64.getDecoder().decode(dataUrl.split(",", -1)[1]), StandardCharsets.UTF_8);
        final List<MatchResult> dark =
                Pattern.compile("M(\\d+) (\\d+)").matcher(svg).results().toList();
        final BitMatrix modules = new BitMatrix(Integer.parseInt(dark.getLast().group(2)) + 1 - QUIET_ZONE);
        dark.forEach(at ->
                modules.set(Integer.parseInt(at.group(1)) - QUIET_ZONE, Integer.parseInt(at.group(2)) - QUIET_ZONE));
        return new Decoder().decode(modules).getText();
    }

    /** @return the TOTP secret, then the recovery codes */
    private static List<String> enrol(Browser user) throws IOException, InterruptedException, ReaderException {
        final JsonNode enrolment =
                Json.MAPPER.readTree(user.send("POST", "/v1/second-factor", "").body());
        final String secret = enrolment.get("secret").asText();
        assertThat(scan(enrolment.get("qrCode").asText()))
                .isEqualTo("otpauth://totp/Lockstep:operator%40127.0.0.1?secret=" + secret + "&issuer=Lockstep");
        assertThat(user.send("PUT", "/v1/second-factor", body("12345")).body())
                .contains("does not match the new secret");
        final String code = Totp.code(secret, Totp.step(Instant.now()));
        final JsonNode codes = Json.MAPPER.readTree(
                user.send("PUT", "/v1/second-factor", body(code.substring(0, 3) + " " + code.substring(3)))
                        .body());
        return List.of(
                secret,
                codes.at("/recoveryCodes/0").asText(),
                codes.at("/recoveryCodes/1").asText());
    }

    @Test
    void shouldRequireACodeUntilTheFactorIsRemoved() throws IOException, InterruptedException, ReaderException {
        try (Edge edge = PlayMain.edge(new PlayCell(1_700_000_000_000_000_000L, 1), 0);
                Browser user = new Browser(edge.linkFor("operator"));
                Browser other = new Browser(edge.linkFor("operator"));
                Browser admin = new Browser(edge.linkFor("admin"))) {
            assertThat(user.send("POST", "/v1/second-factor", "").body()).contains("Set a password first");
            user.send("PUT", "/v1/password", "{\"password\": \"correct horse battery\"}");
            final List<String> secrets = enrol(user);
            assertThat(user.get("/v1/session").body()).contains("\"hasSecondFactor\":true");
            assertThat(other.get("/v1/session").statusCode())
                    .as("another session")
                    .isEqualTo(401);
            assertThat(user.send("POST", "/v1/second-factor", "").statusCode()).isEqualTo(409);

            assertThat(signIn(other, "").body()).contains("/problems/code-required", "\"status\":401");
            assertThat(signIn(other, "abc").body()).contains("wrong or was already used");
            assertThat(signIn(other, Totp.code(secrets.get(0), Totp.step(Instant.now()) + 1))
                            .statusCode())
                    .isEqualTo(201);
            assertThat(signIn(other, secrets.get(1).toLowerCase(Locale.ROOT)).statusCode())
                    .isEqualTo(201);

            assertThat(user.send("POST", "/v1/second-factor/removal", body(secrets.get(1)))
                            .statusCode())
                    .isEqualTo(401);
            assertThat(user.send("POST", "/v1/second-factor/removal", body(secrets.get(2)))
                            .statusCode())
                    .isEqualTo(204);
            assertThat(signIn(other, "").statusCode()).isEqualTo(201);
            assertThat(admin.get("/v1/audit").body())
                    .contains("with a password and a code")
                    .doesNotContain(secrets);

            enrol(user);
            assertThat(admin.send("DELETE", "/v1/people/operator/second-factor", "")
                            .statusCode())
                    .isEqualTo(204);
            assertThat(signIn(other, "").statusCode()).isEqualTo(201);
        }
    }
}
