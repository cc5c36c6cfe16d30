/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import java.util.List;
import java.util.Locale;

/** Generates {@code docs/reference/configuration.md} from the catalogue. */
final class ConfigurationPage {

    /** The format of the file, also for {@link ConfigurationManual}. */
    static final String FORMAT = """
            The file is read line by line, and a line has at most 511 characters. `name {` opens a section, a line
            with only `}` closes it, `key: value` sets a key, and a line that starts with `#` is a comment. If a key
            is set twice, the last value counts. The sections `nodelist.node`, `totem.interface`,
            `logging.logger_subsys` and `uidgid` may be repeated.

            A mistake is a *problem*, which names file, line, key and rule. All problems are reported at once, and
            the node does not start. Unknown sections and keys, and all others without effect, are reported as
            *notices* in the log. If a range begins with "0 or", 0 selects the default.
            """;

    /** What every node needs besides the file, also for {@link ConfigurationManual}. */
    static final String PROTECTION = """
            Frames are encrypted, so each node needs the same key in `/etc/corosync/authkey`, which `totemic keygen`
            creates. To run without encryption, set `secauth: off` in section `totem`, or both `crypto_cipher: none`
            and `crypto_hash: none`.
            """;

    private static final String TITLE = """
            # Configuration

            A node reads one file in the format of corosync.conf(5). The build generates this page from the
            catalogue of keys in the module `config`.

            """;

    private static final String EXAMPLES = """

                ./totemic node --check -c corosync.conf    # starts nothing; exit status 0 or 8

            Minimal configuration:

            ```
            totem {
                version: 2
            }
            nodelist {
                node {
                    nodeid: 1
                    ring0_addr: 127.0.0.1
                }
            }
            quorum {
                provider: corosync_votequorum
            }
            ```

            """;

    private ConfigurationPage() {}

    static String markdown() {
        final StringBuilder text = new StringBuilder(TITLE + FORMAT + EXAMPLES + PROTECTION);
        ConfigKeys.sections().forEach(section -> appendEffective(text, section));
        appendRecognised(text);
        return text.toString();
    }

    /** The keys of a section that have an effect. */
    static List<ConfigKey> effectiveKeys(final ConfigSection section) {
        return ConfigKeys.all().stream()
                .filter(key -> key.effective() && key.section().equals(section.path()))
                .toList();
    }

    /** The default, with its unit if it is a number. */
    static String defaultOf(final ConfigKey key) {
        return key.defaultText().matches("[0-9]+") ? withUnit(key, key.defaultText()) : key.defaultText();
    }

    /** The possible values; empty for a string. */
    static String rangeOf(final ConfigKey key) {
        if (!key.type().isNumber()) {
            return key.range();
        }
        final String range = key.isZeroDefault() ? key.range().replaceFirst("0, ", "0 or ") : key.range();
        return withUnit(key, range.replaceFirst("^([0-9]+)\\.\\.\\1$", "$1"));
    }

    private static String withUnit(final ConfigKey key, final String value) {
        return key.unit().isEmpty() ? value : value + " " + key.unit();
    }

    private static void appendEffective(final StringBuilder text, final ConfigSection section) {
        final List<ConfigKey> keys = effectiveKeys(section);
        if (keys.isEmpty()) {
            return;
        }
        text.append("\n## ").append(section.path()).append("\n\n");
        text.append("| key | type | default | range | effect |\n|---|---|---|---|---|\n");
        for (final ConfigKey key : keys) {
            final String type = key.type().name().toLowerCase(Locale.ROOT);
            text.append("| `").append(key.name()).append("` | ");
            text.append(String.join(" | ", type, defaultOf(key), rangeOf(key), key.effect()));
            text.append(" |\n");
        }
    }

    private static void appendRecognised(final StringBuilder text) {
        text.append("\n## Recognised without effect\n\n| section or key | why |\n|---|---|\n");
        for (final ConfigSection section : ConfigKeys.sections()) {
            if (!section.isEffective()) {
                appendReason(text, section.path() + " { }", section.whyWithoutEffect());
            }
        }
        for (final ConfigKey key : ConfigKeys.all()) {
            if (!key.effective()) {
                appendReason(text, key.path(), key.effect());
            }
        }
    }

    private static void appendReason(final StringBuilder text, final String name, final String reason) {
        text.append("| `").append(name).append("` | ").append(reason).append(" |\n");
    }
}
