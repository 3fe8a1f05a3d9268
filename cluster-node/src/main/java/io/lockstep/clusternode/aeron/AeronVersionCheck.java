package io.lockstep.clusternode.aeron;

import io.aeron.AeronVersion;
import io.aeron.archive.ArchiveVersion;
import io.aeron.cluster.ConsensusModuleVersion;
import io.aeron.driver.MediaDriverVersion;
import java.io.IOException;
import java.util.List;

/** Stops a member from starting on an Aeron version that this package was not verified against. */
public final class AeronVersionCheck {
    /** The build's enforcer rule names the same version. */
    static final String SUPPORTED = "1.51.0";

    private AeronVersionCheck() {}

    /** Reads the versions through methods: the compiler would inline the constants. */
    public static void requireSupported() throws IOException {
        requireSupported(List.of(
                new AeronVersion().toString(),
                new MediaDriverVersion().toString(),
                new ArchiveVersion().toString(),
                new ConsensusModuleVersion().toString()));
    }

    static void requireSupported(List<String> versions) throws IOException {
        for (String version : versions) {
            if (!version.equals(SUPPORTED)) {
                throw new IOException(
                        "Aeron " + version + " is on the class path, but the election guards require Aeron " + SUPPORTED
                                + ". Restore the libraries of this build, or follow ops/docs/development/aeron.md to upgrade");
            }
        }
    }
}
