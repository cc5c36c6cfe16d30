/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.embedded.NodeBuilder;
import io.totemic.log.NodeLoggers;
import io.totemic.management.ManagementServer;
import io.totemic.management.ManagementSettings;
import io.totemic.management.access.AccessSettings;
import io.totemic.management.access.HttpsSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Starts a node as the properties say. Errors name properties, not the methods of the builder. */
final class ConfiguredNode {

    private static final String NODES = "totemic.cluster.nodelist.node";

    private static final String DNS = "totemic.discovery.dns.";

    private static final int DEFAULT_INITIAL_NODES = 3;

    private ConfiguredNode() {}

    static EmbeddedNode start(
            final TotemicProperties properties,
            final AloneMode alone,
            final String applicationName,
            final List<NodeBuilderCustomizer> customizers) {
        final Optional<ManagementSettings> server = serverOf(properties.http(), properties.https());
        final boolean isAlone = alone.isOn();
        if (isAlone && !alone.clusterProperties().isEmpty()) {
            NodeLoggers.get("totemic.MAIN")
                    .warn(
                            "totemic.alone outranks {}: this instance shares no lock or map",
                            String.join(", ", alone.clusterProperties()));
        } else if (isAlone) {
            NodeLoggers.get("totemic.MAIN")
                    .info("totemic.alone is set: this instance shares no lock or map, and its data ends with it");
        }
        final Config config = PropertyConfig.of(properties);
        final EmbeddedNode node = isAlone
                ? EmbeddedNode.startAlone(config.withoutPath("totemic.cluster"))
                : builderOf(properties, config, applicationName, customizers).start();
        try {
            server.ifPresent(settings -> ManagementServer.serve(node.totemic(), settings));
            return node;
        } catch (final RuntimeException e) {
            node.close();
            throw e;
        }
    }

    private static Optional<ManagementSettings> serverOf(
            final TotemicProperties.Http http, final TotemicProperties.Https https) {
        final Optional<HttpsSettings> tls = tlsOf(https);
        require(!http.writable() || http.tokenFile() != null, "totemic.http.writable needs totemic.http.token-file");
        if (http.address() == null) {
            require(http.tokenFile() == null, "totemic.http.token-file needs totemic.http.address");
            require(http.clientTokenFile() == null, "totemic.http.client-token-file needs totemic.http.address");
            require(tls.isEmpty(), "totemic.https.address needs totemic.http.address, such as 127.0.0.1:7626");
            return Optional.empty();
        }
        final Optional<Path> ofOperators = Optional.ofNullable(http.tokenFile()).map(Path::of);
        final Optional<Path> ofClients =
                Optional.ofNullable(http.clientTokenFile()).map(Path::of);
        final AccessSettings access = new AccessSettings(tls, ofOperators, http.writable(), ofClients);
        access.check();
        return Optional.of(ManagementSettings.parse(http.address()).withAccess(access));
    }

    private static Optional<HttpsSettings> tlsOf(final TotemicProperties.Https https) {
        if (https.address() == null && https.certificate() == null && https.key() == null) {
            return Optional.empty();
        }
        require(
                https.address() != null && https.certificate() != null && https.key() != null,
                "set all of totemic.https.address, totemic.https.certificate and totemic.https.key");
        final ManagementSettings address = ManagementSettings.parse(https.address());
        return Optional.of(new HttpsSettings(
                address.host(), address.port(), Path.of(https.certificate()), Path.of(https.key()), Optional.empty()));
    }

    private static NodeBuilder builderOf(
            final TotemicProperties properties,
            final Config config,
            final String applicationName,
            final List<NodeBuilderCustomizer> customizers) {
        final Config application = PropertyConfig.ofApplication();
        final Config all = config.withFallback(application)
                .withFallback(ConfigFactory.defaultReferenceUnresolved())
                .resolve();
        // A customizer may add the nodes or the key, and the builder says if none has.
        final boolean mayBeAdded = !customizers.isEmpty();
        final long sources = Stream.of(
                        !properties.peers().isEmpty(),
                        properties.dns().name() != null
                                || !all.getString(DNS + "name").isEmpty(),
                        all.hasPath(NODES))
                .filter(isSet -> isSet)
                .count();
        // Never alone by default: instances that have lost their configuration would all hold the same lock.
        require(
                sources == 1 || (sources == 0 && mayBeAdded),
                "set either totemic.peers or totemic.dns.name; or totemic.alone=true for a laptop or a test;"
                        + " or totemic.servers for a client");
        final long keys = Stream.of(properties.keyFile() != null, properties.key() != null, properties.unencrypted())
                .filter(isSet -> isSet)
                .count();
        final Config totem = all.getConfig("totemic.cluster.totem");
        require(
                keys == 1
                        || (keys == 0
                                && (mayBeAdded
                                        || Stream.of("key", "keyfile", "secauth")
                                                .anyMatch(totem::hasPath))),
                "set exactly one of totemic.key-file, totemic.key and totemic.unencrypted=true");
        final NodeBuilder builder = EmbeddedNode.builder(Objects.requireNonNullElse(
                        properties.name(),
                        totem.hasPath("cluster_name") ? totem.getString("cluster_name") : applicationName))
                .peers(properties.peers().toArray(String[]::new))
                .self(selfOf(properties))
                .config(config)
                .configuredBySpring(application);
        // The default of the property must not replace what is set in another way.
        final int initialNodes = properties.dns().initialNodes() == DEFAULT_INITIAL_NODES
                ? all.getInt(DNS + "initial-nodes")
                : properties.dns().initialNodes();
        Optional.ofNullable(properties.dns().name()).ifPresent(name -> builder.dns(name, initialNodes));
        Optional.ofNullable(properties.keyFile()).map(Path::of).ifPresent(builder::keyFile);
        Optional.ofNullable(properties.key()).ifPresent(builder::key);
        Optional.ofNullable(properties.udpPort()).ifPresent(builder::port);
        Optional.ofNullable(properties.stateDirectory()).map(Path::of).ifPresent(builder::stateDirectory);
        if (properties.unencrypted()) {
            builder.unencrypted();
        }
        customizers.forEach(customizer -> customizer.customize(builder));
        return builder;
    }

    private static String selfOf(final TotemicProperties properties) {
        final Integer id = properties.nodeId();
        if (id == null || properties.peers().isEmpty()) {
            return properties.self();
        }
        require(properties.self() == null, "set either totemic.self or totemic.node-id");
        require(
                id >= 1 && id <= properties.peers().size(),
                "totemic.node-id is " + id + ", must be 1.."
                        + properties.peers().size());
        return properties.peers().get(id - 1);
    }

    private static void require(final boolean condition, final String rule) {
        if (!condition) {
            throw new IllegalStateException(rule);
        }
    }
}
