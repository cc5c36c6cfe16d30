/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.embedded;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.totemic.NamePrefix;
import io.totemic.Totemic;
import io.totemic.annotation.InternalApi;
import io.totemic.config.TotemConfig;
import io.totemic.log.NodeLoggers;
import io.totemic.node.HostName;
import io.totemic.node.Libraries;
import io.totemic.storage.StateDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.slf4j.Logger;

/**
 * The settings of an {@link EmbeddedNode}. It needs {@link #peers} or {@link #dns}, a key or {@link #unencrypted}, and
 * a {@link #stateDirectory}. Whatever is not set here comes from {@code application.conf} and system properties, if
 * there are any. A node that is silent for 900 ms is excluded, unless {@code totemic.cluster.totemic.silence} says
 * otherwise.
 */
public final class NodeBuilder {
    private static final Logger MAIN = NodeLoggers.get("totemic.MAIN");
    private static final String TOTEM = "totemic.cluster.totem.";
    private static final String NODES = "totemic.cluster.nodelist.node";
    private static final String DNS = "totemic.discovery.dns.name";
    private static final String SILENCE = "totemic.cluster.totemic.silence";
    private static final int KEY_BYTES = 128;
    private static final Set<String> OFF = Set.of("no", "off", "false", "0");

    /** One key of each {@code reference.conf} that a shaded jar may have dropped. */
    private static final List<String> REFERENCE_KEYS = List.of(
            "pekko.actor.provider",
            "pekko.actor.typed",
            "pekko.serialization.jackson",
            "totemic.replicas",
            "totemic-types.map");

    private final Map<String, Object> values = new TreeMap<>();
    private final SortedMap<Integer, String> peers = new TreeMap<>();
    private Config further = ConfigFactory.empty();
    private String self;
    private boolean isForTests;
    /** Null unless Spring configures the node. */
    private Config springsApplication;

    private Function<Totemic, CompletionStage<Done>> starter = Totemic::start;

    NodeBuilder(final String clusterName) {
        set(TOTEM + "cluster_name", clusterName);
    }

    /**
     * Host names or addresses of all nodes, this one included. Their order gives their ids, and a node that has had
     * another id does not start. Nodes that share a host need ports of their own, as in {@code 127.0.0.1:5401} and
     * {@code 127.0.0.1:5402}.
     */
    public NodeBuilder peers(final String... addresses) {
        Arrays.stream(addresses).forEach(address -> peer(peers.isEmpty() ? 1 : peers.lastKey() + 1, address));
        return this;
    }

    /** One node with its id, for a list from which nodes have been removed. */
    public NodeBuilder peer(final int id, final String address) {
        if (peers.putIfAbsent(id, Objects.requireNonNull(address, "address")) != null) {
            throw new IllegalArgumentException("two peers have the id " + id);
        }
        return this;
    }

    /** Which of the peers this node is. Needed unless exactly one has the name or else an address of this host. */
    public NodeBuilder self(final String address) {
        self = address;
        return this;
    }

    /** Takes the nodes from the SRV records of this name, which must list so many before the very first start. */
    public NodeBuilder dns(final String name, final int initialNodes) {
        return set(DNS, name).set("totemic.discovery.dns.initial-nodes", initialNodes);
    }

    /** The file with the key of the cluster: 128 to 4096 random bytes, readable only by its owner. */
    public NodeBuilder keyFile(final Path file) {
        return set(TOTEM + "keyfile", file.toString());
    }

    /** The key itself, 128 to 4096 random characters. */
    public NodeBuilder key(final String key) {
        return set(TOTEM + "key", key);
    }

    /** Without a key: whoever can send to a node controls the cluster. */
    public NodeBuilder unencrypted() {
        return set(TOTEM + "secauth", "off");
    }

    /** The UDP port of the nodes whose addresses name none; 5405 by default. */
    public NodeBuilder port(final int port) {
        return set(TOTEM + "interface.mcastport", port);
    }

    /** Where the node stores its state. The folder must outlive restarts and deploys, so give an absolute path. */
    public NodeBuilder stateDirectory(final Path directory) {
        return set("totemic.cluster.system.state_dir", directory.toString());
    }

    /**
     * Whether the node leaves when the JVM exits, as it does by default. Turn that off if a shutdown hook of your own
     * still needs the node, and call {@link EmbeddedNode#close} there.
     */
    public NodeBuilder leaveOnExit(final boolean isOn) {
        return set(ExitHook.SETTING, isOn);
    }

    /**
     * Whether the node holds all maps, queues and topics of the cluster, as it does by default. Otherwise it holds only
     * those that its application has open, and a new one waits until the application opens it here too.
     */
    public NodeBuilder keepStates(final boolean isOn) {
        return set(NodeCoordinator.KEEP, isOn);
    }

    /**
     * Gives this application names of its own. With the prefix {@code billing/}, the queue {@code mails} is {@code
     * billing/mails} in the cluster, and so it is with maps, topics, elections and the keys of locks. A name that has
     * the prefix already stays as it is, and {@code ../common/rates} means {@code common/rates}.
     *
     * @throws IllegalArgumentException if it has a blank, a comma, a quote or an asterisk
     */
    public NodeBuilder prefix(final String text) {
        final var _ = NamePrefix.of(text);
        return set(NamePrefix.SETTING, text);
    }

    /** Any other settings, with the keys of {@code reference.conf}. */
    public NodeBuilder config(final Config config) {
        further = config.withFallback(further);
        return this;
    }

    /** Replaces the call of {@link Totemic#start()}, for the test kit. */
    @InternalApi
    public NodeBuilder startedBy(final Function<Totemic, CompletionStage<Done>> other) {
        starter = other;
        isForTests = true;
        return this;
    }

    /**
     * Says that Spring has read its own files, and that all their settings in force were given to this builder.
     *
     * @param application replaces {@code application.conf} and the system properties
     */
    @InternalApi
    public NodeBuilder configuredBySpring(final Config application) {
        springsApplication = application;
        return this;
    }

    private NodeBuilder set(final String path, final Object value) {
        values.put(path, Objects.requireNonNull(value, path));
        return this;
    }

    /**
     * Starts the node. Returns when its port is open, without waiting for the others; with {@link #dns}, when enough
     * nodes are listed. Throws what {@link Totemic#start()} fails with.
     *
     * @throws IllegalStateException if nodes, key or state directory are missing, if there is a key although encryption
     *     is turned off, if the versions of the libraries do not fit, or if the thread is interrupted
     */
    public EmbeddedNode start() {
        return start(springsApplication == null ? ApplicationConfig.load() : springsApplication, () -> {});
    }

    static EmbeddedNode startAlone(final Config config) {
        final byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        final NodeBuilder builder = new NodeBuilder("alone").peers("127.0.0.1").set("totemic.last-will", false);
        builder.isForTests = true;
        final Path directory;
        try (DatagramSocket free = new DatagramSocket(0)) {
            // Readable only by its owner, and so is a temporary file.
            directory = Files.createTempDirectory(StateDirectory.TEMPORARY);
            builder.port(free.getLocalPort())
                    .stateDirectory(directory)
                    .keyFile(Files.write(Files.createTempFile(directory, "key", ""), key));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return builder.start(config, () -> IoUtil.delete(directory.toFile(), true));
    }

    private EmbeddedNode start(final Config application, final Runnable cleanUp) {
        final Config config;
        final ActorSystem<Void> system;
        try {
            config = complete(application);
            system = OwnSystem.create(config.withValue(ExitHook.SETTING, ConfigValueFactory.fromAnyRef(false)));
        } catch (final Throwable e) {
            cleanUp.run();
            throw e;
        }
        Adapter.toClassic(system).registerOnTermination(cleanUp);
        try {
            final ExitHook exitHook = new ExitHook(
                    system, config.getBoolean(ExitHook.SETTING) && config.getBoolean("pekko.jvm-shutdown-hooks"));
            starter.apply(Totemic.get(system)).toCompletableFuture().get();
            return new EmbeddedNode(Totemic.get(system), exitHook);
        } catch (final InterruptedException | ExecutionException | RuntimeException | LinkageError e) {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().join();
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            final Throwable cause = e instanceof ExecutionException ? e.getCause() : e;
            if (cause instanceof LinkageError error) {
                throw Libraries.present().explain(error);
            }
            throw cause instanceof RuntimeException own
                    ? own
                    : new IllegalStateException("the node has not started", e);
        }
    }

    private Config complete(final Config application) {
        if (!peers.isEmpty()) {
            set("totemic.node-id", ownId());
            set(
                    NODES,
                    peers.entrySet().stream()
                            .map(peer -> Map.<String, Object>of("nodeid", peer.getKey(), "ring0_addr", peer.getValue()))
                            .toList());
        }
        // Fewer than three nodes cannot exclude one.
        final Map<String, Integer> defaults =
                peers.isEmpty() || peers.size() >= 3 ? Map.of(SILENCE, TotemConfig.USUAL_SILENCE_MS) : Map.of();
        final Config config = ConfigFactory.parseMap(values, "a call of the builder")
                .withFallback(further)
                .withFallback(application)
                .withFallback(ConfigFactory.parseMap(defaults))
                .withFallback(reference())
                .resolve();
        if (!config.getString("totemic.corosync-conf").isEmpty()) {
            throw new IllegalStateException(
                    "totemic.corosync-conf is set, and would replace all that this builder sets");
        }
        if (config.hasPath(NODES) != config.getString(DNS).isEmpty()) {
            throw new IllegalStateException("call either peers(...) or dns(...)");
        }
        if (Stream.of("key", "keyfile", "secauth").noneMatch(key -> config.hasPath(TOTEM + key))) {
            throw new IllegalStateException("call keyFile(...) or key(...), or unencrypted() for a test");
        }
        if (!isForTests) {
            final Config others = further.withFallback(application).withFallback(ConfigFactory.parseMap(values));
            final Config given = others.isResolved()
                    ? others
                    : others.withFallback(reference()).resolve();
            if (!peers.isEmpty()) {
                PeerChecks.refuseOtherNodelist(peers, given.getValue(NODES));
            }
            warnOfReplaced(given);
            // A test may run unencrypted on top of the application's own configuration, with its key.
            refuseUnusedKey(config);
        }
        if (!isForTests && springsApplication == null) {
            ApplicationConfig.refuseIgnoredSettings(config);
        }
        if (!isForTests && !peers.isEmpty()) {
            PeerChecks.refuseOtherId(config);
        }
        return config;
    }

    /** Names only the key, since the value may be a secret. */
    private void warnOfReplaced(final Config given) {
        values.forEach((path, value) -> {
            if (given.hasPath(path)
                    && !given.getAnyRef(path)
                            .toString()
                            .equals(ConfigValueFactory.fromAnyRef(value)
                                    .unwrapped()
                                    .toString())) {
                MAIN.warn(
                        "{} ({}) has no effect, because {} sets it too",
                        path,
                        given.getValue(path).origin().description(),
                        springsApplication == null ? "a call of the builder" : "another property");
            }
        });
        if (self != null && peers.isEmpty()) {
            MAIN.warn("self has no effect without peers: say which node this is with totemic.node-id");
        }
    }

    /** Whoever gives a key expects encryption, so a setting that turns it off is a mistake. */
    private static void refuseUnusedKey(final Config config) {
        final Config totem = config.getConfig("totemic.cluster.totem");
        final boolean isSecauthOff = totem.hasPath("secauth") && OFF.contains(totem.getString("secauth"));
        final boolean hasCipher = totem.hasPath("crypto_cipher")
                ? !totem.getString("crypto_cipher").equals("none")
                : !isSecauthOff;
        final boolean hasHash = totem.hasPath("crypto_hash")
                ? !totem.getString("crypto_hash").equals("none")
                : totem.hasPath("secauth") && !isSecauthOff;
        if ((totem.hasPath("key") || totem.hasPath("keyfile")) && !hasCipher && !hasHash) {
            final String setting = isSecauthOff ? "secauth" : "crypto_cipher";
            throw new IllegalStateException("a key is given, but " + TOTEM + setting + " = " + totem.getString(setting)
                    + " turns encryption off (from "
                    + totem.getValue(setting).origin().description()
                    + "): remove that setting, or the key");
        }
    }

    private static Config reference() {
        final String remedy = "the files reference.conf of Totemic and Pekko are not all there:"
                + " a shaded jar must append them to each other";
        try {
            if (!REFERENCE_KEYS.stream().allMatch(ConfigFactory.defaultReference()::hasPath)) {
                throw new IllegalStateException(remedy);
            }
            return ConfigFactory.defaultReferenceUnresolved();
        } catch (final ConfigException.UnresolvedSubstitution e) {
            throw new IllegalStateException(remedy, e);
        }
    }

    private int ownId() {
        final List<Integer> own = peers.keySet().stream()
                .filter(id -> self == null ? HostName.isLocal(peers.get(id)) : self.equals(peers.get(id)))
                .toList();
        final HostName host = HostName.ofThisHost();
        final List<Integer> named = host.among(peers.keySet(), id -> peers.get(id));
        if (self == null
                && named.size() == 1
                && (own.size() != 1 || host.outranks(peers.get(named.get(0)), peers.get(own.get(0))))) {
            return named.get(0);
        }
        if (self != null && own.size() != 1) {
            throw new IllegalStateException(
                    own.isEmpty()
                            ? self + " is none of the " + peers.size() + " peers " + peers.values()
                                    + ": call self(...), or set totemic.self in Spring, with exactly one of"
                                    + " them, its port included"
                            : "the peers name " + self + " twice: give each node an address or a port of its own");
        }
        if (own.size() != 1) {
            throw new IllegalStateException(own.size() + " of the peers " + peers.values() + " are on this host"
                    + ": call self(...) with one of them, or set totemic.self in Spring");
        }
        return own.get(0);
    }
}
