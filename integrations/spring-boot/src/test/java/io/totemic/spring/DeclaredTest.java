/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import static io.totemic.spring.Applications.await;
import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.totemic.Replicas;
import io.totemic.Totemic;
import io.totemic.client.Coordinator;
import io.totemic.log.NodeLoggers;
import io.totemic.queue.WorkQueue;
import io.totemic.topic.Topic;
import java.io.IOException;
import java.net.DatagramSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** What an annotation declares holds through releases, closed handles and destroyed states, and beside other teams. */
@Tag("full")
@Timeout(120)
final class DeclaredTest {

    private static final String PLAIN = " token=" + Applications.PLAIN_TOKEN;
    private static final String LIMITED = " token=" + Applications.LIMITED_TOKEN;

    @RegisterExtension
    final Applications applications = new Applications();

    @TempDir
    Path directory;

    record Mail(String to) {}

    static class Shop {
        final List<String> heard = new CopyOnWriteArrayList<>();

        @JobListener("mails")
        void send(final Mail mail) {
            heard.add(mail.to());
        }

        @TopicSubscriber(value = "news", fromOldest = true)
        void read(final String news) {
            heard.add(news);
        }

        @RepeatedJob(every = "1s")
        void report() {
            heard.add("report");
        }
    }

    private ConfigurableApplicationContext startShop(final boolean isClient) throws IOException {
        return applications.start(
                "shop", isClient ? applications.startKeeper(directory) + PLAIN : "alone=true", Shop.class);
    }

    /** Uses the handles as linters ask for. */
    private static void expectService(final ConfigurableApplicationContext context, final String round) {
        final Coordinator totemic = context.getBean(Coordinator.class);
        try (WorkQueue<Mail> mails = totemic.queue("mails", Mail.class);
                Topic<String> news = totemic.topic("news", String.class)) {
            mails.putAndWait(new Mail("mail " + round));
            news.publishAndWait("", "news " + round);
        }
        awaitUntil(() -> context.getBean(Shop.class).heard.containsAll(List.of("mail " + round, "news " + round)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldOutliveAClosedHandleAndADestroyedState(final boolean isClient) throws IOException {
        final ConfigurableApplicationContext context = startShop(isClient);
        final Coordinator totemic = context.getBean(Coordinator.class);
        expectService(context, "at first");
        expectService(context, "after a close");

        await(totemic.queue("mails", Mail.class).destroy());
        await(totemic.topic("news", String.class).destroy());
        await(totemic.queue("shop-repeated-jobs", String.class).destroy());
        context.getBean(Shop.class).heard.clear();

        expectService(context, "after the destruction");
        awaitUntil(() -> context.getBean(Shop.class).heard.contains("report"));
        awaitUntil(() -> Applications.healthOf(context).status().equals(NodeHealth.UP));
    }

    private static long supervisors() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("totemic-listeners") && !thread.isDaemon())
                .count();
    }

    @Test
    void shouldKeepTheJvmOfAClientAliveOnlyWhileItHasAnnotatedMethods() throws IOException {
        final String client = applications.startKeeper(directory) + PLAIN;
        awaitUntil(() -> supervisors() == 0);
        applications.start("script", client);
        assertThat(supervisors()).isZero();

        final ConfigurableApplicationContext worker = applications.start("shop", client, Shop.class);
        assertThat(supervisors()).isOne();
        worker.close();
        awaitUntil(() -> supervisors() == 0);
    }

    private static boolean mayRun(final ConfigurableApplicationContext context, final String job) {
        return context.getBean(LockProvider.class)
                .lock(new LockConfiguration(Instant.now(), job, Duration.ofMinutes(1), Duration.ZERO))
                .isPresent();
    }

    @Test
    void shouldNameTheMethodsThatLackTheirRight() throws IOException {
        final var billing = applications.start("billing", applications.startKeeper(directory) + LIMITED, Shop.class);

        awaitUntil(() -> billing.getBean(ListenerLifecycle.class).stopped().size() == 3);

        assertThat(Applications.healthOf(billing).status()).isEqualTo(NodeHealth.OUT_OF_SERVICE);
        assertThat(Applications.healthOf(billing).details().get("stopped").toString())
                .contains(
                        "@JobListener Shop.send", "@TopicSubscriber Shop.read", "@RepeatedJob Shop.report", "billing");
    }

    /** Bills orders while its database is up. */
    static final class Billing {
        final List<String> billed = new CopyOnWriteArrayList<>();
        volatile boolean isDown = true;

        @TopicSubscriber("orders")
        void bill(final String order) {
            if (isDown) {
                throw new IllegalStateException("the database is down");
            }
            billed.add(order);
        }
    }

    @Test
    void shouldNameAFailingSubscriberAndGiveItItsEventAfterARestart() {
        final var context = applications.start("billing", "alone=true", Billing.class);
        final Billing billing = context.getBean(Billing.class);
        context.getBean(Coordinator.class).topic("orders", String.class).publishAndWait("", "shoes");

        awaitUntil(() -> Applications.healthOf(context).details().containsKey("failing"));
        assertThat(Applications.healthOf(context).details().get("failing").toString())
                .contains("@TopicSubscriber Billing.bill", "the database is down");
        awaitUntil(() -> Applications.healthOf(context).status().equals(NodeHealth.UP));

        context.stop();
        billing.isDown = false;
        context.start();
        awaitUntil(() -> billing.billed.equals(List.of("shoes")));
    }

    @Test
    void shouldKeepApplicationsApartByTheirPrefixes() throws IOException {
        final String keeper = applications.startKeeper(directory);
        final var billing = applications.start("billing", keeper + LIMITED + " prefix=billing/", Shop.class);
        final var shop = applications.start("shop", keeper + PLAIN + " prefix=shop", Shop.class);
        shop.getBean(Coordinator.class)
                .map("../common/rates", String.class, Long.class)
                .asMap()
                .put("tea", 7L);

        expectService(billing, "of billing");
        expectService(shop, "of the shop");

        final Coordinator limited = billing.getBean(Coordinator.class);
        assertThat(limited.map("../common/rates", String.class, Long.class).asMap())
                .containsEntry("tea", 7L);
        assertThat(limited.lock("order").key()).isEqualTo("billing/order");
        awaitUntil(limited.election("closer")::isLeader);
        assertThat(List.of(mayRun(billing, "cleanup"), mayRun(shop, "cleanup"))).containsOnly(true);
        awaitUntil(() -> billing.getBean(Shop.class).heard.contains("report"));
        assertThat(billing.getBean(Shop.class).heard).noneMatch(text -> text.contains("shop"));
    }

    @Test
    void shouldGiveANodeTheSameNamesAsAClient() {
        final var billing = applications.start("billing", "alone=true prefix=billing/", Shop.class);
        expectService(billing, "on a node");

        assertThat(billing.getBean(Totemic.class).replicas().status())
                .map(Replicas.Status::group)
                .contains("totemic.queue/billing/mails", "totemic.map/billing/shedlock")
                .filteredOn(group -> !group.contains("/billing/"))
                .containsExactly("totemic.locks/totemic.default");
    }

    @Test
    void shouldGoThroughARollbackAndKeepTheJobs() throws IOException {
        final int port;
        try (DatagramSocket free = new DatagramSocket(0)) {
            port = free.getLocalPort();
        }
        final ConfigurableApplicationContext[] instances = new ConfigurableApplicationContext[3];
        final BiConsumer<Integer, Class<?>[]> start = (index, release) -> instances[index] = applications.start(
                "shop",
                "peers=127.0.0.1,127.0.0.2,127.0.0.3 unencrypted=true udp-port=" + port + " node-id=" + (index + 1)
                        + " state-directory=" + directory.resolve("node-" + index),
                release);
        final BiConsumer<Integer, Class<?>[]> replace = (index, release) -> {
            instances[index].close();
            start.accept(index, release);
            awaitUntil(() -> Applications.healthOf(instances[index]).status().equals(NodeHealth.UP));
        };
        final Class<?>[] without = {};
        final Class<?>[] with = {Shop.class};
        IntStream.range(0, 3).forEach(index -> start.accept(index, without));

        replace.accept(0, with);
        expectService(instances[0], "on the first instance");
        replace.accept(0, without);
        try (WorkQueue<Mail> mails = instances[1].getBean(Coordinator.class).queue("mails", Mail.class)) {
            mails.putAndWait(new Mail("waiting"));
        }
        replace.accept(1, without);
        replace.accept(2, with);

        awaitUntil(() -> instances[2].getBean(Shop.class).heard.contains("waiting"));
    }

    sealed interface Change {}

    record Added(String item) implements Change {}

    record Removed(String item) implements Change {}

    static class Particular {
        final List<String> heard = new CopyOnWriteArrayList<>();

        @TopicSubscriber(value = "changes", fromOldest = true)
        void onAdded(final Added added) {
            heard.add(added.item());
        }

        @TopicSubscriber(value = "only added", fromOldest = true)
        void onOnlyAdded(final Added added) {
            heard.add(added.item());
        }

        @JobListener("#{'billing/' + 'mails'}")
        void send(final String mail) {
            heard.add(mail);
        }
    }

    @Test
    void shouldTakeOneCaseOfASealedTypeAndEvaluateAnExpression() {
        final var context = applications.start("shop", "alone=true", Particular.class);
        final Coordinator totemic = context.getBean(Coordinator.class);

        totemic.topic("changes", Change.class).publishAndWait("", new Removed("coffee"));
        totemic.topic("changes", Change.class).publishAndWait("", new Added("tea"));
        totemic.topic("only added", Added.class).publishAndWait("", new Added("milk"));
        totemic.queue("billing/mails", String.class).putAndWait("mail");

        final List<String> heard = context.getBean(Particular.class).heard;
        awaitUntil(() -> heard.size() == 3);
        assertThat(heard).containsExactlyInAnyOrder("tea", "milk", "mail");
    }

    /** Logs with a listener that Spring's own start, which resets the log, leaves in place. */
    static class Logged {
        static final ListAppender<ILoggingEvent> LINES = new ListAppender<>();

        @Bean
        static BeanFactoryPostProcessor listenToLog() {
            LINES.list = new CopyOnWriteArrayList<>();
            LINES.start();
            final var logger = (ch.qos.logback.classic.Logger) LoggerFactory.getLogger("totemic");
            logger.setLevel(Level.INFO);
            logger.addAppender(LINES);
            return beans -> {};
        }

        static List<String> stop() {
            NodeLoggers.flush();
            final var logger = (ch.qos.logback.classic.Logger) LoggerFactory.getLogger("totemic");
            logger.detachAppender(LINES);
            logger.setLevel(null);
            return LINES.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
        }
    }

    @Test
    void shouldLogFourLinesAndOneForEachMethod() {
        final var context = applications.start("shop", "alone=true queues.mails.slots=4", Logged.class, Shop.class);
        expectService(context, "");

        assertThat(Logged.stop())
                .filteredOn(line -> !line.contains("was not scheduled"))
                .hasSize(7)
                .contains(
                        "totemic.alone is set: this instance shares no lock or map, and its data ends with it",
                        "@JobListener Shop.send handles queue mails with 4 slots",
                        "@TopicSubscriber Shop.read follows topic news")
                .anyMatch(line -> line.startsWith("@RepeatedJob Shop.report runs by the schedule"));
    }

    @Test
    void shouldCloseASharedHandleOnlyWhenAllItsHoldersHave() {
        final Coordinator totemic =
                applications.start("shop", "alone=true", Logged.class).getBean(Coordinator.class);
        final CompletableFuture<String> handled = new CompletableFuture<>();
        final WorkQueue<String> queue = totemic.queue("shared", String.class);
        queue.consume(1, job -> handled.complete(job.value()));

        totemic.queue("shared", String.class).close();
        queue.putAndWait("mail");

        assertThat(handled).succeedsWithin(Duration.ofSeconds(30)).isEqualTo("mail");
        queue.close();
        assertThat(queue.isClosed()).isTrue();
    }

    @Test
    void shouldApplyTheRulesOfAQueueWithASlashAndShowTheBracketsForADot() {
        applications.start("shop", "alone=true queues.billing/mails.slots=4", Logged.class, Particular.class);
        assertThat(Logged.stop())
                .contains("@JobListener Particular.send handles queue billing/mails with 4 slots")
                .noneMatch(line -> line.contains("no effect"));

        assertThatThrownBy(() -> applications.start("shop", "alone=true queues.billing.mails.slots=4"))
                .hasStackTraceContaining("totemic.queues[billing.mails].slots");
    }

    @Test
    void shouldHaveAHealthIndicatorEvenIfItIsDisabled() {
        assertThat(applications.start("shop", "enabled=false").containsBean("totemicHealthIndicator"))
                .isTrue();
    }

    @Test
    void shouldLetAClientHaveDozensOfConsumers() throws IOException {
        final Coordinator client = applications
                .start("shop", applications.startKeeper(directory) + PLAIN)
                .getBean(Coordinator.class);
        final Set<String> done = ConcurrentHashMap.newKeySet();

        for (int number = 0; number < 60; number++) {
            final WorkQueue<String> queue = client.queue("queue " + number, String.class);
            queue.consume(1, job -> done.add(job.value()));
            queue.put("job " + number);
        }

        awaitUntil(() -> done.size() == 60);
    }
}
