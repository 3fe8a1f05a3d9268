package io.lockstep.strategies;

import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.strategies.check.PortfolioJars;
import io.lockstep.strategies.steps.StepCounting;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.constant.ClassDesc;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Enumeration;
import java.util.HexFormat;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/** The classes of a jar, read whole: what becomes of the file later does not matter. */
final class JarClasses extends ClassLoader {
    private static final String SUFFIX = ".class";
    private static final int MOST_BYTES = 64 << 20;
    private static final int VERSION_DIGITS = 8;

    private final NavigableMap<String, byte[]> classes;
    private final StepCounting steps;
    private final boolean usesPortfolioApi;

    private JarClasses(NavigableMap<String, byte[]> classes) {
        super(JarClasses.class.getClassLoader());
        this.classes = classes;
        usesPortfolioApi = PortfolioJars.usesApi(classes.values());
        steps = new StepCounting(this::open, classes::containsKey);
    }

    /** Another loader of the same classes, with its own static fields. */
    JarClasses fresh() {
        return new JarClasses(classes);
    }

    /** A class of the jar or of what it uses, to be looked at. */
    private @Nullable InputStream open(ClassDesc type) {
        final String name =
                type.packageName().isEmpty() ? type.displayName() : type.packageName() + "." + type.displayName();
        final byte[] content = classes.get(name);
        return content == null
                ? getParent().getResourceAsStream(name.replace('.', '/') + SUFFIX)
                : new ByteArrayInputStream(content);
    }

    static JarClasses read(Path jar) {
        if (!Files.isRegularFile(jar)) {
            throw new StrategyJarException(
                    Files.isDirectory(jar) ? jar + " is a directory, not a jar" : "there is no file " + jar);
        }
        final NavigableMap<String, byte[]> classes = new TreeMap<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            int bytes = 0;
            final Enumeration<? extends ZipEntry> entries = zip.entries();
            while (entries.hasMoreElements()) {
                final ZipEntry entry = entries.nextElement();
                if (isClass(entry.getName())) {
                    final byte[] content = read(zip, entry, MOST_BYTES - bytes);
                    bytes += content.length;
                    classes.put(className(entry.getName()), content);
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new StrategyJarException(jar + " cannot be read as a jar: " + e.getMessage(), e);
        }
        return new JarClasses(classes);
    }

    private static byte[] read(ZipFile zip, ZipEntry entry, int most) throws IOException {
        try (InputStream in = zip.getInputStream(entry)) {
            final byte[] content = in.readNBytes(most + 1);
            if (content.length > most) {
                throw new IOException("the jar's classes are larger than " + (MOST_BYTES >> 20) + " MB");
            }
            return content;
        }
    }

    /** What a jar holds for other Java versions is not loaded, nor what was packed with it of the engine. */
    private static boolean isClass(String entry) {
        return entry.endsWith(SUFFIX)
                && !entry.startsWith("META-INF/")
                && !entry.endsWith("module-info.class")
                && !isOfEngine(entry);
    }

    private static boolean isOfEngine(String entry) {
        return (entry.startsWith("io/lockstep/") || entry.startsWith("org/agrona/"))
                && Strategy.class.getClassLoader().getResource(entry) != null;
    }

    private static String className(String entry) {
        return entry.substring(0, entry.length() - SUFFIX.length()).replace('/', '.');
    }

    /** By name, with the bytes of each. */
    SortedMap<String, byte[]> classes() {
        return classes;
    }

    byte[] toJar() throws IOException {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (JarOutputStream entries = new JarOutputStream(out)) {
            for (final Map.Entry<String, byte[]> type : classes.entrySet()) {
                entries.putNextEntry(new JarEntry(type.getKey().replace('.', '/') + SUFFIX));
                entries.write(type.getValue());
                entries.closeEntry();
            }
        }
        return out.toByteArray();
    }

    /** Of names and bytes, not of the file: building the same again gives the same. */
    String version() {
        try {
            final MessageDigest digest = MessageDigest.getInstance("SHA-256");
            classes.forEach((name, content) -> {
                digest.update((name + "\n" + content.length + "\n").getBytes(StandardCharsets.UTF_8));
                digest.update(content);
            });
            return HexFormat.of().formatHex(digest.digest()).substring(0, VERSION_DIGITS);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        final byte[] content = classes.get(name);
        if (content == null) {
            throw new ClassNotFoundException(name);
        }
        final byte[] counted = steps.count(usesPortfolioApi ? PortfolioJars.withStrictMath(content) : content);
        return defineClass(name, counted, 0, counted.length);
    }
}
