package io.lockstep.simulation.harm;

import io.lockstep.codecs.outbox.PostedDecoder;
import io.lockstep.codecs.outbox.PostingReason;
import io.lockstep.simulation.stops.Message;
import io.lockstep.statemachine.engine.EngineState;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.jspecify.annotations.Nullable;

/**
 * The timers of a log entry or its message, with their outputs and the state after them.
 *
 * @param input null for timers, and for a message that was rejected or repeated
 * @param isChecked false below the behaviour level from which outcomes are checked, and while a level is raised
 */
public record Step(@Nullable Message input, List<Message> outputs, EngineState state, boolean isChecked) {
    public <D extends MessageDecoderFlyweight> void onInput(D decoder, Consumer<D> action) {
        if (input != null && input.template() == decoder.sbeTemplateId()) {
            action.accept(input.as(decoder));
        }
    }

    public <D extends MessageDecoderFlyweight> void onOutputs(D decoder, Consumer<D> action) {
        for (Message output : outputs) {
            if (output.template() == decoder.sbeTemplateId()) {
                action.accept(output.as(decoder));
            }
        }
    }

    public <D extends MessageDecoderFlyweight> Optional<D> output(D decoder, Predicate<D> condition) {
        return outputs.stream()
                .filter(each -> each.template() == decoder.sbeTemplateId())
                .map(each -> each.as(decoder))
                .filter(condition)
                .findFirst();
    }

    public boolean posts(PostingReason reason) {
        return output(new PostedDecoder(), each -> each.reason() == reason).isPresent();
    }
}
