package io.lockstep.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.util.List;

/**
 * The JVM that trains the AOT cache of the core class path: see {@code ops/launcher/jvm.sh}. It starts the programs that its
 * standard input requests, copies other lines to its output, and exits at the end of the input.
 */
public final class TrainingHost {
    private static final String SEPARATOR = "\t";
    private static final String START = "start" + SEPARATOR;

    private TrainingHost() {}

    /** The line of input that starts a program. */
    public static String request(String mainClass, List<String> arguments) {
        return START + mainClass + SEPARATOR + String.join(SEPARATOR, arguments);
    }

    public static void main(String[] args) throws IOException {
        final BufferedReader in = new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            if (line.startsWith(START)) {
                final List<String> words = List.of(line.split(SEPARATOR));
                Programs.start(words.get(1), words.subList(2, words.size()));
            } else {
                System.out.println(line);
            }
        }
        System.exit(0);
    }
}
