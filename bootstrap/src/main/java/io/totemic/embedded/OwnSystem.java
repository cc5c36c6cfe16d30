/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.embedded;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.totemic.annotation.InternalApi;
import io.totemic.log.NodeLoggers;
import io.totemic.node.Libraries;
import io.totemic.payload.FixedSettings;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.actor.ExtensionId;
import org.apache.pekko.actor.ExtensionIdProvider;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Creates the actor system of an embedded node beside the application's libraries, or leaves no thread behind. */
final class OwnSystem {
    private static final String MODULES = "pekko.serialization.jackson.jackson-modules";
    private static final String EXTENSIONS = "pekko.library-extensions";

    /** The system that this thread is creating. */
    private static final ThreadLocal<ExtendedActorSystem> STARTING = new ThreadLocal<>();

    private OwnSystem() {}

    /**
     * The first extension that Pekko loads. After an {@code Error} in a later one, Pekko neither ends the system nor
     * returns it, and its threads would keep the JVM alive.
     */
    @InternalApi
    public static final class Handle extends AbstractExtensionId<Handle> implements ExtensionIdProvider, Extension {
        @Override
        public ExtensionId<Handle> lookup() {
            return this;
        }

        @Override
        public Handle createExtension(final ExtendedActorSystem system) {
            STARTING.set(system);
            return this;
        }
    }

    /** Throws {@code IllegalStateException} with the remedy if the libraries do not fit. */
    static ActorSystem<Void> create(final Config config) {
        final Libraries libraries = Libraries.present();
        libraries.check();
        final List<String> extensions = new ArrayList<>(List.of(Handle.class.getName()));
        extensions.addAll(config.getStringList(EXTENSIONS));
        try {
            return ActorSystem.create(
                    Behaviors.empty(),
                    "totemic",
                    withUsableModules(config).withValue(EXTENSIONS, ConfigValueFactory.fromIterable(extensions)));
        } catch (final LinkageError e) {
            if (STARTING.get() != null) {
                STARTING.get().terminate();
            }
            throw libraries.explain(e);
        } finally {
            STARTING.remove();
        }
    }

    /** Jackson's module for Scala refuses every minor version of Jackson but its own, and Java does not need it. */
    private static Config withUsableModules(final Config config) {
        final List<String> modules = new ArrayList<>(config.getStringList(MODULES));
        if (!modules.contains(FixedSettings.SCALA_MODULE)
                || FixedSettings.scalaModule().isPresent()) {
            return config;
        }
        NodeLoggers.get("totemic.MAIN")
                .info("Jackson's module for Scala is absent or does not fit this version of Jackson, so keys and values"
                        + " cannot have types of Scala. To use them, import com.fasterxml.jackson:jackson-bom");
        modules.removeIf(FixedSettings.SCALA_MODULE::equals);
        return config.withValue(MODULES, ConfigValueFactory.fromIterable(modules));
    }
}
