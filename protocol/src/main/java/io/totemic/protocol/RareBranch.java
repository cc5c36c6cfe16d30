/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import io.totemic.annotation.InternalApi;
import java.util.Optional;

/**
 * The branches of the cores that matter for safety or liveness, and that only an unusual order of events takes. A core
 * calls {@link #reach} in such a branch, and {@code totemic explore} lists the branches that no seed has reached.
 *
 * <p>A mark is shared by all nodes of a JVM, so it must not influence any of them. Only the simulator may call
 * {@link #isReached}, which the architecture rules enforce. Safe from any thread.
 */
@InternalApi
@SuppressWarnings("ImmutableEnumChecker") // the mark is the purpose of this type
public enum RareBranch {
    // Membership
    LONG_TRIAL_IS_REPEATED,
    SURVEY_NAMES_END_OF_ONE_PATH,
    SURVEY_NAMES_DISTANT_NODE,

    /** A member that answers badly accuses one that answers well, and is not believed. */
    DOUBTFUL_ACCUSATION_IGNORED,

    /** A node from outside would take members from a ring with a majority. */
    STRANGER_WOULD_DROP_MEMBERS,

    /** A node that keeps missing frames leaves its ring. */
    NODE_FAILS_TO_RECEIVE,

    /** A node commits while its own JOIN is still put off. */
    JOIN_SENT_JUST_BEFORE_COMMIT,

    /** A JOIN would split a majority that has already agreed. */
    JOIN_WOULD_SPLIT_MAJORITY,

    /** All candidates have agreed, but their representative sends no commit token. */
    COMMIT_TOKEN_NEVER_SENT,

    /** The process of a member ends while the commit token goes round. */
    MEMBER_ENDS_IN_COMMIT,

    /** The commit token is lost despite its retransmissions. */
    COMMIT_TOKEN_LOST,

    /** The process of a member ends while the old frames are exchanged. */
    MEMBER_ENDS_IN_RECOVERY,

    /** The token is lost while the old frames are exchanged. */
    TOKEN_LOST_IN_RECOVERY,

    /** A node keeps missing frames while the old ones are exchanged. */
    FAILURE_TO_RECEIVE_IN_RECOVERY,

    // Ordering
    /** A frame has more missing pieces than a node may send in one visit. */
    REPAIR_TAKES_SEVERAL_VISITS,
    /** Old frames are exchanged while the token carries a limit for frames. */
    RECOVERY_UNDER_CONGESTION,
    /** A ring has used half of its seqs. */
    RING_USED_UP,

    /** Frames were numbered for a ring whose formation has failed since. */
    FRAMES_OF_A_FAILED_ATTEMPT,

    /** A node gives up a recovery that another member may have completed. */
    RECOVERY_ENDS_WITH_OBLIGATIONS,

    /** A forward is out of order, too long, or beyond the window of its writer. */
    SEQUENCER_REFUSES_A_FORWARD,

    /** A ring ends while its deliveries wait for the decision on quorum. */
    RING_ENDS_BEFORE_ITS_VERDICT,

    /** A reload changes the consensus timeout while the members synchronise. */
    TIMEOUT_CHANGES_IN_THE_BARRIER,

    // Quorum and leases

    /** A node returns whose state may say that the holders here have lost. */
    TAKEOVER_DELAYED_BY_A_RETURN,

    /** Votes change by hand, so that a lease needs the promises of all members. */
    MAJORITY_IN_DOUBT,

    /** A promise has held back the votes of a node until its ring has ended. */
    VOTES_SENT_AFTER_THE_RING_ENDED,

    /** The lease runs out although the ring still stands. */
    LEASE_LAPSES_ON_A_RING,

    /** Only the pulse of another member tells of the end of a process. */
    END_LEARNT_FROM_A_PEER,

    /** A member has the roster of another cluster. */
    MEMBER_OF_ANOTHER_CLUSTER,

    /** A member has missed a change of nodes or votes. */
    MEMBER_WITH_AN_OLD_ROSTER,

    /** The operator gives up the absent nodes of a cluster with a quorum device. */
    NODES_GIVEN_UP_BESIDE_A_DEVICE,

    /** A member stores a change of the roster after the others have gone on. */
    PLEDGE_MADE_UP_LATE,

    /** A change of the roster is interrupted, and continues on the next ring. */
    PLEDGE_CARRIED_TO_A_NEW_RING,

    /** A majority changes the roster without a member that cannot store it. */
    ROSTER_CHANGES_WITHOUT_A_MEMBER,

    /** A node is banned because it pauses again and again. */
    STALLING_NODE_BANNED,

    /** Banned nodes may return early, because they are needed. */
    BANNED_NODES_READMITTED,

    // Groups

    /** A transitional configuration overtakes the announcement of its regular one. */
    RING_ENDS_BEFORE_IT_IS_ANNOUNCED,

    /** A member ends when all parts of its long message are on their way. */
    SENDER_DIES_BEHIND_A_LONG_MESSAGE,

    /** A member that takes no events is put out of its group. */
    MEMBER_EVICTED,

    /** A change of the ring tears a long message. */
    LONG_MESSAGE_TORN,

    // Replication
    /** A write waits, because a lock that its node held at the call is in doubt. */
    WRITE_AWAITS_ITS_LOCK,
    /** A write is given up, because a lock that its node held at the call is lost. */
    WRITE_OUTLIVES_ITS_LOCK,
    /** A new life gives new numbers to entries that may never have been confirmed. */
    LIFE_RENUMBERS_ENTRIES,
    /** A ring has quorum without a majority, and absent nodes may have had a later one. */
    ROUND_AWAITS_YOUNGER_RING,
    /** A recovery is forced on a ring that is quorate but not primary. */
    RECOVERY_AWAITS_YOUNGER_RING("Only options such as two_node make such a ring, and no history with them forces a"
            + " recovery. GrowingTokensTest does."),
    /** The states of a round count only on the next ring. */
    ROUND_WAITS_FOR_NEXT_RING,
    /** The first member opens a round again, because another member has opened one with an older roster. */
    ROUND_REOPENED_FOR_ROSTER,
    /** A round finds too few states while commands are held back. */
    ROUND_REFUSES_HELD_COMMAND,
    /** A source that is slow to encode lets another member send the state. */
    ROUND_PASSES_TRANSFER_ON,
    /** A round begins while a member is fetching the state of an earlier one. */
    TRANSFER_OUTLASTS_ITS_ROUND,
    /** The source of a transfer has been silent for too long, or has forgotten it. */
    TRANSFER_IS_LOST,
    /** Witnesses prove a state to be the latest, but too few members would have the next command. */
    ROUND_HAS_TOO_FEW_COPIES,
    /** A state comes into force in a transitional configuration. */
    ROUND_IN_FORCE_AS_RING_ENDS,
    /** A replica gives up a transfer, because it has no room for more commands or cannot apply the entries. */
    REPLICA_OUTRUN_BY_COMMANDS,
    /** A replica takes back its last commands before it replays what it has missed. */
    REPLICA_STEPS_BACK,
    /** A command of this replica is delivered after a missing frame. */
    REPLICA_STOPS_AT_GAP,
    /** The members continue without a file that is readable. */
    FILE_LOSES_ITS_SAY,

    // Maps
    /** A call carries the token of an earlier holder. */
    MAP_REFUSES_STALE_TOKEN,
    /** A write would make a map too large. */
    MAP_FULL,

    // Locks
    REPLICA_BLOCKS_WHILE_NO_ROUND_WAITS,

    /** A request or release may or may not have been executed. */
    LOCK_COMMAND_WITHOUT_OUTCOME,

    /** The table begins anew while a request is on its way. */
    TABLE_BEGINS_ANEW_UNDER_A_REQUEST("In the histories a table begins anew only after the lease of its node has"
            + " ended, which ends such a request first. TableRequestsTest has the other order."),

    /** The table was interrupted between a request and its answer. */
    LOCK_ANSWER_OVERTAKEN,

    /** The table has a request that its node had already given up. */
    FORGOTTEN_REQUEST_FOUND,

    /** A request that was sent twice holds the lock again after a loss. */
    LOCK_HELD_UNDER_ANOTHER_TOKEN(
            "No history can hold back the second copy of a request until the first has lost its lock."
                    + " TableRequestsTest does."),

    /** A suspended holder gets its lock back, because nobody had it meanwhile. */
    SUSPENDED_HOLDER_CONTINUES,

    /** Locks pass on from a node that still runs, but whose replica stands aside. */
    TAKEOVER_FROM_A_BLOCKED_REPLICA,

    // Roles

    /** The lock table refuses the request for a role. */
    LOCK_OF_A_ROLE_REFUSED,

    /** A role is lost before its listener could be told that it is active. */
    ROLE_LOST_BEFORE_ITS_START,

    /** A call of the listener outlasts its timeout. */
    ROLE_LISTENER_OVERDUE,

    /** A standby leaves the queue of a lock for a node that is planned before it. */
    STANDBY_LETS_ANOTHER_PASS,

    // Sessions of clients

    /** A round finds that the host of a session has not stayed. */
    GUEST_LOSES_ITS_HOST,

    /** A write of a client is answered from the memory of its session, because it was made before. */
    GUEST_REPEATS_A_WRITE,

    /** A session ends in a state because no node has attended it for its timeout. */
    UNATTENDED_GUEST_ENDS,

    // Queues and topics

    /** A job is taken back because the node of its consumer was lost. */
    JOB_OF_A_LOST_CONSUMER,

    /** A consumer reports the end of a job whose claim it has lost. */
    JOB_SETTLED_TOO_LATE,

    /** A handler succeeds after its claim was taken away, and nobody has claimed the job since. */
    LATE_SUCCESS_COUNTS,

    /** A ready job passes a free slot, because it needs another consumer. */
    JOB_HELD_BACK,

    /** A run is due when its schedule is changed. */
    DUE_RUN_OUTLIVES_ITS_SCHEDULE,

    /** The next occurrence of a repeated job is already past when it is planned. */
    OCCURRENCES_MISSED,

    /** A job is claimed for a consumer that has closed or has no free slot. */
    CLAIM_WITHOUT_A_FREE_SLOT,

    /** A publisher repeats an event that subscribers may have had in a lost life. */
    EVENT_OF_A_LOST_LIFE_REPEATED,

    /** A new life finds events that may never have been confirmed. */
    UNCONFIRMED_EVENTS_MOVED;

    private final String whyNotSimulated;
    private volatile boolean isReached;

    RareBranch() {
        this("");
    }

    /** A branch that no run of the simulator can reach, for the reason that this sentence gives. */
    RareBranch(final String whyNotSimulated) {
        this.whyNotSimulated = whyNotSimulated;
    }

    /** Marks this branch as taken. Every call after the first only reads one field. */
    public void reach() {
        if (!isReached) {
            isReached = true;
        }
    }

    /** Marks this branch as taken if the condition holds, for a case that has no block of its own. */
    public void reachIf(final boolean isTaken) {
        if (isTaken) {
            reach();
        }
    }

    /** Whether any node of this JVM has taken this branch. */
    public boolean isReached() {
        return isReached;
    }

    /** Why the simulator cannot reach this branch; empty if it can. */
    public Optional<String> whyNotSimulated() {
        return Optional.of(whyNotSimulated).filter(reason -> !reason.isEmpty());
    }
}
