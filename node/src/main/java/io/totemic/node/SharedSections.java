/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigSyntax;
import com.typesafe.config.ConfigValue;
import io.totemic.CorosyncText;
import io.totemic.config.ConfigEdition;
import java.util.List;
import java.util.Map;

/**
 * The part of {@code totemic.cluster} that is the same on all nodes, and that one node proposes to the others: nodes,
 * links, quorum options, timers and limits. It is sent as JSON, which, unlike HOCON, cannot refer to files or to the
 * environment of its reader.
 */
final class SharedSections {

    private static final String NODES = "nodelist";

    private static final List<String> SHARED = List.of(NODES, "quorum", "totem", "totemic.timeouts", "totemic.silence");

    /** What a node decides for itself, and what only a restart can change. */
    private static final List<String> OWN = List.of(
            "totem.cluster_name",
            "totem.netmtu",
            "totem.secauth",
            "totem.crypto_cipher",
            "totem.crypto_hash",
            "totem.crypto_model",
            "totem.keyfile",
            "totem.key");

    private SharedSections() {}

    /** The shared part of these sections. */
    static Config of(final Config sections) {
        Config shared = ConfigFactory.empty();
        for (final String path : SHARED) {
            if (sections.hasPath(path)) {
                shared = shared.withValue(path, sections.getValue(path));
            }
        }
        for (final String path : OWN) {
            shared = shared.withoutPath(path);
        }
        return shared;
    }

    /** The rest of these sections. */
    static Config ownOf(final Config sections) {
        Config own = sections;
        for (final String path : SHARED) {
            own = own.withoutPath(path);
        }
        for (final String path : OWN) {
            own = own.withFallback(sections.withOnlyPath(path));
        }
        return own;
    }

    /** These sections without the keys that are set to null, which so get their defaults. */
    static Config withoutNulls(final Config sections) {
        Config rest = ConfigFactory.empty();
        for (final Map.Entry<String, ConfigValue> entry : sections.entrySet()) {
            rest = rest.withValue(entry.getKey(), entry.getValue());
        }
        return rest;
    }

    /** What is sent. */
    static String encode(final Config shared) {
        return shared.root().render(ConfigRenderOptions.concise());
    }

    /**
     * What was received, possibly from another build.
     *
     * @throws com.typesafe.config.ConfigException if it is not JSON
     */
    static Config decode(final String received) {
        return ConfigFactory.parseString(received, ConfigParseOptions.defaults().setSyntax(ConfigSyntax.JSON));
    }

    /**
     * The settings in these sections.
     *
     * @param origin where they come from, for messages
     * @throws com.typesafe.config.ConfigException for an unknown section
     * @throws io.totemic.config.ConfigException with all problems
     */
    static ConfigEdition parse(final String origin, final Config sections) {
        return ConfigEdition.of(origin, CorosyncText.of(sections));
    }
}
