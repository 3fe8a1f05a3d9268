package io.lockstep.process.secrets;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;

final class VaultPathFuzzTest {
    @FuzzTest
    void shouldParseOrReject(byte[] bytes) {
        SecretsTest.checkReference(new String(bytes, StandardCharsets.UTF_8));
    }
}
