/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.people;

import io.totemic.Totemic;
import io.totemic.queue.QueueSettings;
import io.totemic.queue.ReplicatedQueue;
import io.totemic.queue.WorkQueue;
import io.totemic.roles.Redundancy;
import io.totemic.roles.Roles;
import io.totemic.topic.From;
import io.totemic.topic.ReplicatedTopic;
import io.totemic.topic.Topic;
import io.totemic.topic.TopicSettings;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;

/** What the new release of an {@link Application} adds. */
final class NewTypes {

    private final Totemic totemic;
    private final WorkQueue<String> queue;
    private final Roles roles;
    private final Set<String> heard = new ConcurrentSkipListSet<>();

    /** Each job is published as an event. */
    NewTypes(final Totemic totemic) {
        this.totemic = totemic;
        final Topic<String> topic = ReplicatedTopic.open(totemic, "done", TopicSettings.of(String.class));
        topic.subscribe(From.oldest(), "", (place, key, value) -> heard.add(value));
        queue = ReplicatedQueue.open(totemic, "jobs", QueueSettings.of(String.class));
        queue.consumeAsync(1, job -> topic.publish("", job.value()));
        roles = Roles.open(
                totemic, "shards", List.of("of " + totemic.self()), Redundancy.of(1, 0), new Roles.Listener() {});
    }

    String put(final String value) {
        return "queued at " + queue.put(value).toCompletableFuture().join();
    }

    String status() {
        // A thread that has got a token works in that term, and could not put a job once a cut has ended it.
        final boolean isActive = CompletableFuture.supplyAsync(
                        () -> roles.token("of " + totemic.self()).isPresent(), Thread::startVirtualThread)
                .join();
        return "ready " + totemic.replicas().areServing() + ", active " + isActive + ", heard " + heard;
    }
}
