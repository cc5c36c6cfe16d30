/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.alerts;

import io.totemic.Totemic;
import io.totemic.examples.ExampleSystem;
import io.totemic.replicated.Place;
import io.totemic.topic.From;
import io.totemic.topic.ReplicatedTopic;
import io.totemic.topic.Topic;
import io.totemic.topic.TopicListener;
import io.totemic.topic.TopicSettings;
import java.io.IOException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A node that publishes each line of standard input, such as {@code disk/db1 is full}, under its first word. It shows
 * the last 100 alerts, and then each new one.
 */
public final class AlertsNode {
    /** The value of an event. */
    public record Alert(String node, String text) {}

    private AlertsNode() {}

    /** Expects the number of the node, and perhaps the prefix of the alerts to show. */
    public static void main(final String[] arguments) throws IOException {
        final ActorSystem<Void> system = ExampleSystem.start(Behaviors.empty(), "alerts", arguments[0]);
        final Topic<Alert> alerts = ReplicatedTopic.open(
                Totemic.get(system), "alerts", TopicSettings.of(Alert.class).withMaxEvents(100));
        alerts.subscribe(From.oldest(), arguments.length > 1 ? arguments[1] : "", new TopicListener<Alert>() {
            @Override
            public void onEvent(final Place place, final String key, final Alert alert) {
                System.out.println(place + " from node " + alert.node() + ": " + alert.text());
            }

            @Override
            public void onMissed(final Place after, final Place before) {
                System.out.println("alerts between " + after + " and " + before + " are gone");
            }
        });
        ExampleSystem.eachLine(
                system,
                line -> ExampleSystem.showFailure(
                        alerts.publish(line.split(" ", 2)[0], new Alert(arguments[0], line))));
    }
}
