/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two states that share the log of their node. A crash leaves what the tasks so far have written. */
@SuppressWarnings("FutureReturnValueIgnored") // the tests look at the files instead
final class NodeLogTest {

    private static final int LOG_BYTES = 400;

    @TempDir
    Path directory;

    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final AtomicInteger syncs = new AtomicInteger();
    private RecordFiles files;
    private RecordFiles.Turn a;
    private RecordFiles.Turn b;

    @BeforeEach
    void startWithTwoStates() {
        start();
        a = begin("a");
        b = begin("b");
    }

    @AfterEach
    void closeFiles() {
        files.abandon();
        a.close();
        b.close();
        runTasks();
    }

    private void start() {
        files = new RecordFiles();
        files.mount(new FileDisk(directory, tasks::add, tookNs -> syncs.incrementAndGet()), LOG_BYTES);
    }

    private void restart() {
        closeFiles();
        start();
        a = files.take("a");
        b = files.take("b");
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.removeFirst().run();
        }
    }

    private void replace(final RecordFiles.Turn turn, final String label) {
        turn.submit(file -> {
            turn.replace(file, label.getBytes(StandardCharsets.UTF_8), List.of());
            return null;
        });
        runTasks();
    }

    /** The first append brings the anchor, and the second one the mark. */
    private RecordFiles.Turn begin(final String title) {
        final RecordFiles.Turn turn = files.take(title);
        replace(turn, title);
        store(turn, "1");
        store(turn, "2");
        return turn;
    }

    private static CompletionStage<Void> append(final RecordFiles.Turn turn, final String text) {
        return turn.append(text.getBytes(StandardCharsets.UTF_8), true);
    }

    private void store(final RecordFiles.Turn turn, final String text) {
        final CompletionStage<Void> stored = append(turn, text);
        runTasks();
        assertThat(stored).isCompleted();
    }

    private RecordFile fileOf(final String title) {
        return new RecordFile(new FileDisk(directory, Runnable::run), RecordFiles.nameOf(title));
    }

    /** All records in one text, and the condition unless that is INTACT. */
    private String read(final String title) {
        final StringBuilder text = new StringBuilder();
        final RecordFile.Found found =
                fileOf(title).read(record -> text.append(new String(record, StandardCharsets.UTF_8)));
        return text + (found.condition() == RecordFile.Condition.INTACT ? "" : " " + found.condition());
    }

    @Test
    void shouldHoldNoDescriptorForFilesBeyondTheFirstOnes() throws IOException {
        final List<RecordFiles.Turn> turns = IntStream.range(2, RecordFiles.OPEN_FILES_MAX)
                .mapToObj(number -> files.take("state " + number))
                .toList();
        turns.forEach(turn -> replace(turn, "label"));
        final RecordFiles.Turn late = begin("late");
        store(late, "x".repeat(LOG_BYTES));
        assertThat(read("late")).isEqualTo("late12" + "x".repeat(LOG_BYTES));

        // An open descriptor would not notice this.
        Files.delete(directory.resolve(RecordFiles.nameOf("late")));
        final CompletionStage<Void> lost = late.append(new byte[1], false);
        runTasks();

        assertThat(lost).isCompletedExceptionally();
        assertThat(directory.resolve(RecordFiles.nameOf("late"))).doesNotExist();
        late.close();
        turns.forEach(RecordFiles.Turn::close);
    }

    private Path log() {
        return directory.resolve(NodeLog.NAME);
    }

    @Test
    void shouldStoreTheAppendsOfAllStatesWithOneSync() {
        syncs.set(0);
        final List<CompletionStage<Void>> stored = List.of(append(a, "3"), append(b, "x"), append(a, "4"));
        assertThat(stored).allSatisfy(each -> assertThat(each).isNotDone());

        runTasks();

        assertThat(stored).allSatisfy(each -> assertThat(each).isCompleted());
        assertThat(syncs).hasValue(1);
        assertThat(List.of(read("a"), read("b"))).containsExactly("a1234", "b12x");
    }

    @Test
    void shouldHaveEachStoredAppendAfterAnyTaskWhileTheLogIsReplaced() {
        final StringBuilder appended = new StringBuilder("a12");
        final AtomicReference<String> stored = new AtomicReference<>("a12");
        final Random random = new Random(1);
        store(b, "x");
        for (int i = 0; i < 300; i++) {
            // The long ones go straight to the file.
            final String text = "<" + i + "-".repeat(random.nextInt(10) == 0 ? LOG_BYTES : 0) + ">";
            final String upToHere = appended.append(text).toString();
            append(a, text).thenRun(() -> stored.set(upToHere));
            for (int run = random.nextInt(3); run > 0 && !tasks.isEmpty(); run--) {
                (random.nextBoolean() ? tasks.removeFirst() : tasks.removeLast()).run();
                assertThat(read("a"))
                        .startsWith(stored.get())
                        .endsWith(stored.get().equals("a12") ? "" : ">");
            }
        }
        runTasks();

        assertThat(List.of(read("a"), read("b"))).containsExactly(appended.toString(), "b12x");
        assertThat(stored).hasValue(appended.toString());
    }

    @Test
    void shouldAnswerNoAppendBeforeALongOneThatPrecedesIt() {
        append(a, "-".repeat(LOG_BYTES));
        final CompletionStage<Void> later = append(a, "3");

        tasks.removeLast().run();

        assertThat(later).isNotDone();
        assertThat(read("a")).isEqualTo("a12");
    }

    @Test
    void shouldKeepThePartsOfAStateThatIsNotOpenedAfterACrash() {
        store(b, "x");
        restart();
        replace(a, "A");
        for (int i = 0; i < 100; i++) {
            store(a, "0123456789");
        }

        assertThat(read("b")).isEqualTo("b12x");
    }

    @Test
    void shouldGiveANewFileNoPartOfTheOneBefore() {
        store(a, "3");
        replace(a, "A");
        store(a, "1");
        store(a, "2");

        assertThat(read("a")).isEqualTo("A12");
    }

    @Test
    void shouldDoubtAContinuedFileWithoutItsLogEvenAfterThereIsANewOne() throws IOException {
        store(a, "3");
        b.close();
        runTasks();
        restart();
        Files.delete(log());
        assertThat(fileOf("a").read(record -> {}).detail()).contains("log, which is missing");

        replace(b, "B");
        store(b, "1");

        assertThat(log()).exists();
        assertThat(read("a")).isEqualTo("a12 DAMAGED");
    }

    @Test
    void shouldDoubtOnlyTheContinuedFilesIfTheLogIsDamagedAndKeepThatLog() throws IOException {
        store(a, "first");
        store(a, "second");
        store(a, "third");
        b.close();
        runTasks();
        restart();
        final String content = Files.readString(log(), StandardCharsets.ISO_8859_1);
        Files.writeString(log(), content.replace("second", "Second"), StandardCharsets.ISO_8859_1);
        assertThat(List.of(read("a"), read("b"))).containsExactly("a12first DAMAGED", "b12");

        replace(b, "B");
        store(b, "1");

        assertThat(read("a")).isEqualTo("a12 DAMAGED");
        assertThat(directory.resolve("log.damaged")).exists();
    }

    @Test
    void shouldReadTheLogAgainAfterTheDiskHasRefusedThat() throws IOException {
        store(a, "3");
        restart();
        final Path aside = Files.move(log(), directory.resolve("aside"));
        Files.createDirectory(log());
        final var whileRefused = b.submit(file -> file.read(record -> {}).condition());
        runTasks();
        Files.delete(log());
        Files.move(aside, log());
        replace(b, "B");
        store(b, "1");

        assertThat(whileRefused).isCompletedWithValue(RecordFile.Condition.DAMAGED);
        assertThat(read("a")).isEqualTo("a123");
    }

    @Test
    void shouldReplaceAFileThatCannotBeOpened() throws IOException {
        restart();
        final Path path = directory.resolve(RecordFiles.nameOf("a"));
        Files.delete(path);
        Files.createDirectory(path);
        a.submit(file -> file.read(record -> {}));
        replace(a, "A");

        assertThat(read("a")).isEqualTo("A");
        assertThat(directory.resolve(RecordFiles.nameOf("a") + ".damaged")).exists();
    }

    @Test
    void shouldStoreNothingBehindACheckpointThatHasRunOutOfMemory() {
        final AtomicBoolean isShort = new AtomicBoolean(true);
        a.submit(file -> {
            file.onProgress(() -> {
                if (isShort.getAndSet(false)) {
                    throw new OutOfMemoryError("planted");
                }
            });
            return null;
        });
        final CompletionStage<Void> first = append(a, "-".repeat(LOG_BYTES));
        runTasks();
        final CompletionStage<Void> second = append(a, "+".repeat(LOG_BYTES));
        runTasks();

        assertThat(List.of(first, second)).allSatisfy(each -> assertThat(each).isCompletedExceptionally());
    }

    @Test
    void shouldNeedNoLogAfterAnOrderlyEnd() {
        store(a, "3");

        final CompletionStage<Void> finished = files.finish();
        runTasks();
        store(b, "x");

        assertThat(finished).isCompleted();
        assertThat(log()).doesNotExist();
        assertThat(List.of(read("a"), read("b"))).containsExactly("a123", "b12x");
    }

    @Test
    void shouldMakeAFileWholeForAnAppendThatMayNotShare() throws IOException {
        store(a, "3");
        a.append(new byte[] {'4'}, false);
        runTasks();
        restart();
        Files.delete(log());

        assertThat(read("a")).isEqualTo("a1234");
    }

    @Test
    void shouldKeepAllOfAFileThatIsSuperseded() {
        store(a, "3");
        a.submit(file -> {
            file.keepAs(".superseded");
            return null;
        });
        replace(a, "A");

        final List<String> kept = new ArrayList<>();
        new RecordFile(new FileDisk(directory, Runnable::run), RecordFiles.nameOf("a") + ".superseded")
                .read(record -> kept.add(new String(record, StandardCharsets.UTF_8)));
        assertThat(kept).containsExactly("a", "1", "2", "3");
    }

    @Test
    void shouldStoreInTheFilesWhileTheLogCannotBeWritten() throws IOException {
        Files.createDirectory(directory.resolve(NodeLog.NAME + RecordFile.NEXT_ENDING));
        for (int i = 0; i < 100; i++) {
            store(a, "0123456789");
        }

        assertThat(read("a")).isEqualTo("a12" + "0123456789".repeat(100));
    }
}
