package io.lockstep.services;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TestPortsTest {
    /** Of 200 random ports in the range, two would be equal in more than 99.9% of all runs. */
    @Test
    void shouldNeverReturnAPortTwice() throws IOException {
        final List<Integer> ports = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            ports.add(TestPorts.reserve());
            if (i % 50 == 0) {
                System.gc(); // a reservation must outlive its lock object
            }
        }
        assertThat(ports).doesNotHaveDuplicates();
    }
}
