/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.cmap.Cmap;
import io.totemic.cmap.core.CmapTracker;
import io.totemic.ipc.core.CmapMessages;
import io.totemic.ipc.core.tool.CmapLine;
import io.totemic.ipc.core.tool.CmapRequest;
import io.totemic.ipc.core.tool.ToolAnswer;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** Prints the changes of keys for {@code corosync-cmapctl -t} and {@code -T}. */
final class CmapWatch extends AbstractBehavior<CmapWatch.Command> {

    sealed interface Command {}

    private record Answered(Cmap.Answer answer) implements Command {}

    private record KeyChanged(Cmap.Changed changed) implements Command {}

    private static final int CHANGES = CmapTracker.ADD | CmapTracker.MODIFY | CmapTracker.DELETE;

    private final CmapRequest.Call call;
    private final Consumer<ToolAnswer> printer;
    private int untracked;

    static Behavior<Command> create(
            final ActorRef<Cmap.Command> cmap, final CmapRequest.Call call, final Consumer<ToolAnswer> printer) {
        return Behaviors.setup(context -> new CmapWatch(context, cmap, call, printer));
    }

    private CmapWatch(
            final ActorContext<Command> context,
            final ActorRef<Cmap.Command> cmap,
            final CmapRequest.Call call,
            final Consumer<ToolAnswer> printer) {
        super(context);
        this.call = call;
        this.printer = printer;
        untracked = call.operands().size();
        final ActorRef<Cmap.Changed> changes = context.messageAdapter(Cmap.Changed.class, KeyChanged::new);
        final ActorRef<Cmap.Answer> answers = context.messageAdapter(Cmap.Answer.class, Answered::new);
        final int prefix = call.action() == CmapRequest.Action.TRACK_PREFIX ? CmapTracker.PREFIX : 0;
        for (final String key : call.operands()) {
            cmap.tell(new Cmap.Track(CmapTool.map(call), new CmapTracker(key, CHANGES | prefix), changes, answers));
        }
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Answered.class, answered -> {
                    if (answered.answer instanceof Cmap.Refused refused) {
                        printer.accept(ToolAnswer.failed("Failed to add tracking function. Error CS_ERR_"
                                + CmapMessages.errorOf(refused.why()) + "\n"));
                        return Behaviors.stopped();
                    }
                    untracked--;
                    if (untracked == 0) {
                        printer.accept(ToolAnswer.of(call.format().isJson() ? "" : "Type \"q\" to finish\n"));
                    }
                    return this;
                })
                .onMessage(KeyChanged.class, message -> {
                    final ToolAnswer line = ToolAnswer.of(CmapLine.of(message.changed.change(), call.format()));
                    message.changed.trackers().forEach(tracker -> printer.accept(line));
                    return this;
                })
                .build();
    }
}
