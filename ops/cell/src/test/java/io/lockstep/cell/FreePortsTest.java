package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.cell.deploy.Layout;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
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
}
