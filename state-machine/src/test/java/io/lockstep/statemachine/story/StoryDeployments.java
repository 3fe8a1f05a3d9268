package io.lockstep.statemachine.story;

import io.lockstep.codecs.log.BotDeploymentChangedEncoder;
import io.lockstep.codecs.log.DeploymentAction;

/** The story keyword {@code deploy BOT ACTION [ARGUMENT]}. */
final class StoryDeployments {
    private final StoryWorld world;

    StoryDeployments(StoryWorld world) {
        this.world = world;
    }

    /** Returns whether the line is this keyword. */
    boolean execute(String[] w) {
        if (!w[0].equals("deploy")) {
            return false;
        }
        final DeploymentAction action = DeploymentAction.valueOf(w[2]);
        final String argument = w.length > 3 ? w[3] : "";
        final BotDeploymentChangedEncoder change = world.log()
                .begin(new BotDeploymentChangedEncoder())
                .action(action)
                .bot(w[1])
                .digest(action == DeploymentAction.PUSH ? argument.repeat(64) : "")
                .runner(action == DeploymentAction.START ? argument : "")
                .botVersion(action == DeploymentAction.SELECT ? Integer.parseInt(argument) : 0);
        world.log().send(world.as(StoryWorld.OPERATOR), change);
        return true;
    }
}
