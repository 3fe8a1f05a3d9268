package io.lockstep.bots.calc;

import io.lockstep.bots.link.CellLink;
import io.lockstep.codecs.outbox.InputRejectedDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.process.ErrorLines;
import io.lockstep.process.log.LogWriter;
import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the workers' responses to the cluster. One that is lost with a leader is not sent again: its request times out. */
final class AnswerSender implements CellLink.Protocol {
    private static final Logger LOG = LoggerFactory.getLogger(AnswerSender.class);
    private static final int MAX_QUEUED = 10_000;

    private final BlockingQueue<DirectBuffer> queue = new LinkedBlockingQueue<>(MAX_QUEUED);
    private final Consumer<Throwable> failures;
    private final ErrorLines rejections = new ErrorLines(line -> LOG.warn("{}", line));
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private volatile boolean isConnected;

    AnswerSender(Consumer<Throwable> failures) {
        this.failures = failures;
    }

    /** May be called on any thread. Without a session the queue fills, and further responses are dropped. */
    void add(DirectBuffer answer) {
        if (!queue.offer(answer)) {
            LOG.debug("a response was dropped, because the cluster is not accepting any");
        }
    }

    boolean isConnected() {
        return isConnected;
    }

    @Override
    public int poll(long nowNs, LogWriter.Ingress ingress) {
        int sent = 0;
        for (DirectBuffer next = queue.peek();
                next != null && ingress.offer(next, 0, next.capacity());
                next = queue.peek()) {
            queue.remove();
            sent++;
        }
        return sent;
    }

    @Override
    public void onMessage(DirectBuffer buffer, int offset, int length) {
        if (header.wrap(buffer, offset).templateId() == InputRejectedDecoder.TEMPLATE_ID) {
            rejections.onError(new IOException("the engine rejected a response: "
                    + new InputRejectedDecoder()
                            .wrapAndApplyHeader(buffer, offset, header)
                            .reason()));
        }
    }

    @Override
    public void onSessionOpened() {
        isConnected = true;
    }

    @Override
    public void onSessionLost() {
        isConnected = false;
    }

    @Override
    public void onNewLeader(int memberId) {}

    @Override
    public void onFailure(RuntimeException failure) {
        failures.accept(failure);
    }
}
