/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import io.totemic.client.Coordinator;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.lock.LeaderElection;
import io.totemic.queue.Job;
import io.totemic.queue.JobSchedule;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.Place;
import io.totemic.roles.Redundancy;
import io.totemic.roles.Roles;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.MDC;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.scheduling.annotation.Async;

/** Annotated methods, and all that the application has opened by hand, from the start of a context to its close. */
@Timeout(90)
final class ListenersTest {

    private static final String TOKEN = "token-of-the-clients";

    @TempDir
    Path directory;

    record Mail(String to) {}

    /** Stands for a pool of connections, and notes each use. */
    static final class Pool implements AutoCloseable {
        final List<String> uses = new CopyOnWriteArrayList<>();
        private volatile boolean isClosed;

        void use(final String what) {
            uses.add(isClosed ? what + " on a closed pool" : what);
        }

        /** Uses the pool before and after a pause. */
        void useSlowly(final String what) {
            use(what + " begins");
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(700));
            use(what + " ends");
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }

    /** Its pool is younger than the node, so Spring destroys the pool first. */
    static class Shop {
        private final Pool pool = new Pool();

        Shop(final Coordinator totemic) {
            totemic.queue("by hand", String.class).consume(1, job -> pool.useSlowly("consumer"));
            totemic.map("prices", String.class, Long.class)
                    .watch("tea", entry -> entry.ifPresent(any -> pool.useSlowly("watch")));
            totemic.election("reporter", new LeaderElection.Listener() {
                @Override
                public void onElected(final Place token) {
                    pool.use("elected");
                }

                @Override
                public void onDeposed() {
                    pool.useSlowly("deposed");
                }
            });
        }

        @Bean
        Pool pool() {
            return pool;
        }

        @JobListener("${queue:mails}")
        void send(final Job<Mail> job) {
            pool.useSlowly("mail to " + job.value().to() + " as " + MDC.get("totemic.job"));
        }

        @TopicSubscriber(value = "news", fromOldest = true)
        void read(final String news) {
            pool.useSlowly(news);
        }

        @RepeatedJob(every = "1s")
        void report() {
            pool.use("report");
        }
    }

    private static ConfigurableApplicationContext start(final String properties, final Class<?>... beans) {
        return new SpringApplicationBuilder(beans)
                .sources(TotemicAutoConfiguration.class)
                .properties("spring.main.banner-mode=off", "spring.application.name=shop")
                .run(Stream.of(properties.split(" "))
                        .map(each -> "--totemic." + each)
                        .toArray(String[]::new));
    }

    private static <T> T await(final CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    /** Closes the context while each kind of listener is busy. */
    private static List<String> closeWhileBusy(final ConfigurableApplicationContext context) {
        final Pool pool = context.getBean(Pool.class);
        final Coordinator totemic = context.getBean(Coordinator.class);
        awaitUntil(() -> pool.uses.containsAll(List.of("report", "elected")));
        for (final String to : List.of("anna", "bert", "carl")) {
            await(totemic.queue("mails", Mail.class).put(to, new Mail(to)));
        }
        await(totemic.queue("by hand", String.class).put(""));
        await(totemic.topic("news", String.class).publish("", "event"));
        await(totemic.map("prices", String.class, Long.class).put("tea", 3L));
        awaitUntil(() -> pool.uses.containsAll(
                List.of("mail to bert as bert begins", "consumer begins", "event begins", "watch begins")));
        context.close();
        assertThat(pool.uses)
                .contains(
                        "mail to anna as anna ends",
                        "mail to bert as bert ends",
                        "consumer ends",
                        "event ends",
                        "watch ends",
                        "deposed ends")
                .noneMatch(use -> use.contains("closed pool"));
        return pool.uses;
    }

    static class WithRoles {
        WithRoles(final EmbeddedNode node, final Pool pool) {
            node.roles("import", List.of("eu"), Redundancy.of(1, 0), new Roles.Listener() {
                @Override
                public void onReleased(final String work) {
                    pool.useSlowly("release");
                }
            });
        }
    }

    @Test
    void shouldDrainANodeBeforeAnyBeanIsDestroyed() {
        assertThat(closeWhileBusy(start("alone=true queues.mails.slots=2", Shop.class, WithRoles.class)))
                .contains("release ends");
    }

    @Test
    @Tag("full")
    void shouldDrainAClientAndSuspendTheScheduleWithTheLastAnnotation() throws IOException {
        final int port = freePort();
        try (ConfigurableApplicationContext server = startServer(port)) {
            final Coordinator node = server.getBean(Coordinator.class);
            final WorkQueue<Mail> mails = node.queue("mails", Mail.class);
            final WorkQueue<String> repeated = node.queue("shop-repeated-jobs", String.class);
            node.queue("by hand", String.class);
            node.topic("news", String.class);
            node.map("prices", String.class, Long.class);
            final String client = "servers=http://127.0.0.1:" + port + " token=" + TOKEN + " jobs.slots=2";

            closeWhileBusy(start(client, Shop.class));
            assertThat(await(mails.counts()).claimed()).isZero();
            assertThat(await(repeated.schedules())).map(JobSchedule::id).containsExactly("Shop.report");

            final ConfigurableApplicationContext next = start(client);
            awaitUntil(() -> await(repeated.schedules()).get(0).nextRun().isEmpty());
            next.close();
        }
    }

    static class Closing {
        final CompletableFuture<Void> closed = new CompletableFuture<>();
        private final ConfigurableApplicationContext context;

        Closing(final ConfigurableApplicationContext context) {
            this.context = context;
        }

        @JobListener("mails")
        void send(final Mail mail) {
            context.close();
            closed.complete(null);
        }
    }

    /** Otherwise the handler would wait for itself, and its job would then close one instance after another. */
    @Test
    @Tag("full")
    void shouldCountTheAttemptOfAHandlerThatClosesItsContext() throws Exception {
        final int port = freePort();
        try (ConfigurableApplicationContext server = startServer(port)) {
            final WorkQueue<Mail> mails = server.getBean(Coordinator.class).queue("mails", Mail.class);
            final String client = "servers=http://127.0.0.1:" + port + " token=" + TOKEN + " jobs.max-attempts=1";
            final Closing handler = start(client, Closing.class).getBean(Closing.class);

            await(mails.put(new Mail("anna")));

            handler.closed.get(15, TimeUnit.SECONDS);
            awaitUntil(() -> await(mails.counts()).dead() == 1);
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket free = new ServerSocket(0)) {
            return free.getLocalPort();
        }
    }

    private ConfigurableApplicationContext startServer(final int port) throws IOException {
        final Path tokens = Files.writeString(Files.createTempFile(directory, "tokens", ""), TOKEN);
        return start("alone=true http.address=127.0.0.1:" + port + " http.client-token-file=" + tokens);
    }

    static class Traced {
        final List<String> seen = new CopyOnWriteArrayList<>();

        /** Stands for a tracer, which writes a header at the producer and reads it at the consumer. */
        @Bean
        ObservationRegistry registry() {
            final ObservationRegistry registry = ObservationRegistry.create();
            registry.observationConfig().observationHandler(new ObservationHandler<>() {
                @Override
                public boolean supportsContext(final Observation.Context context) {
                    return true;
                }

                @Override
                public void onStart(final Observation.Context context) {
                    if (context instanceof SenderContext<?> sender) {
                        inject(sender);
                    }
                }

                @Override
                public void onStop(final Observation.Context context) {
                    if (context instanceof ReceiverContext<?> receiver) {
                        seen.add(context.getContextualName() + " in " + extract(receiver) + ": " + context.getError());
                    }
                }
            });
            return registry;
        }

        private static <C> void inject(final SenderContext<C> sender) {
            sender.getSetter().set(sender.getCarrier(), "baggage", "x".repeat(600));
            sender.getSetter().set(sender.getCarrier(), "traceparent", "00-a&b=c");
        }

        private static <C> String extract(final ReceiverContext<C> receiver) {
            return receiver.getGetter().get(receiver.getCarrier(), "traceparent");
        }

        @JobListener("orderMails")
        CompletionStage<?> send(final Mail mail) {
            return CompletableFuture.failedFuture(new IOException("no route"));
        }
    }

    @Test
    void shouldObserveEachAttemptInTheTraceOfItsProducerAlsoAfterARestartOfTheContext() {
        try (ConfigurableApplicationContext context = start(
                "alone=true jobs.retry-for=1h jobs.first-backoff=0 queues.order-mails.max-attempts=2", Traced.class)) {
            final WorkQueue<Mail> mails = context.getBean(Coordinator.class).queue("orderMails", Mail.class);
            context.stop();
            await(mails.put(new Mail("anna")));
            assertThat(await(mails.counts()).ready()).isOne();
            context.start();
            awaitUntil(() -> await(mails.counts()).dead() == 1);

            assertThat(context.getBean(Traced.class).seen)
                    .containsExactlyElementsOf(
                            Collections.nCopies(2, "orderMails run in 00-a&b=c: java.io.IOException: no route"));
        }
    }

    static class WrongCron {
        @RepeatedJob(cron = "0 0 25 * * *")
        void run() {}
    }

    static class Generic {
        @JobListener("a")
        void run(final List<Mail> mails) {}
    }

    static class Unawaited {
        @Async
        @JobListener("a")
        void run(final Mail mail) {}
    }

    @Scope(proxyMode = ScopedProxyMode.TARGET_CLASS)
    static class Unproxied {
        @JobListener("a")
        final void run(final Mail mail) {}
    }

    static class Plain {
        @JobListener("a")
        void run(final Mail mail) {}
    }

    @Test
    @Tag("full")
    void shouldNameTheMethodOrThePropertyThatIsWrong() {
        assertThatThrownBy(() -> start("alone=true", WrongCron.class))
                .hasStackTraceContaining("@RepeatedJob on WrongCron.run: the cron expression");
        assertThatThrownBy(() -> start("alone=true", Generic.class)).hasStackTraceContaining("put them into a record");
        assertThatThrownBy(() -> start("alone=true", Unawaited.class)).hasStackTraceContaining("with @Async");
        assertThatThrownBy(() -> start("alone=true", Unproxied.class)).hasStackTraceContaining("must not be final");
        assertThatThrownBy(() -> start("alone=true queues.a.slots=0", Plain.class))
                .hasStackTraceContaining("totemic.queues.a.slots is 0");
        assertThatThrownBy(() -> start("alone=true queues.a.slot=2", Plain.class))
                .hasStackTraceContaining("Did you mean totemic.queues.a.slots?");
    }
}
