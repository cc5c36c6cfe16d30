/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.client.credentials.ClientFolder;
import io.totemic.client.credentials.SavedText;
import io.totemic.client.credentials.TokenLine;
import io.totemic.gateway.Rights;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TokenFilesTest {
    private static final String OLD = "the-token-of-last-year";
    private static final String NEW = "the-token-of-this-year";

    private final AtomicLong nowNs = new AtomicLong();
    private Map<String, Rights> inFile = Map.of(OLD, Rights.ALL);
    private final AdmittedClients clients = new AdmittedClients(() -> inFile, nowNs::get);

    @TempDir
    Path folder;

    private Path file(final String text, final String encoding) throws IOException {
        return Files.write(Files.createTempFile(folder, "", ""), text.getBytes(Charset.forName(encoding)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void shouldReadTheSameTokensEverywhere(final String encoding) throws IOException {
        for (final String start : encoding.equals("UTF-8") ? List.of("", "\uFEFF") : List.of("\uFEFF")) {
            final Path file = file(start + "# Z\u00fcrich\r\n\r\n " + NEW + "\u00A0# new\r\n\uFEFF" + OLD, encoding);

            assertThat(TokenFile.read(file)).containsExactly(NEW, OLD);
            assertThat(ClientTokens.read(file)).isEqualTo(ClientTokens.parse(NEW + "\n" + OLD));
            assertThat(TokenLine.firstIn(SavedText.decode(SavedText.read(file))))
                    .isEqualTo(NEW);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void shouldSayThatUtf16NeedsItsMark(final String encoding) throws IOException {
        final Path tokens = file("# new\r\n" + NEW, encoding);
        Files.move(file("https://keeper:7627", encoding), folder.resolve("servers"));

        assertThat(ClientTokens.read(tokens).mistakes()).first().asString().contains("UTF-16 without");
        for (final ThrowingCallable reading :
                List.<ThrowingCallable>of(() -> TokenFile.read(tokens), new ClientFolder(folder)::servers)) {
            assertThatThrownBy(reading).hasMessageContaining("UTF-16 without a byte order mark");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "short, 16 to 1024",
        "the-token-of-this-year and more, no blanks",
        "name=a-limit-that-looks-like-a-token, same line",
        "t\0h\0e\0-token-in-two-encodings, UTF-16"
    })
    void shouldNameTheLineButNotItsWords(final String line, final String rule) throws IOException {
        final String text = "# a comment\n" + line;
        final Path file = file(text, "UTF-8");

        for (final ThrowingCallable reading :
                List.<ThrowingCallable>of(() -> TokenFile.read(file), () -> TokenLine.firstIn(text))) {
            assertThatThrownBy(reading).hasMessageContainingAll(rule, "line 2").hasMessageNotContaining("-token");
        }
    }

    private boolean admits(final String token, final long atMs) {
        nowNs.set(TimeUnit.MILLISECONDS.toNanos(atMs));
        return clients.rightsOf(token.getBytes(StandardCharsets.UTF_8)).isPresent();
    }

    @Test
    void shouldAdmitANewTokenAtOnceAndTheOldOneForAMoment() {
        assertThat(admits(OLD, 0)).isTrue();
        inFile = Map.of(NEW, Rights.ALL);
        assertThat(admits(NEW, 1)).isTrue();
        assertThat(admits(OLD, 2_999)).isTrue();
        assertThat(admits(OLD, 3_000)).isFalse();
    }

    @Test
    void shouldOverlookAFileThatIsEmptyForAMoment() {
        assertThat(admits(OLD, 0)).isTrue();
        inFile = Map.of();
        assertThat(admits(OLD, 1_000)).isTrue();
        inFile = Map.of(OLD, Rights.ALL);
        assertThat(admits(OLD, 3_000)).isTrue();
    }

    @Test
    void shouldGiveNoGraceToATokenThatWasWithdrawnWhileNobodyCalled() {
        assertThat(admits(OLD, 0)).isTrue();
        inFile = Map.of(NEW, Rights.ALL);
        assertThat(admits(OLD, 60_000)).isFalse();
    }
}
