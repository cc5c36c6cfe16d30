/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.memory.Account;
import io.totemic.memory.Footprint;
import io.totemic.memory.StateBudget;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DiskReserveTest {
    private static final int MIB = 1 << 20;

    @TempDir
    private Path directory;

    private long capacityBytes = 20 * MIB;
    private long roomBytes;
    private final StateBudget budget = new StateBudget(group -> group, new SizesFile(new RecordFiles()));
    private SmallDisk small;
    private DiskReserve reserve;
    private DiskWatch watch;

    /** The directory, of which all files together may have {@link #capacityBytes}. */
    private final class SmallDisk implements InvocationHandler {
        private final Object target;

        private SmallDisk(final Object target) {
            this.target = target;
        }

        private <T> T as(final Class<T> type) {
            return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this));
        }

        @Override
        public Object invoke(final Object proxy, final Method method, final Object[] arguments) throws Throwable {
            if (method.getName().equals("write")
                    && (long) arguments[0] + ((byte[]) arguments[1]).length - ((Disk.File) target).sizeBytes()
                            > freeBytes()) {
                throw new IOException("No space left on device");
            }
            final Object result = method.invoke(target, arguments);
            return result instanceof Disk.File file ? new SmallDisk(file).as(Disk.File.class) : result;
        }
    }

    private long freeBytes() {
        return capacityBytes
                - Arrays.stream(directory.toFile().listFiles())
                        .mapToLong(file -> file.length())
                        .sum();
    }

    private void letAnotherProgramTakeAll() {
        capacityBytes -= freeBytes();
    }

    @BeforeEach
    void open() throws IOException {
        small = new SmallDisk(new FileDisk(directory, Runnable::run));
        reserve = new DiskReserve(small.as(Disk.class), "reserve");
        watch = new DiskWatch(reserve, () -> OptionalLong.of(freeBytes()), budget, (_, room) -> roomBytes = room);
    }

    @AfterEach
    void close() {
        reserve.close();
    }

    private Account store(final long bytes) {
        final Account account = budget.open("map", true, 0, () -> {});
        account.update(Footprint.of(bytes), true);
        watch.look();
        return account;
    }

    private void replace(final int bytes) throws IOException {
        final RecordFile file = new RecordFile(new CoveredDisk(small.as(Disk.class), reserve), "map.state");
        try {
            file.replace(List.of(new byte[1], new byte[bytes]));
        } finally {
            file.close();
        }
    }

    @Test
    void shouldHoldNoSpaceOnANodeWithoutDurableState() {
        watch.look();

        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldReplaceAFileAgainAndAgainWhileAnotherProgramTakesWhatIsFree() throws IOException {
        store(2 * MIB);
        replace(2 * MIB);
        final long heldBytes = reserve.heldBytes();
        assertThat(heldBytes).isBetween(11L * MIB, 12L * MIB);

        for (int i = 0; i < 20; i++) {
            letAnotherProgramTakeAll();
            replace(2 * MIB);
        }

        assertThat(reserve.heldBytes()).isEqualTo(heldBytes);
    }

    @Test
    void shouldRefuseGrowthAsSoonAsAWriteNeedsTheReserve() throws IOException {
        store(2 * MIB);
        watch.look();
        assertThat(budget.roomFor("map")).isGreaterThan(4 * MIB);
        letAnotherProgramTakeAll();

        replace(MIB);

        assertThat(roomBytes).isNegative();
        assertThat(budget.roomFor("map")).isLessThan(2 * MIB);
        assertThat(budget.roomFor("in memory")).isGreaterThan(100 * MIB);
        assertThat(budget.onBudgetFull("map")).startsWith("the disk of this node has no room for this");
        assertThat(budget.use().refusals()).isZero();
    }

    @Test
    void shouldHaveRoomAgainAfterRemovalsAlthoughNothingIsFree() {
        final Account account = store(4 * MIB);
        letAnotherProgramTakeAll();
        account.update(Footprint.of(MIB), true);

        watch.look();

        assertThat(budget.roomFor("map")).isGreaterThan(2 * MIB);
    }

    @Test
    void shouldFailAWriteThatTheReserveCannotCover() {
        store(1);
        letAnotherProgramTakeAll();

        assertThatThrownBy(() -> replace(9 * MIB)).hasMessage("No space left on device");
        watch.look();
        assertThat(reserve.heldBytes()).isGreaterThan(8 * MIB);
    }

    @Test
    void shouldUseTheReserveOfAnEarlierProcessAndShrinkItOnlyLater() throws IOException {
        capacityBytes = 40 * MIB;
        store(10 * MIB).erase();
        reserve.close();
        letAnotherProgramTakeAll();

        open();
        replace(10 * MIB);
        watch.look();
        assertThat(reserve.heldBytes()).isGreaterThan(12 * MIB);

        replace(1);
        IntStream.range(0, 60).forEach(_ -> watch.look());
        assertThat(reserve.heldBytes()).isEqualTo(8 * MIB);
    }
}
