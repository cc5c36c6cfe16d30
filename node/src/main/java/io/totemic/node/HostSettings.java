/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.apache.pekko.actor.ActorSystem;

/**
 * The settings of the application's actor system that {@code reference.conf} and {@link io.totemic.calls.OwnProps}
 * cannot keep away from the node.
 */
final class HostSettings {
    private static final String OWN_CLASSES = "io.totemic.";
    private static final String EXEMPT = "pekko.actor.no-serialization-verification-needed-class-prefix";
    private static final Duration TICK_MAX = Duration.ofMillis(100);

    private HostSettings() {}

    /**
     * Keeps {@code serialize-messages} from the messages of the node, which never leave the JVM. Our
     * {@code reference.conf} cannot do that: Pekko's own file replaces the list, if it comes first on the class path.
     *
     * @throws IllegalStateException with the remedy, if this version of Pekko does not allow it
     */
    static void exemptFromSerialization(final ActorSystem.Settings settings) {
        final var exempt = settings.NoSerializationVerificationNeededClassPrefix();
        if (!settings.SerializeAllMessages() || exempt.contains(OWN_CLASSES)) {
            return;
        }
        try {
            final Field field =
                    ActorSystem.Settings.class.getDeclaredField("NoSerializationVerificationNeededClassPrefix");
            field.setAccessible(true);
            field.set(settings, exempt.incl(OWN_CLASSES));
        } catch (final ReflectiveOperationException | RuntimeException refused) {
            throw new IllegalStateException(
                    "pekko.actor.serialize-messages is on: set " + EXEMPT + " += \"" + OWN_CLASSES + "\"", refused);
        }
    }

    /** A sentence for each setting that can still harm the node, with its remedy. */
    static List<String> warningsOf(final Config config) {
        final List<String> warnings = new ArrayList<>();
        if (config.getString("pekko.actor.typed.default-mailbox.mailbox-type").contains("Bounded")) {
            warnings.add("The default mailbox of typed actors has a bound, and drops messages beyond it. Spawn the"
                    + " behaviours of Totemic, and listeners that must miss nothing, with"
                    + " MailboxSelector.fromConfig(\"totemic.mailbox\")");
        }
        new TreeMap<>(config.getObject("pekko.actor.deployment")).forEach((path, value) -> {
            if (path.matches("(/\\*\\*?)+")
                    && value instanceof ConfigObject deployment
                    && (deployment.containsKey("mailbox") || deployment.containsKey("router"))) {
                warnings.add("pekko.actor.deployment.\"" + path + "\" also gives actors of Totemic another mailbox or a"
                        + " router: name the actors of your application instead");
            }
        });
        final Duration tick = config.getDuration("pekko.scheduler.tick-duration");
        if (tick.compareTo(TICK_MAX) > 0) {
            warnings.add(
                    "pekko.scheduler.tick-duration is " + tick.toMillis() + " ms, and locks, lifetimes and jobs can be"
                            + " late by as much at each step: set it to at most " + TICK_MAX.toMillis() + " ms");
        }
        return warnings;
    }
}
