package io.lockstep.cell.deploy;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Asks a person. Without a terminal, each answer is a line of standard input. */
public final class Prompt {
    private final @Nullable Console terminal;
    private final BufferedReader in;
    private final Consumer<String> out;

    private Prompt(@Nullable Console terminal, Reader in, Consumer<String> out) {
        this.terminal = terminal;
        this.in = new BufferedReader(in);
        this.out = out;
    }

    @SuppressWarnings("SystemConsoleNull") // it is null without a terminal
    public static Prompt standard(Consumer<String> out) {
        final Console console = System.console();
        return new Prompt(
                console != null && console.isTerminal() ? console : null,
                new InputStreamReader(System.in, Charset.defaultCharset()),
                out);
    }

    public boolean isTerminal() {
        return terminal != null;
    }

    /** The answer at a terminal. An empty answer, or a script, gets the default. */
    String orDefault(String question, String byDefault) throws IOException {
        final String answer =
                terminal == null ? "" : line(question + (byDefault.isEmpty() ? "" : " [" + byDefault + "]") + ":");
        return answer.isEmpty() ? byDefault : answer;
    }

    String line(String question) throws IOException {
        if (terminal != null) {
            return require(question, terminal.readLine("%s ", question));
        }
        out.accept(question);
        return require(question, in.readLine());
    }

    /** The terminal does not echo it. */
    String secret(String question) throws IOException {
        if (terminal == null) {
            return line(question);
        }
        final char[] answer = terminal.readPassword("%s ", question);
        return require(question, answer == null ? null : new String(answer));
    }

    public boolean confirms(String question) throws IOException {
        return line(question + " [y/N]").matches("(?i)y(es)?");
    }

    private static String require(String question, @Nullable String answer) throws IOException {
        if (answer == null) {
            throw new IOException("the input ended before the answer to: " + question);
        }
        return answer.strip();
    }
}
