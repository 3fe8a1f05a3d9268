package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.process.NotThereYetException;
import io.lockstep.process.log.UsersCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UsersReplicationTest {
    @TempDir
    private Path directory;

    @Test
    void shouldNotRestoreARevokedKeyFromAMemberThatWasDown() throws IOException {
        reaching(0, 1, 2).replicate("with the key");
        reaching(1, 2).replicate("without it");

        assertThatThrownBy(() -> reaching(0).restoreIfMissing()).isInstanceOf(NotThereYetException.class);
        reaching(0, 1).restoreIfMissing();

        assertThat(directory.resolve("people")).hasContent("without it");
        reaching().restoreIfMissing(); // an edge with its file needs no member
    }

    @Test
    void shouldReplaceACopyWithAnyFlippedBit() throws IOException {
        final byte[] intact = new UsersCopy(7, "users").encode();
        for (int bit = 0; bit < intact.length * Byte.SIZE; bit++) {
            final byte[] damaged = intact.clone();
            damaged[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            assertThat(UsersCopy.decode(damaged)).isEqualTo(UsersCopy.NONE);
        }
        reaching(0, 1).replicate("users");
        Files.writeString(directory.resolve("0").resolve(UsersCopy.FILE_NAME), "damaged");

        reaching(0, 1).replicate("users");

        assertThat(UsersCopy.read(directory.resolve("0")).text()).isEqualTo("users");
    }

    private UsersReplication reaching(int... members) {
        return new UsersReplication(directory.resolve("people"), 3, copy -> {
            final List<UsersCopy> stored = new ArrayList<>();
            for (final int member : members) {
                stored.add(copy.storeIfLater(directory.resolve(Integer.toString(member))));
            }
            return stored;
        });
    }
}
