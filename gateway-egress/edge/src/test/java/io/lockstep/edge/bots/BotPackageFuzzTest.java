package io.lockstep.edge.bots;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;

final class BotPackageFuzzTest {
    @FuzzTest
    void shouldReadOrReject(byte[] bytes) throws IOException {
        BotPackageTest.check(bytes);
    }
}
