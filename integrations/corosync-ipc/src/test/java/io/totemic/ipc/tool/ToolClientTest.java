/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.tool;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.ipc.core.tool.WithoutNode;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ToolClientTest {

    /** The launcher starts tools with the jar of this module alone. */
    @ParameterizedTest
    @CsvSource({
        "quorumtool, -v 1 -n 1",
        "cfgtool, -a 1",
        "cfgtool, -k 1",
        "cfgtool, --foo",
        "cmapctl, -s a.b bin file",
        "cmapctl, -T a"
    })
    void shouldNeedNoOtherJar(final String tool, final String arguments) throws Exception {
        final URL own = ToolClient.class.getProtectionDomain().getCodeSource().getLocation();
        try (URLClassLoader alone = new URLClassLoader(new URL[] {own}, ClassLoader.getPlatformClassLoader())) {
            final Method answer =
                    alone.loadClass(WithoutNode.class.getName()).getMethod("answer", String.class, List.class);

            assertThat(answer.invoke(null, tool, List.of(arguments.split(" "))))
                    .hasToString(WithoutNode.answer(tool, List.of(arguments.split(" ")))
                            .toString());
        }
    }
}
