package io.lockstep.gatewayingress.command;

import java.io.Console;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** An operator's consent to what one command line does. It is requested at most once. */
public final class Confirmation {
    private static final long TIMEOUT_MINUTES = 10;

    public enum Answer {
        YES,
        NO,
        /** There is no terminal. */
        UNAVAILABLE
    }

    private final Function<String, Answer> prompt;
    private Answer answer = Answer.UNAVAILABLE;

    public Confirmation(Function<String, Answer> prompt) {
        this.prompt = prompt;
    }

    /** @param isGiven whether the command line has {@code --yes} */
    static Confirmation atTerminal(boolean isGiven) {
        return new Confirmation(isGiven ? _ -> Answer.YES : Confirmation::read);
    }

    static Confirmation unavailable() {
        return new Confirmation(_ -> Answer.UNAVAILABLE);
    }

    Answer ask(String question, Desk desk) {
        if (answer == Answer.UNAVAILABLE) {
            final CompletableFuture<Answer> reply = CompletableFuture.supplyAsync(
                            () -> prompt.apply(question), Thread::startVirtualThread)
                    .completeOnTimeout(Answer.NO, TIMEOUT_MINUTES, TimeUnit.MINUTES);
            answer = desk.keepAliveUntil(reply);
        }
        return answer;
    }

    @SuppressWarnings("SystemConsoleNull") // JDK 25 returns null again without a terminal
    private static Answer read(String question) {
        final Console console = System.console();
        if (console == null || !console.isTerminal()) {
            return Answer.UNAVAILABLE;
        }
        final String line = console.readLine("%s [y/N] ", question);
        return line != null && line.strip().matches("(?i)y|yes") ? Answer.YES : Answer.NO;
    }
}
