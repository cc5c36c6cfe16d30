/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package samples;

import static io.totemic.waits.Waits.within;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.Totemic;
import io.totemic.client.TotemicClient;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.protocol.group.GroupMember;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.Place;
import io.totemic.replicated.StateMachine;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** What the samples of the manual leave to the reader's application. Each part prints what it is asked to do. */
public abstract class Application {
    protected static final String KEEPER = System.getenv("TOTEMIC_SERVERS");
    protected static final String TOKEN_FILE = System.getenv("TOTEMIC_TOKEN_FILE");

    /** Only a sample that hangs waits this long. */
    private static final Duration HANG = Duration.ofMinutes(1);

    public record Order(String item, int count) {}

    public record Payment(int cents) {}

    public record Transfer(String from, String to, long amount) {}

    public record Mail(String to) {}

    public record Row(long id, Mail mail) {}

    public record Read() {}

    public static final class Systems {
        public final List<Row> rows = new CopyOnWriteArrayList<>();

        public void send(Mail mail) {
            System.out.println("sent to " + mail.to());
        }

        public void bill(Place token) {
            System.out.println("billed with " + token);
        }

        public CompletionStage<Void> writeAsync(LocalDate day, Place token) {
            System.out.println("report of " + day);
            return completedFuture(null);
        }

        public CompletionStage<String> payAsync(String body) {
            System.out.println("paid " + body);
            return completedFuture("receipt");
        }

        public List<Row> oldest(int count) {
            return rows.stream().limit(count).toList();
        }

        public void delete(long id) {
            rows.removeIf(row -> row.id() == id);
        }
    }

    public static final class Sum implements StateMachine<Long, Long, Long> {
        @Override
        public Long initialState() {
            return 0L;
        }

        @Override
        public Applied<Long, Long> apply(Long sum, Long more, GroupMember sender, Place place) {
            return new Applied<>(sum + more, sum + more);
        }
    }

    @EnableAutoConfiguration
    static class Boot {}

    protected final Systems smtp = new Systems();
    protected final Systems database = new Systems();
    protected final Systems reports = new Systems();
    protected final Systems bank = new Systems();
    public final Systems outbox = new Systems();
    protected final Mail mail = new Mail("ben");
    protected final Payment payment = new Payment(250);
    protected final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
    protected volatile Place lastPlace = Place.NONE;
    public volatile WorkQueue<Mail> mails;
    protected EmbeddedNode node;
    protected Totemic totemic;

    private final PrintStream console = System.out;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    @BeforeEach
    protected void captureOutput() {
        System.setOut(new PrintStream(output, true));
    }

    @AfterEach
    protected void closeAll() throws Exception {
        System.setOut(console);
        console.print(output);
        scheduler.shutdownNow();
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    protected <T extends AutoCloseable> T closing(T resource) {
        open.push(resource);
        return resource;
    }

    protected void startNode() {
        node = closing(EmbeddedNode.startAlone());
        totemic = node.totemic();
    }

    protected ConfigurableApplicationContext startSpring(Class<?> beans) {
        var spring = closing(new SpringApplicationBuilder(beans, Boot.class)
                .web(WebApplicationType.NONE)
                .run("--totemic.alone=true"));
        node = spring.getBean(EmbeddedNode.class);
        return spring;
    }

    protected TotemicClient connect() {
        return closing(TotemicClient.builder(KEEPER).tokenFile(Path.of(TOKEN_FILE)).connect());
    }

    protected void inActor(Consumer<ActorContext<Void>> body) {
        spawn(Behaviors.<Void>setup(context -> {
            body.accept(context);
            return Behaviors.empty();
        }));
    }

    protected <T> ActorRef<T> printer() {
        return spawn(Behaviors.receiveMessage(message -> {
            System.out.println(message);
            return Behaviors.same();
        }));
    }

    protected <T> ActorRef<T> spawn(Behavior<T> behavior) {
        return totemic.spawn(behavior, UUID.randomUUID().toString());
    }

    protected Behavior<Read> reading(String sensor, String screen) {
        return Behaviors.setup(context -> {
            System.out.println("reading " + sensor);
            return Behaviors.receiveMessage(read -> {
                throw new IllegalStateException("the sensor is broken");
            });
        });
    }

    protected void pay(Payment due) {
        System.out.println("paid " + due.cents());
    }

    protected void answerAgain(Object earlier) {
        System.out.println("answered again");
    }

    protected void assign(Iterable<?> workers) {
        workers.forEach(worker -> System.out.println("assigned to " + worker));
    }

    protected String printed() {
        return output.toString();
    }

    /** Waits until these texts have been printed, in this order. */
    protected void expect(String... texts) {
        eventually(() -> assertThat(printed()).containsSubsequence(texts));
    }

    protected static void eventually(Runnable assertion) {
        within(HANG).untilAsserted(assertion::run);
    }

    protected static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().copy().orTimeout(HANG.toSeconds(), TimeUnit.SECONDS).join();
    }
}
