/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.mails;

import io.totemic.Totemic;
import io.totemic.examples.ExampleSystem;
import io.totemic.queue.Job;
import io.totemic.queue.QueueSettings;
import io.totemic.queue.ReplicatedQueue;
import io.totemic.queue.Schedule;
import io.totemic.queue.WorkQueue;
import java.io.IOException;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A node that queues each line of standard input as a mail, and helps to send them. One with "fail" in it fails. */
public final class MailsNode {

    private static final long SENDING_MS = 3_000;

    /** The value of a job. */
    public record Mail(String text) {}

    private MailsNode() {}

    /** Expects the number of the node. */
    public static void main(final String[] arguments) throws IOException {
        final ActorSystem<Void> system = ExampleSystem.start(Behaviors.empty(), "mails", arguments[0]);
        // A new queue begins when all three nodes have opened it, and people take their time to start them.
        final WorkQueue<Mail> mails = ReplicatedQueue.open(
                Totemic.get(system), "mails", QueueSettings.of(Mail.class).withTimeout(Duration.ofMinutes(10)));
        mails.consume(2, MailsNode::send);
        ExampleSystem.showFailure(
                mails.repeat("digest", new Mail("the digest"), Schedule.every(Duration.ofSeconds(20))));
        ExampleSystem.eachLine(system, line -> ExampleSystem.showFailure(mails.put(new Mail(line))));
    }

    private static void send(final Job<Mail> job) throws IOException, InterruptedException {
        System.out.println("sending " + job.value().text() + ", attempt " + job.attempt());
        Thread.sleep(SENDING_MS);
        if (job.value().text().contains("fail")) {
            throw new IOException("the mail server has refused it");
        }
        System.out.println("sent " + job.value().text());
    }
}
