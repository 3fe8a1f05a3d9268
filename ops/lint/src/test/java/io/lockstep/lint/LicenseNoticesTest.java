package io.lockstep.lint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LicenseNoticesTest {
    private static final Path LICENSES = Path.of(System.getProperty("lockstep.root", "../.."), "ops/package/licenses");

    @TempDir
    private Path directory;

    @Test
    void shouldIncludeTheTermsOfEachLibraryAndTheNoticesInJars() throws IOException {
        jar("logback-core-1.6.6.jar", "ch/License.class");
        jar("zstd-jni-1.5.7-28.jar", "META-INF/NOTICE.txt");
        jar("edge-0.5.0.jar", "io/lockstep/", "io/lockstep/vendor/chart.license.txt");
        assertThat(new LicenseNotices(LICENSES).of(directory))
                .contains(
                        "QOS.ch", "Eclipse Public License - v 2.0", "Luben Karavelov", "Redistributions in binary form")
                .contains("text of META-INF/NOTICE.txt", "text of io/lockstep/vendor/chart.license.txt")
                .doesNotContain("License.class", "Bouncy Castle");
    }

    @Test
    void shouldRejectAnUnlistedLibrary() throws IOException {
        jar("agrona-extras-1.0.jar", "META-INF/LICENSE");
        assertThatThrownBy(() -> new LicenseNotices(LICENSES).of(directory))
                .hasMessageStartingWith("the license of agrona-extras-1.0.jar is unknown");
    }

    @Test
    void shouldRejectALicenseWithoutText() throws IOException {
        jar("tool-1.0.jar", "Tool.class");
        Files.writeString(directory.resolve("libraries.txt"), "Proprietary: tool\n");
        assertThatThrownBy(() -> new LicenseNotices(directory).of(directory))
                .hasMessageStartingWith("the license Proprietary is unknown");
    }

    @Test
    void shouldRejectALibraryWhoseLicenseHasChanged() throws Exception {
        jar("jna-5.0.jar", "A.class");
        final String component = "<bom><component><group>g</group><name>jna</name><version>5.0</version><licenses>"
                + "<license><id>LGPL-2.1-or-later</id></license><license>%s</license></licenses></component></bom>";
        final Path sbom = Files.writeString(directory.resolve("sbom.xml"), component.formatted("<id>Apache-2.0</id>"));
        final LicenseNotices notices = new LicenseNotices(LICENSES);
        notices.checkDeclarations(directory, sbom);

        Files.writeString(sbom, component.formatted("<name>Business Source</name>"));
        assertThatThrownBy(() -> notices.checkDeclarations(directory, sbom))
                .hasMessageStartingWith("jna-5.0.jar declares the licenses [LGPL-2.1-or-later, Business Source]");
    }

    private void jar(String name, String... entries) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(directory.resolve(name)))) {
            for (String entry : entries) {
                zip.putNextEntry(new ZipEntry(entry));
                zip.write(("text of " + entry).getBytes(StandardCharsets.UTF_8));
            }
        }
    }
}
