/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import com.typesafe.config.ConfigFactory;
import io.totemic.Totemic;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.keeper.Keeper;
import io.totemic.lock.engine.ProxyLock;
import io.totemic.management.KeyMap;
import io.totemic.management.ManagementServer;
import io.totemic.management.ManagementSettings;
import io.totemic.management.access.AccessSettings;
import io.totemic.spi.NodeServices;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** The applications and keepers of one test, which end with it. */
final class Applications implements AfterEachCallback {

    static final String PLAIN_TOKEN = "token-of-the-clients";
    static final String LIMITED_TOKEN = "token-of-the-billing";

    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    /** {@code properties} are those below {@code totemic}, separated by blanks. */
    ConfigurableApplicationContext start(final String name, final String properties, final Class<?>... beans) {
        final ConfigurableApplicationContext context = new SpringApplicationBuilder(beans)
                .sources(TotemicAutoConfiguration.class, DisabledTotemicAutoConfiguration.class)
                .properties("spring.main.banner-mode=off", "spring.application.name=" + name)
                .run(Stream.of(properties.split(" "))
                        .map(each -> "--totemic." + each)
                        .toArray(String[]::new));
        started.push(context);
        return context;
    }

    /** Starts a keeper, and returns the property with which clients find it. */
    String startKeeper(final Path directory) throws IOException {
        final Path tokens = Files.writeString(
                Files.createTempFile(directory, "tokens", ""),
                PLAIN_TOKEN + " name=shop write=*\n" + LIMITED_TOKEN + " name=billing write=billing/ read=common/\n");
        final EmbeddedNode node = EmbeddedNode.startAlone(
                ConfigFactory.parseMap(Map.of("totemic.replicas.keep", "off", ProxyLock.EXPECTED, "on")));
        started.push(node);
        final int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        final var access = new AccessSettings(Optional.empty(), Optional.empty(), false, Optional.of(tokens));
        final Totemic totemic = node.totemic();
        final ManagementServer server = new ManagementServer(
                totemic.system(),
                totemic,
                await(NodeServices.of(totemic).startedWith()),
                KeyMap.NONE,
                ManagementSettings.at("127.0.0.1", port).withAccess(access));
        server.keepWith(Keeper.start(totemic)::keep);
        await(server.start());
        started.push(() -> await(server.stop()));
        return "servers=http://127.0.0.1:" + port;
    }

    static NodeHealth healthOf(final ConfigurableApplicationContext context) {
        return context.getBean(Backend.class)
                .health()
                .without(context.getBean(ListenerLifecycle.class).stopped());
    }

    static <T> T await(final CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    @Override
    public void afterEach(final ExtensionContext test) throws Exception {
        while (!started.isEmpty()) {
            started.pop().close();
        }
    }
}
