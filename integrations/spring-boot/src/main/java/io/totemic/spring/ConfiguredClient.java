/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.client.ClientBuilder;
import io.totemic.client.TotemicClient;
import io.totemic.client.credentials.ClientFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Connects a client as the properties say. Errors name properties, not the methods of the builder. */
final class ConfiguredClient {
    private ConfiguredClient() {}

    static TotemicClient connect(final TotemicProperties properties) {
        if (!properties.peers().isEmpty()
                || properties.dns().name() != null
                || properties.cluster().keySet().stream().anyMatch(key -> key.startsWith("nodelist"))) {
            throw new IllegalStateException("set either totemic."
                    + (properties.servers().isEmpty() ? "client-folder" : "servers")
                    + " for a client, or totemic.peers," + " totemic.dns.name or a nodelist for a node, but not both");
        }
        final Optional<ClientFolder> folder = Optional.ofNullable(properties.clientFolder())
                .filter(path -> !path.isEmpty())
                .map(path -> new ClientFolder(Path.of(path)));
        final long tokens = Stream.of(properties.tokenFile(), properties.token())
                .filter(Objects::nonNull)
                .count();
        if (tokens > 1 || (tokens == 0 && folder.isEmpty())) {
            throw new IllegalStateException("totemic.servers needs either totemic.token-file or totemic.token");
        }
        final ClientBuilder builder = (properties.servers().isEmpty()
                        ? apply("client-folder", folder.orElseThrow(), files -> builderFor(files.servers()))
                        : apply("servers", properties.servers(), ConfiguredClient::builderFor))
                .orElseThrow();
        if (folder.isPresent() && tokens == 0) {
            apply("client-folder", folder.get().tokenFile(), builder::tokenFile);
        }
        if (folder.isPresent() && properties.caFile() == null) {
            apply("client-folder", folder.get().caFile(), builder::caFile);
        }
        apply("token-file", properties.tokenFile(), file -> builder.tokenFile(Path.of(file)));
        apply("token", properties.token(), builder::token);
        apply("ca-file", properties.caFile(), file -> builder.caFile(Path.of(file)));
        apply("timeout", properties.timeout(), builder::timeout);
        apply("prefix", properties.prefix(), builder::prefix);
        apply("client-name", properties.clientName(), builder::name);
        apply("session-timeout", properties.sessionTimeout(), builder::sessionTimeout);
        return builder.connect();
    }

    private static ClientBuilder builderFor(final List<String> servers) {
        return TotemicClient.builder(servers.toArray(String[]::new));
    }

    private static <T> Optional<ClientBuilder> apply(
            final String property, final T value, final Function<T, ClientBuilder> setter) {
        try {
            return Optional.ofNullable(value).map(setter);
        } catch (final IllegalArgumentException e) {
            throw new IllegalStateException("totemic." + property + ": " + e.getMessage(), e);
        }
    }
}
