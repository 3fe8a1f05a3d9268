package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.cell.deploy.Layout;
import io.lockstep.codecs.FreePorts;
import io.lockstep.services.Programs;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FreePortsTest {
    @Test
    void shouldReserveTheBlockOfEveryCell() throws IOException {
        final int basePort = FreePorts.findForCells(3);

        for (int cell = 1; cell <= 3; cell++) {
            final int lastPort = basePort + cell * Layout.PORTS - 1;
            assertThatThrownBy(() -> new ServerSocket(lastPort, 1, InetAddress.getLoopbackAddress()).close())
                    .isInstanceOf(BindException.class);
        }
    }

    @Test
    void shouldNeverReturnAServersPortTwice() throws IOException {
        final List<Integer> ports = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            final int count = 1 + i % 3;
            final int first = FreePorts.reserve(count);
            IntStream.range(first, first + count).forEach(ports::add);
        }
        assertThat(ports).doesNotHaveDuplicates();
    }

    @Test
    void shouldKeepUnboundPortsFromAnotherProcess() throws IOException {
        final List<String> ours = Allocator.blocks();
        System.gc(); // a reservation must outlive a collection
        final String theirs = Programs.run(ChildProcess.command("-Xmx64m", Allocator.class.getName(), List.of()), "");
        assertThat(theirs.lines().filter(line -> line.startsWith("block ")))
                .hasSize(2)
                .doesNotContainAnyElementsOf(ours);
    }

    static final class Allocator {
        private Allocator() {}

        static List<String> blocks() throws IOException {
            return List.of(
                    "block " + FreePorts.findForCells(1) / Layout.PORTS,
                    "block " + FreePorts.reserve(1) / Layout.PORTS);
        }

        public static void main(String[] arguments) throws IOException {
            blocks().forEach(System.out::println);
        }
    }
}
