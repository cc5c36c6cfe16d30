/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import java.net.DatagramSocket;
import java.nio.file.Path;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A real cluster of one node. */
final class LoneNode implements AutoCloseable {
    private final ActorSystem<Void> system;

    LoneNode(final Path directory) throws Exception {
        this(directory, "");
    }

    /** With settings that replace or extend those. */
    LoneNode(final Path directory, final String settings) throws Exception {
        final int port;
        try (DatagramSocket socket = new DatagramSocket(0)) {
            port = socket.getLocalPort();
        }
        system = ActorSystem.create(
                Behaviors.empty(),
                "stored",
                ConfigFactory.parseString(
                                """
                totemic { node-id = 1, last-will = off }
                totemic.cluster {
                  totem { cluster_name = stored, secauth = off, interface.mcastport = %d }
                  system.state_dir = %s
                  nodelist.node = [{ nodeid = 1, ring0_addr = "127.0.0.1" }]
                }""".formatted(port, ConfigUtil.quoteString(directory.toString())) + "\n" + settings)
                        .withFallback(ConfigFactory.load())
                        .resolve());
        get(totemic().start());
    }

    Totemic totemic() {
        return Totemic.get(system);
    }

    static <T> T get(final CompletionStage<T> stage) {
        return stage.toCompletableFuture().orTimeout(30, TimeUnit.SECONDS).join();
    }

    @Override
    public void close() {
        system.terminate();
        get(system.getWhenTerminated());
    }
}
