/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import io.totemic.protocol.crypto.CipherSuite;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** Options of all commands that start a ring: where its nodes listen, and what their configuration says. */
public final class RingOptions {

    private static final String OFF = "off";

    @Option(
            names = "--port",
            defaultValue = "5605",
            description = "UDP port of all nodes; by default ${DEFAULT-VALUE}.")
    private int port;

    @Option(
            names = "--http-port",
            defaultValue = "7726",
            description = "HTTP port of node 1, the others follow; by default ${DEFAULT-VALUE}.")
    private int httpPort;

    @Option(
            names = "--totem",
            description = "A line for section totem of the configuration, such as 'window_size: 300'; may be repeated.")
    private List<String> totemLines = List.of();

    @Option(
            names = "--cipher",
            defaultValue = OFF,
            description = "What frames are encrypted with: aes256, chacha20 or off; by default ${DEFAULT-VALUE}.")
    private String cipher;

    @Option(
            names = "--crypto-model",
            defaultValue = "jdk",
            description = "Whose ciphers: jdk or bouncycastle; by default ${DEFAULT-VALUE}.")
    private String cryptoModel;

    @Option(names = "--keep", description = "Keep the directory with configuration and logs.")
    private boolean isKept;

    /** As after these arguments. */
    public static RingOptions of(final String... arguments) {
        return CommandLine.populateCommand(new RingOptions(), arguments);
    }

    /** Whether files are kept. */
    public boolean isKept() {
        return isKept;
    }

    /** UDP port of all nodes. */
    public int port() {
        return port;
    }

    /** HTTP port of a node. */
    public int httpPort(final int node) {
        return httpPort + node - 1;
    }

    /** Lines for section totem that were asked for. */
    public List<String> totemLines() {
        return totemLines;
    }

    /** Whether frames are encrypted. */
    public boolean isEncrypted() {
        return !cipher.equals(OFF);
    }

    /** With AES-256-GCM, unless another cipher was asked for. */
    public RingOptions encrypted() {
        cipher = isEncrypted() ? cipher : CipherSuite.AES_256_GCM.word();
        return this;
    }

    /** The configuration; {@code totem} are further lines of that section, before those that were asked for. */
    public CorosyncConf configuration(final Hosts hosts, final int nodes, final List<String> totem) {
        final CorosyncConf text = new CorosyncConf(nodes, hosts::address).with("totem", "token: 1000");
        if (isEncrypted()) {
            text.with("totem", "crypto_cipher: " + cipher, "crypto_model: " + cryptoModel, "key: " + CorosyncConf.KEY);
        } else {
            text.with("totem", "secauth: off");
        }
        return text.with("totem", "token_coefficient: 0")
                .with("totem", totem)
                .with("totem", totemLines)
                .with("totem", "interface {", "    linknumber: 0", "    mcastport: " + port, "}");
    }
}
