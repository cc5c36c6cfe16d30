/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.chat;

import io.totemic.Totemic;
import io.totemic.examples.ExampleSystem;
import java.io.IOException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A terminal of the chat. Says each line of standard input, and leaves at the end of the input. */
public final class ChatNode {

    private ChatNode() {}

    /** Expects the number of the node and a name. */
    public static void main(final String[] arguments) throws IOException {
        final String name = arguments.length > 1 ? arguments[1] : "node " + arguments[0];
        final ActorSystem<Chat.Command> system = ExampleSystem.start(
                Behaviors.setup(
                        context -> Chat.create(Totemic.get(context.getSystem()), "room", name, System.out::println)),
                "chat",
                arguments[0]);
        ExampleSystem.eachLine(system, line -> system.tell(new Chat.Say(line)));
    }
}
