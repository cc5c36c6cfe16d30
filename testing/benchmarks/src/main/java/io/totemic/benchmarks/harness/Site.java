/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.harness;

import io.totemic.embedded.EmbeddedNode;
import io.totemic.embedded.NodeBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.List;
import java.util.Properties;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.server.embedded.ZooKeeperServerEmbedded;

/**
 * Where a node runs that shares its JVM with an application. {@code node} counts from 1, and {@code directory} is
 * common to all nodes.
 */
public record Site(int node, List<String> addresses, Path directory) {

    /** All else is as an application would find it, the collector too. */
    public static final List<String> JVM_FLAGS = List.of(
            "-Xms512m",
            "-Xmx512m",
            "-Djava.net.preferIPv4Stack=true",
            "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED");

    private static final String KEY_FILE = "authkey";
    private static final int KEY_BYTES = 256;
    private static final int ZOOKEEPER_PORT = 2181;

    /** Creates the key that the nodes of Totemic share. */
    public static void createKey(final Path directory) throws IOException {
        final byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        Files.setPosixFilePermissions(
                Files.write(directory.resolve(KEY_FILE), key), PosixFilePermissions.fromString("rw-------"));
    }

    /** That of this node. */
    public String address() {
        return addresses.get(node - 1);
    }

    /** Creates it if necessary. */
    public Path stateDirectory() throws IOException {
        return Files.createDirectories(directory.resolve("state-" + node));
    }

    /** A node of Totemic with the settings of the builder, which encrypts. */
    public NodeBuilder totemic(final String clusterName) throws IOException {
        return EmbeddedNode.builder(clusterName)
                .peers(addresses.toArray(String[]::new))
                .self(address())
                .keyFile(directory.resolve(KEY_FILE))
                .stateDirectory(stateDirectory());
    }

    /** Starts a server of ZooKeeper that syncs each write and encrypts nothing, and returns a client of it. */
    public CuratorFramework startZooKeeper() throws Exception {
        final Path data = Files.createDirectories(stateDirectory().resolve("data"));
        Files.writeString(data.resolve("myid"), String.valueOf(node));
        final Properties config = new Properties();
        config.setProperty("clientPort", String.valueOf(ZOOKEEPER_PORT));
        config.setProperty("clientPortAddress", address());
        config.setProperty("initLimit", "10");
        config.setProperty("syncLimit", "5");
        config.setProperty("admin.enableServer", "false");
        for (int each = 1; each <= addresses.size(); each++) {
            config.setProperty("server." + each, addresses.get(each - 1) + ":2888:3888");
        }
        ZooKeeperServerEmbedded.builder()
                .baseDir(stateDirectory())
                .configuration(config)
                .build()
                .start();
        final CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(address() + ":" + ZOOKEEPER_PORT)
                .ensembleTracker(false)
                .retryPolicy(new ExponentialBackoffRetry(100, 5))
                .build();
        client.start();
        client.blockUntilConnected();
        return client;
    }
}
