/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.map.core.MapState;
import io.totemic.map.data.Bytes;
import io.totemic.queue.core.QueueState;
import io.totemic.spi.AppliedEntry;
import io.totemic.spi.StateTypes;
import io.totemic.topic.core.TopicCommand;
import io.totemic.topic.core.TopicResult;
import io.totemic.topic.data.StoredEvent;
import java.util.function.Supplier;

/** Puts what an entry has done to one replicated state into the timeline. A line is made only if somebody reads it. */
final class StateLines {

    private final RunLog log;
    private final DeadJobs jobs;
    private final String title;
    private final String name;
    private final boolean isOfUser;

    StateLines(final RunLog log, final DeadJobs jobs, final String group, final boolean isOfUser) {
        this.log = log;
        this.jobs = jobs;
        this.isOfUser = isOfUser;
        title = StateTypes.titleOf(group);
        name = StateTypes.kindOf(group).nameOf(group);
    }

    /** Called for the first replica that applies the entry. */
    void add(final AppliedEntry entry) {
        final EntryLines lines = new EntryLines(log, title, entry);
        if (entry.before() instanceof MapState before && entry.after() instanceof MapState after) {
            MapLines.add(lines, before, after);
        } else if (entry.before() instanceof QueueState before && entry.after() instanceof QueueState after) {
            QueueLines.add(lines, before, after).forEach(dead -> jobs.onDead(name, dead));
            jobs.onState(name, after);
        } else if (entry.command() instanceof TopicCommand.Publish publish) {
            addPublished(lines, publish);
        } else if (isOfUser && entry.command() != null) {
            final Object command = entry.command();
            final Object result = entry.result();
            lines.add(() -> "executes " + Words.ofObject(command) + ", result " + Words.ofObject(result));
        }
    }

    private static void addPublished(final EntryLines lines, final TopicCommand.Publish publish) {
        final Bytes key = publish.key();
        final Supplier<String> value = Words.later(publish.value());
        final Supplier<String> event = () -> ", key " + Words.text(StoredEvent.textOf(key)) + " = " + value.get();
        switch (lines.entry().result()) {
            case TopicResult.Accepted accepted -> lines.add(() -> "publishes event " + accepted.end() + event.get());
            case TopicResult.Full _ ->
                lines.add(() -> "REFUSED: publishes an event" + event.get() + ", but the topic is full");
            case null, default -> {}
        }
    }
}
