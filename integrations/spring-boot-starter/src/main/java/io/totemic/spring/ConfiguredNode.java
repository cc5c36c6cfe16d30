/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.totemic.embedded.ApplicationConfig;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.embedded.NodeBuilder;
import io.totemic.management.ManagementServer;
import io.totemic.management.ManagementSettings;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Starts a node as the properties say. Errors name properties, not the methods of the builder. */
final class ConfiguredNode {

    private static final String NODES = "totemic.cluster.nodelist.node";

    private ConfiguredNode() {}

    static EmbeddedNode start(final TotemicProperties properties, final String applicationName) {
        final TotemicProperties.Http http = properties.http();
        require(
                http.address() != null || http.tokenFile() == null,
                "totemic.http.token-file needs totemic.http.address");
        final Optional<ManagementSettings> server = Optional.ofNullable(http.address())
                .map(ManagementSettings::parse)
                .map(plain -> http.tokenFile() == null ? plain : plain.withTokenFile(Path.of(http.tokenFile())));
        if (properties.alone()
                && (!properties.peers().isEmpty() || properties.dns().name() != null)) {
            LoggerFactory.getLogger("totemic.MAIN")
                    .warn("totemic.alone is set, so the peers are ignored: this instance shares no lock or map");
        }
        final Config config = configOf(properties);
        final EmbeddedNode node = properties.alone()
                ? EmbeddedNode.startAlone(config.withoutPath("totemic.cluster"))
                : builderOf(properties, config, applicationName)
                        .configuredBySpring()
                        .start();
        try {
            server.ifPresent(settings -> ManagementServer.serve(node.totemic(), settings));
            return node;
        } catch (final RuntimeException e) {
            node.close();
            throw e;
        }
    }

    private static NodeBuilder builderOf(
            final TotemicProperties properties, final Config config, final String applicationName) {
        final Config all = ConfigFactory.load(config.withFallback(ApplicationConfig.load()));
        // Never alone by default: instances that have lost their configuration would all hold the same lock.
        require(
                Stream.of(!properties.peers().isEmpty(), properties.dns().name() != null, all.hasPath(NODES))
                                .filter(isSet -> isSet)
                                .count()
                        == 1,
                "set either totemic.peers or totemic.dns.name; or totemic.alone=true for a laptop or a test");
        final long keys = Stream.of(properties.keyFile() != null, properties.key() != null, properties.unencrypted())
                .filter(isSet -> isSet)
                .count();
        final Config totem = all.getConfig("totemic.cluster.totem");
        require(
                keys == 1
                        || (keys == 0 && Stream.of("key", "keyfile", "secauth").anyMatch(totem::hasPath)),
                "set exactly one of totemic.key-file, totemic.key and totemic.unencrypted=true");
        final NodeBuilder builder = EmbeddedNode.builder(Objects.requireNonNullElse(
                        properties.name(),
                        totem.hasPath("cluster_name") ? totem.getString("cluster_name") : applicationName))
                .peers(properties.peers().toArray(String[]::new))
                .self(selfOf(properties))
                .config(config);
        Optional.ofNullable(properties.dns().name())
                .ifPresent(name -> builder.dns(name, properties.dns().initialNodes()));
        Optional.ofNullable(properties.keyFile()).map(Path::of).ifPresent(builder::keyFile);
        Optional.ofNullable(properties.key()).ifPresent(builder::key);
        Optional.ofNullable(properties.udpPort()).ifPresent(builder::port);
        Optional.ofNullable(properties.stateDirectory()).map(Path::of).ifPresent(builder::stateDirectory);
        return properties.unencrypted() ? builder.unencrypted() : builder;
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

    private static Config configOf(final TotemicProperties properties) {
        final Map<String, String> values = new TreeMap<>();
        // Spring stops the node after the last request. Pekko's own hook would do so at once.
        values.put("pekko.coordinated-shutdown.run-by-jvm-shutdown-hook", "off");
        Optional.ofNullable(properties.nodeId()).ifPresent(id -> values.put("totemic.node-id", id.toString()));
        properties.cluster().forEach((key, value) -> values.put("totemic.cluster." + key, value));
        properties.settings().forEach((key, value) -> {
            require(
                    ConfigFactory.defaultReference().hasPath("totemic." + key.replaceFirst("\\.\\d+$", "")),
                    "totemic.settings." + key + " is not a key of reference.conf");
            values.put("totemic." + key, value);
        });
        return ((ConfigObject) withLists(
                        ConfigFactory.parseMap(values, "Spring properties").root()))
                .toConfig();
    }

    /** Spring gives a list of YAML as keys that are numbers. */
    private static ConfigValue withLists(final ConfigValue value) {
        if (!(value instanceof ConfigObject object)) {
            return value;
        }
        if (object.keySet().stream().allMatch(key -> key.matches("\\d{1,9}"))) {
            return ConfigValueFactory.fromIterable(object.keySet().stream()
                    .sorted(Comparator.comparingInt(Integer::parseInt))
                    .map(key -> withLists(object.get(key)))
                    .toList());
        }
        ConfigObject converted = object;
        for (final String key : object.keySet()) {
            converted = converted.withValue(key, withLists(object.get(key)));
        }
        return converted;
    }

    private static void require(final boolean condition, final String rule) {
        if (!condition) {
            throw new IllegalStateException(rule);
        }
    }
}
