/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HostSettingsTest {

    @Test
    void shouldAcceptTheDefaultsOfPekko() {
        assertThat(HostSettings.warningsOf(ConfigFactory.defaultReference())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pekko.actor.typed.default-mailbox.mailbox-type = org.apache.pekko.dispatch.BoundedMailbox | totemic.mailbox
            pekko.actor.deployment."/**".mailbox = small                                              | name the actors
            pekko.scheduler.tick-duration = 1 s                                                       | at most 100 ms
            """)
    void shouldNameTheRemedy(final String setting, final String remedy) {
        assertThat(HostSettings.warningsOf(ConfigFactory.load(ConfigFactory.parseString(setting))))
                .singleElement()
                .asString()
                .contains(remedy);
    }
}
