/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ShownTest {

    private static final List<String> NAMES = List.of(
            "plain-1.0/x",
            "",
            "two words",
            "it's",
            "$(touch x); `y` *",
            "a\\nb\"",
            "line\nbreak\u001b[2J7'\\",
            "\u009b\u202e",
            "ü😀");

    @Test
    void shouldReplaceWhatControlsATerminalAndKeepLanguages() {
        assertThat(Shown.text("a\n\r\u001b[2J\u009b\u202e\u2028\ud83d")).isEqualTo("a???[2J????");
        assertThat(Shown.text("Größe 注文 😀\u200d")).isEqualTo("Größe 注文 😀\u200d");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldWriteWordsThatAShellReadsBack() throws Exception {
        final String command = NAMES.stream().map(Shown::word).collect(Collectors.joining(" ", "printf '%s|' ", ""));
        final Process shell = new ProcessBuilder("bash").start();
        try (OutputStream input = shell.getOutputStream()) {
            input.write(command.getBytes(StandardCharsets.UTF_8));
        }

        assertThat(Shown.isText(command)).isTrue();
        assertThat(new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo(String.join("|", NAMES) + "|");
        assertThat(Shown.word("/var/lib/totemic")).isEqualTo("/var/lib/totemic");
    }

    @Test
    void shouldWriteLiteralsOfJava() {
        assertThat(Shown.literal("a\"\\\n\u009b")).isEqualTo("\"a\\\"\\\\\\n\\" + "u009b\"");
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.0, 10.0.0.0",
        "fe80:0:0:0:0:0:0:1%1, fe80::1",
        "0:0:0:0:0:0:0:1, ::1",
        "0:0:0:0:0:0:0:0, ::",
        "FD00:0:0:0:0:0:0:0, fd00::",
        "2001:db8:0:1:1:1:1:1, 2001:db8:0:1:1:1:1:1",
        "2001:0:0:1:0:0:0:1, 2001:0:0:1::1",
        "2001:db8:0:0:1:0:0:1, 2001:db8::1:0:0:1",
        "10:0:a:10:0:0:10:0, 10:0:a:10::10:0"
    })
    void shouldWriteAddressesAsOtherProgramsDo(final String literal, final String shown) throws UnknownHostException {
        assertThat(Shown.address(InetAddress.getAllByName(literal)[0])).isEqualTo(shown);
    }

    @Test
    void shouldCutATextBetweenCharacters() {
        assertThat(Shown.beginning("a\uD83D\uDE00b", 2)).isEqualTo("a");
        assertThat(Shown.beginning("a\uD83D\uDE00b", 3)).isEqualTo("a\uD83D\uDE00");
    }
}
