/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.junit.jupiter.api.Test;

final class FailedStartTest {
    private static final CompletableFuture<ExtendedActorSystem> SYSTEM = new CompletableFuture<>();

    /** Fails as a library does that was built for another version of its dependency. */
    public static final class Mismatch extends AbstractExtensionId<Mismatch> implements Extension {
        @Override
        public Mismatch createExtension(final ExtendedActorSystem system) {
            SYSTEM.complete(system);
            throw new NoSuchMethodError("Library.gone()");
        }
    }

    @Test
    void shouldExplainAMissingMethodAndEndTheActorSystem() throws Exception {
        assertThatThrownBy(() -> EmbeddedNode.startAlone(
                        ConfigFactory.parseString("pekko.library-extensions += \"" + Mismatch.class.getName() + "\"")))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("Library.gone()", "jackson-databind 2.", "table of versions");
        assertThat(SYSTEM.join().getWhenTerminated().toCompletableFuture().get(30, TimeUnit.SECONDS))
                .isNotNull();
    }
}
