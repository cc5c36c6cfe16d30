/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.people;

import io.totemic.Totemic;
import io.totemic.management.ManagementServer;
import io.totemic.management.ManagementSettings;
import io.totemic.management.access.AccessSettings;
import io.totemic.queue.QueueSettings;
import io.totemic.queue.ReplicatedQueue;
import io.totemic.topic.ReplicatedTopic;
import io.totemic.topic.TopicSettings;
import java.nio.file.Path;
import java.time.Duration;

/** Lets an {@link Application} serve {@link MailClient}s. */
final class ClientPort {
    private static final Duration VIEW_TIMEOUT = Duration.ofSeconds(2);

    private ClientPort() {}

    static String open(final Totemic totemic, final int port) {
        ReplicatedQueue.open(totemic, MailClient.QUEUE, QueueSettings.of(String.class));
        ReplicatedTopic.open(
                totemic, MailClient.TOPIC, TopicSettings.of(String.class).withMaxEvents(1_000_000));
        ManagementServer.serve(
                totemic,
                new ManagementSettings("127.0.0.1", port, VIEW_TIMEOUT, AccessSettings.READ_ONLY)
                        .withClientTokenFile(Path.of(MailClient.TOKEN_FILE)));
        return "serving";
    }
}
