/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.clientprotocol.StateName;
import io.totemic.map.SharedMap;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.StateLimits;
import io.totemic.topic.Topic;
import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class EntryCommandTest {
    private static Shell shell;

    @BeforeAll
    static void startKeeper(@TempDir final Path directory) throws Exception {
        shell = new Shell(directory);
    }

    @AfterAll
    static void stopKeeper() {
        shell.close();
    }

    record Order(String item, int count) {}

    @Test
    void shouldShareTextWithJavaInAnyLocale() throws Exception {
        final String text = "gr\u00fc\u00df\ndich";
        assertThat(Shell.finish(shell.start("data put texts a"), text)).isEqualTo(new Shell.Result(0, "", ""));
        assertThat(shell.client.map("texts", String.class, String.class).asMap())
                .containsEntry("a", text);
        assertThat(shell.run("data get texts a").output()).isEqualTo(text + "\n");
        assertThat(shell.run("data remove texts a").status()).isZero();
        assertThat(shell.run("data get texts a")).isEqualTo(new Shell.Result(3, "", ""));
    }

    @Test
    void shouldShareJsonWithJava() throws Exception {
        final Map<String, Order> orders =
                shell.client.map("orders", String.class, Order.class).asMap();
        shell.run("data put --json orders old", "{\"count\": 2, \"item\": \"tea\"}");
        assertThat(orders).containsEntry("old", new Order("tea", 2));
        orders.put("new/1", new Order("jam", 1));
        assertThat(shell.run("data get --prefix orders new/").output())
                .hasLineCount(1)
                .startsWith("{\"key\":\"new/1\",\"value\":{\"item\":\"jam\",\"count\":1}");
    }

    @Test
    void shouldRespectTheTypesOfAMap() throws Exception {
        final Map<String, Long> visits =
                shell.client.map("visits", String.class, Long.class).asMap();
        visits.put("home", 1L);
        shell.client.map("accounts", Long.class, String.class).asMap().put(7L, "ada");

        assertThat(shell.run("data put visits help 5").status()).isZero();
        assertThat(shell.run("data put visits home many").errors()).contains("holds whole numbers");
        assertThat(visits).isEqualTo(Map.of("home", 1L, "help", 5L));
        assertThat(shell.run("data get accounts 7").errors()).contains("a key of the type Long");
    }

    @Test
    void shouldWatchUntilTheMapIsDestroyed() throws Exception {
        shell.client.map("hosts", String.class, Long.class).asMap().put("web/1", 1L);
        final Process watch = shell.start("data watch --prefix hosts web/");
        final BufferedReader lines = watch.inputReader(UTF_8);
        assertThat(lines.readLine()).startsWith("{\"key\":\"web/1\",\"value\":1,");
        shell.run("data put --json --ttl 3s hosts web/2 -2");
        assertThat(lines.readLine()).startsWith("{\"key\":\"web/2\",\"value\":-2,");
        assertThat(lines.readLine()).isEqualTo("{\"key\":\"web/2\",\"value\":null}");
        assertThat(shell.destroy("hosts")).isEqualTo(new Shell.Result(0, "", ""));
        assertThat(watch.waitFor()).isEqualTo(1);
        assertThat(shell.run("data get hosts web/1").errors()).contains("does not exist");
    }

    @Test
    void shouldDestroyOnlyTheKindThatIsNamed() throws Exception {
        final WorkQueue<String> queue = shell.client.queue("mails", String.class);
        final Topic<String> topic = shell.client.topic("mails", String.class);
        queue.put("a", "hello").toCompletableFuture().join();
        topic.publish("a", "hello").toCompletableFuture().join();

        assertThat(shell.destroy("mails").errors()).contains("does not exist");
        assertThat(shell.destroy("--kind queue mails")).isEqualTo(new Shell.Result(0, "", ""));
        assertThatThrownBy(queue.put("b", "hello").toCompletableFuture()::join).hasMessageContaining("does not exist");
        assertThat(shell.destroy("--kind topic mails")).isEqualTo(new Shell.Result(0, "", ""));
        assertThatThrownBy(topic.lastPlace().toCompletableFuture()::join).hasMessageContaining("does not exist");
    }

    @Test
    void shouldShareTheLimitsOfStatesWithJava() throws Exception {
        final SharedMap<String, String> map = shell.client.map("small", String.class, String.class);
        final Topic<String> topic = shell.client.topic("small", String.class);
        map.setLimitBytes(64 * 1024).toCompletableFuture().join();
        topic.publish("a", "first").toCompletableFuture().join();
        topic.publish("a", "second").toCompletableFuture().join();

        assertThatThrownBy(map.put("a", "x".repeat(100_000)).toCompletableFuture()::join)
                .hasMessageContaining("its limit is 65536");
        assertThat(shell.run("data limit small").output()).isEqualTo("map small: at most 64 KiB\n");
        assertThat(shell.run("data limit small --size 1MiB").status()).isZero();
        map.put("a", "x".repeat(100_000)).toCompletableFuture().join();

        assertThat(shell.run("data limit small --kind topic --events 1").errors())
                .contains("would remove 1 of 2 events", "--accept-data-loss");
        assertThat(shell.run("data limit small --kind topic --events 1 --accept-data-loss")
                        .status())
                .isZero();
        assertThat(shell.run("data limit small --kind topic --age 7d").output())
                .isEqualTo("topic small: the default size, at most 1 events, each for 604800 s\n");
        assertThat(shell.client
                        .limitsOf(StateName.parse("topic/small"))
                        .toCompletableFuture()
                        .join())
                .isEqualTo(new StateLimits(0, 1, 7 * 24 * 3_600));
        assertThat(shell.run("data limit small --events 1")).satisfies(refused -> {
            assertThat(refused.status()).isEqualTo(2);
            assertThat(refused.errors()).contains("only a topic");
        });
        assertThat(shell.run("data limit smal --size 1MiB").errors()).contains("does not exist");
    }
}
