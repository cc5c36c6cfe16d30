/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease.core;

import io.totemic.protocol.Deadlines;
import io.totemic.protocol.Effects;
import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.LeaseValue;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PrimaryRule;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.Pulse;
import io.totemic.quorum.core.RingContinuity;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * The quorum lease of one node, and its promises to the others. All that applications learn of it is {@link #value}.
 *
 * <pre>
 * input            INSTALLED          CONTRIBUTED     SYNCHRONISED    LAPSED      ABANDONED          SUSPENDED
 * ring installed   INSTALLED in every phase; the tokens of the ring before count as echoes of all its members
 * votes, and no    contribute;        -               -               -           contribute;        -
 *   promise binds  CONTRIBUTED                                                    SUSPENDED
 * all contributed  -                  SYNCHRONISED    -               -           -                  stays
 * GATHER           ABANDONED          SUSPENDED       SUSPENDED       SUSPENDED   stays              stays
 * lease runs out,  stays              stays           regroup;        stays       stays              stays
 *   new silence                                       LAPSED
 * primary          in every phase: the lease rests on this ring
 * pending          in every phase: the lease goes on
 * not primary      in every phase: no lease
 * question         in every phase: a promise to a member that has been on a ring to which this node contributed
 * echo             in every phase: renews the lease
 * </pre>
 *
 * <p>{@link Regime} says what renews the lease. Not thread-safe. Source: {@code docs/internals/lease.md}.
 */
public final class Lease {

    /** The columns of the table: where this node is in the life of its ring. */
    enum Phase {
        /** The node has a ring, and holds back its contribution. */
        INSTALLED,
        CONTRIBUTED,
        SYNCHRONISED,

        /** The node has asked for a new ring. */
        LAPSED,

        /** The ring has ended before this node contributed, or there has been no ring yet. */
        ABANDONED,

        /** The ring has ended after this node contributed. */
        SUSPENDED
    }

    /** What renews the lease. */
    enum Regime {
        /** Tokens do, and echoes while the token is late. */
        TOKENS_AND_ECHOES,

        /**
         * Only echoes do, for the term {@code token}. Some members have set {@code totemic.silence}, so their tokens
         * are no promises, but the ring does not watch for silence.
         */
        ECHOES,

        /** Only echoes do, for the term {@code totemic.silence}, after which a node is excluded. */
        SILENCE
    }

    private final ToLongFunction<NodeId> lifeOf;
    private final long startedNs;
    private final long forgottenUntilNs;
    private final LongestPromise longest;
    private final ClientLeases ofClients;
    private final Promises promises = new Promises();
    private final Echoes echoes = new Echoes();
    private final Tokens tokens = new Tokens();
    private final EarlierLeases earlier = new EarlierLeases();
    private final RingContinuity continuity = new RingContinuity();
    private final CutOffNodes cutOff = new CutOffNodes();

    /** The timers in force, and those that take their place once the longest promise is on disk. */
    private LeaseSettings settings;

    private LeaseSettings wanted;
    private boolean areTimersUnannounced;

    private Phase phase = Phase.ABANDONED;
    private RegularConfiguration installed;

    /** Whether the installed ring has a majority by the rule of the primary ring before it. */
    private boolean hasInstalledMajority;

    private Optional<byte[]> votes = Optional.empty();
    private long contributedSilenceNs;
    private Seniority seniority = Seniority.NONE;
    private RingId synchronised;

    /** That of the last synchronised ring; 0 unless it watches for silence. */
    private long silenceNs;

    /** Whether a member of the last synchronised ring promises nothing with its tokens. */
    private boolean areTokensRefused;

    /** Null if the last quorum decision gave no lease. */
    private PrimaryRing primary;

    private long echoesUntilNs = LeaseTerm.PAST_NS;
    private long firstEchoesDueNs = LeaseTerm.PAST_NS;
    private boolean isInForce;
    private boolean hasEnded;

    /** Whether this is the first process of its node, and has been on no primary ring. */
    private boolean isUnused;

    private LeaseValue.Basis basis = LeaseValue.NONE.basis();

    /**
     * The lease of a node that starts.
     *
     * @param storedNs the longest promise of the previous process; 0 if that is not known
     * @param lifeOf the epoch of the process of another node that was heard last
     */
    public Lease(
            final LeaseSettings settings,
            final long storedNs,
            final long storedForClientsNs,
            final boolean isFirstStart,
            final ToLongFunction<NodeId> lifeOf,
            final long nowNs) {
        this.settings = settings;
        this.lifeOf = lifeOf;
        wanted = settings;
        startedNs = nowNs;
        isUnused = isFirstStart;
        longest = new LongestPromise(storedNs, settings.consensusNs(), nowNs);
        ofClients = new ClientLeases(settings.clientLeaseNs(), storedForClientsNs, nowNs);
        // The file may have been lost.
        final long forgottenNs = Math.max(storedNs, settings.consensusNs());
        forgottenUntilNs = nowNs + forgottenNs;
    }

    /** The lease as applications are to see it. */
    public LeaseValue value() {
        return new LeaseValue(basis, isInForce, untilNs());
    }

    /** When the lease ends unless it is renewed. */
    public long untilNs() {
        return Math.max(tokens.untilNs(), echoesUntilNs);
    }

    /** When all nodes that were excluded after {@code totemic.silence} have reported that they have no quorum. */
    public long absentInformedNs() {
        return cutOff.informedNs();
    }

    /** The timers have changed. */
    public void onSettings(final LeaseSettings changed, final long nowNs) {
        wanted = changed;
        areTimersUnannounced = true;
        longest.onConsensus(changed.consensusNs(), nowNs);
    }

    /** The longest promise is on disk. */
    public void onStored() {
        longest.onWritten();
    }

    /** {@link LeaseEffect.StoreClientLease} is done. */
    public void onClientLeaseStored() {
        ofClients.onDisk().onWritten();
    }

    /** The token timeout of this node, and the shortest time that a member promises with each token. */
    public void onTimeouts(final long tokenNs, final long promisedNs) {
        tokens.onTimeouts(tokenNs, promisedNs);
    }

    /** The last two tokens of this ring arrived at these times. */
    public void onTokens(final RingId ring, final long sinceNs, final long lastNs) {
        if (installed != null && ring.equals(installed.ringId())) {
            tokens.onTokens(sinceNs, lastNs);
        }
    }

    /** GATHER was entered. */
    public void onSuspended() {
        phase = isHoldingBack() ? Phase.ABANDONED : Phase.SUSPENDED;
        votes = Optional.empty();
    }

    /** These nodes did not come along when the ring changed. */
    public void onLeft(final NodeSet left, final long nowNs) {
        continuity.onLeft(left);
        earlier.onLeft(left, nowNs);
    }

    /** A ring is installed. Returns whether holders of locks may continue on it. */
    public boolean onInstalled(final RegularConfiguration ring, final long nowNs) {
        final boolean hadLease = isProtected(nowNs);
        promises.onLastToken(tokens.lastNs(), settings);
        if (primary != null && primary.ringId().equals(installed.ringId())) {
            echoes.onTokens(primary.members(), tokens.untilNs());
        }
        tokens.onInstalled();
        installed = ring;
        hasInstalledMajority = primary != null && primary.rule().isMajority(ring.members());
        phase = Phase.INSTALLED;
        votes = Optional.empty();
        final NodeSet restarted = promises.onInstalled(ring.members().minus(settings.self()), lifeOf);
        // Once this ring has a lease, nobody waits for what its members have forgotten.
        echoes.forget(restarted::contains);
        recount();
        rebase(basis.primary(), basis.notBeforeNs(), basis.takeover(), basis.rule());
        // A process that was away may bring a state in which the holders here have lost. A new process has none.
        final boolean haveStayed =
                continuity.haveStayed(primary != null ? ring.joined().minus(restarted) : ring.joined());
        if (hadLease && !haveStayed) {
            RareBranch.TAKEOVER_DELAYED_BY_A_RETURN.reach();
            earlier.delayTakeover(nowNs + marginNs());
        }
        return haveStayed && isProtected(nowNs);
    }

    /** The vote count has its contribution, which {@link #advance} passes on when no promise stands against it. */
    public void onVotes(final byte[] contribution) {
        votes = Optional.of(contribution);
    }

    /** All members have contributed. Returns what they have said about votes. */
    public SortedMap<NodeId, byte[]> onSynchronised(final SortedMap<NodeId, byte[]> contributions, final long nowNs) {
        final TreeMap<NodeId, byte[]> said = new TreeMap<>(contributions);
        final TreeMap<NodeId, Terms> terms = new TreeMap<>();
        contributions.forEach((member, bytes) -> Terms.of(bytes).ifPresent(read -> terms.put(member, read)));
        said.replaceAll((member, bytes) -> Terms.votesOf(bytes));
        earlier.onSynchronised(terms, nowNs);
        if (isWatching() && primary != null) {
            cutOff.onLost(promises.stillRunning(primary.members().minus(installed.members()), lifeOf), settings, nowNs);
        }
        cutOff.onRing(installed.members(), hasInstalledMajority);
        synchronised = installed.ringId();
        phase = hasRingEnded() ? phase : Phase.SYNCHRONISED;
        terms.forEach((member, each) -> promises.onNotice(member, each.noticeNs()));
        silenceNs = terms.size() == installed.members().size() ? Terms.silenceOf(terms.values()) : 0;
        areTokensRefused = installed.members().size() > 1
                && installed.members().asList().stream()
                        .anyMatch(member -> !promisesByTokens(
                                terms.containsKey(member) ? terms.get(member).silenceNs() : Long.MAX_VALUE));
        if (isWatching()) {
            promises.onWatched(nowNs + silenceNs + marginNs());
        }
        rebase(basis.primary(), basis.notBeforeNs(), basis.takeover(), basis.rule());
        return said;
    }

    /**
     * Subscribers are about to receive this status of the vote count. Returns whether its ring is primary.
     *
     * @param isMajorityEnough whether each later primary ring will have a majority by {@code rule}
     */
    public boolean onStatus(
            final QuorumStatus status, final PrimaryRule rule, final boolean isMajorityEnough, final long nowNs) {
        rebase(basis.primary(), basis.notBeforeNs(), basis.takeover(), rule);
        if (status.verdict().state() == QuorumVerdict.State.PENDING) {
            isInForce = primary != null;
            return false;
        }
        continuity.onVerdict();
        final boolean isPrimary = rule.isPrimary(status.members(), status.verdict());
        if (isPrimary && !hasEnded && status.ringId() != null) {
            begin(status, rule, isMajorityEnough, nowNs);
        } else {
            drop();
        }
        return isPrimary;
    }

    private void begin(
            final QuorumStatus status, final PrimaryRule rule, final boolean isMajorityEnough, final long nowNs) {
        final long startNs = earlier.onPrimary(status, rule, tokens.termNs(), nowNs);
        final LeaseTerm.Takeover takeover = new LeaseTerm.Takeover(
                earlier.takeoverNs(),
                isWatching() ? silenceNs + marginNs() : 0,
                ofClients.onPrimary(earlier.terms(), rule),
                earlier.isFirst());
        isUnused = false;
        rebase(installed.ringId(), startNs, Optional.of(takeover), rule);
        final boolean isNew = !restsOnInstalledRing();
        primary = new PrimaryRing(installed.ringId(), status.members(), rule, isMajorityEnough);
        echoes.forget(node -> !primary.members().contains(node));
        final long termEndNs = nowNs + LeaseTerm.reliablePartNs(termNs());
        if (isWatching()) {
            // Otherwise the longer lease of an earlier ring would look like one that runs out.
            echoes.limit(termEndNs);
        }
        recount();
        if (isNew && needsEchoes()) {
            firstEchoesDueNs = echoesUntilNs > nowNs ? LeaseTerm.PAST_NS : termEndNs;
        }
        tokens.count(!needsEchoes());
        isInForce = true;
    }

    /** The votes are changing, so that it is not known which rings can be primary next. */
    public void onVotesInDoubt() {
        if (primary != null && primary.isMajorityEnough()) {
            RareBranch.MAJORITY_IN_DOUBT.reach();
            primary = primary.needingAll();
            recount();
        }
    }

    /** This node leaves or has failed. It never has a lease again. */
    public void end() {
        hasEnded = true;
        drop();
    }

    private void drop() {
        isInForce = false;
        primary = null;
        echoes.forget(node -> true);
        tokens.count(false);
        recount();
    }

    /** The process of another node has ended or left, and so have the promises to it. */
    void onEnded(final long life, final boolean isHearsay) {
        promises.onEnded(life, isHearsay);
    }

    /** Answers a question, with a promise unless {@code mayPromise} is false or the asker is no member. */
    Pulse.Echo answer(final Pulse pulse, final Pulse.Question question, final boolean mayPromise, final long nowNs) {
        if (question.ringSeq() == synchronisedSeq() && !isWatching()) {
            promises.onNotice(pulse.sender(), question.termNs() + question.marginNs());
        }
        return promises.echo(pulse, question, mayPromise ? longestPromiseNs(question) : 0, nowNs);
    }

    /**
     * A node that has been alone still asks for {@code token}, because a ring of one does not watch for silence. If it
     * then had to be excluded, the next ring would wait for that long.
     */
    private long longestPromiseNs(final Pulse.Question question) {
        final boolean isFromElsewhere = isWatching()
                && question.ringSeq() != synchronisedSeq()
                && question.ringSeq() != installed.ringId().seq();
        return isFromElsewhere ? Math.min(silenceNs, settings.consensusNs()) : settings.consensusNs();
    }

    /** An answer to a question of this process has arrived. */
    void onEcho(final Pulse pulse, final Pulse.Echo echo, final long nowNs) {
        if (primary != null && isOfMember(pulse)) {
            echoes.onEcho(pulse.sender(), echo, primary, nowNs);
            if (echoes.mayProlongLease()) {
                recount();
            }
        }
    }

    /** Stores, announces and contributes what is due. */
    public void advance(final long nowNs, final Effects<LeaseEffect> out) {
        if (nowNs >= longest.writeAtNs()) {
            out.add(new LeaseEffect.Store(longest.beginWrite()));
        }
        if (nowNs >= ofClients.onDisk().writeAtNs()) {
            out.add(new LeaseEffect.StoreClientLease(ofClients.onDisk().beginWrite()));
        }
        if (!isOnDisk()) {
            return;
        }
        settings = wanted;
        if (areTimersUnannounced) {
            areTimersUnannounced = false;
            out.add(new LeaseEffect.AnnounceTimers());
        }
        if (votes.isPresent() && !isBound(nowNs)) {
            contribute(votes.get(), nowNs, out);
        }
    }

    private void contribute(final byte[] ownVotes, final long nowNs, final Effects<LeaseEffect> out) {
        votes = Optional.empty();
        if (isHoldingBack()) {
            RareBranch.VOTES_SENT_AFTER_THE_RING_ENDED.reachIf(hasRingEnded());
            phase = hasRingEnded() ? Phase.SUSPENDED : Phase.CONTRIBUTED;
        }
        contributedSilenceNs = settings.silenceNs();
        promises.onContributed(installed.ringId().seq(), promisesByTokens(contributedSilenceNs), nowNs);
        final long stoppedNs = Math.max(Math.max(earlier.takeoverNs(), promises.stoppedNs()), nowNs);
        if (seniority.equals(Seniority.NONE) && installed.members().size() > 1) {
            seniority = new Seniority(installed.ringId().seq(), nowNs - startedNs);
        }
        final Terms own = new Terms(
                settings.silenceNs(),
                settings.patienceNs(),
                settings.noticeNs(),
                Math.max(forgottenUntilNs, nowNs) - nowNs,
                Math.max(forgottenUntilNs + settings.tokenNs(), nowNs) - nowNs,
                stoppedNs - nowNs,
                ofClients.promisedNs(),
                ofClients.waitNs(nowNs),
                seniority,
                isUnused);
        out.add(new LeaseEffect.Contribute(installed.ringId(), own.before(ownVotes)));
    }

    /**
     * Asks for a new ring if the lease has run out or needs another term. Returns when to call this and {@link
     * #advance}.
     */
    public long checkLapse(final long nowNs, final Effects<LeaseEffect> out) {
        if (nowNs >= lapseNs() || hasOutdatedSilence()) {
            RareBranch.LEASE_LAPSES_ON_A_RING.reachIf(nowNs >= lapseNs());
            out.add(new LeaseEffect.Regroup(installed.ringId(), nowNs >= lapseNs()));
            phase = Phase.LAPSED;
        }
        final long writeAtNs = Math.min(longest.writeAtNs(), ofClients.onDisk().writeAtNs());
        return Math.min(Math.min(lapseNs(), writeAtNs), isBound(nowNs) ? promises.keptNs() : Deadlines.NONE);
    }

    /** When subscribers must learn that this node may have been excluded, long before it misses the token. */
    private long lapseNs() {
        if (phase != Phase.SYNCHRONISED || !restsOnInstalledRing()) {
            return Deadlines.NONE;
        }
        if (needsEchoes()) {
            return Math.max(echoesUntilNs, firstEchoesDueNs);
        }
        if (tokens.untilNs() == LeaseTerm.PAST_NS || installed.members().size() == 1) {
            return Deadlines.NONE;
        }
        // The token timeout ends one hold after the lease, unless the last token was late or waited through a pause.
        final boolean areOthersFaster = tokens.termNs() < LeaseTerm.reliablePartNs(settings.patienceNs());
        return untilNs() + (areOthersFaster ? 0 : settings.holdNs());
    }

    private boolean hasOutdatedSilence() {
        return phase == Phase.SYNCHRONISED
                && (settings.silenceNs() != contributedSilenceNs || settings.patienceNs() < silenceNs);
    }

    /** From when on this node needs echoes; {@code Deadlines.NONE} if it needs none. */
    long echoesNeededNs(final long nowNs) {
        // A bound node asks because another member may know that the absent one has ended.
        if (isWatching() || isBound(nowNs)) {
            return nowNs;
        }
        // An idle ring holds its token for less than half of the lease.
        return primary == null || installed.members().size() == 1
                ? Deadlines.NONE
                : Math.max(0, tokens.untilNs()) - tokens.termNs() / 2;
    }

    /** The question that asks for a promise. */
    Pulse.Question question() {
        return new Pulse.Question(synchronisedSeq(), isWatching() ? silenceNs : settings.tokenNs(), marginNs());
    }

    /** Whether a promise keeps this node from contributing to the installed ring. */
    boolean isBound(final long nowNs) {
        return isHoldingBack() && nowNs < promises.keptNs();
    }

    /** Whether the installed ring has a majority, but its quorum decision has not been made yet. */
    boolean isAboutToBePrimary() {
        return !hasRingEnded() && !restsOnInstalledRing() && hasInstalledMajority;
    }

    private boolean isHoldingBack() {
        return phase == Phase.INSTALLED || phase == Phase.ABANDONED;
    }

    private boolean hasRingEnded() {
        return phase == Phase.ABANDONED || phase == Phase.SUSPENDED;
    }

    private boolean restsOnInstalledRing() {
        return primary != null && primary.ringId().equals(installed.ringId());
    }

    private boolean isProtected(final long nowNs) {
        return value().protectionNsAt(nowNs) > 0;
    }

    private void recount() {
        echoesUntilNs = primary == null ? LeaseTerm.PAST_NS : echoes.leaseUntilNs(settings.self(), primary);
    }

    private void rebase(
            final RingId primaryRing,
            final long notBeforeNs,
            final Optional<LeaseTerm.Takeover> takeover,
            final PrimaryRule rule) {
        basis = new LeaseValue.Basis(
                installed == null ? null : installed.ringId(),
                synchronised,
                primaryRing,
                notBeforeNs,
                takeover,
                rule,
                silenceNs);
    }

    private long synchronisedSeq() {
        return synchronised == null ? 0 : synchronised.seq();
    }

    /** How long holders of locks may need to stop after the term. */
    private long marginNs() {
        return isWatching() ? LeaseSettings.SILENCE_MARGIN_NS : settings.marginNs();
    }

    Phase phase() {
        return phase;
    }

    private Regime regime() {
        if (isWatching()) {
            return Regime.SILENCE;
        }
        return areTokensRefused ? Regime.ECHOES : Regime.TOKENS_AND_ECHOES;
    }

    private boolean needsEchoes() {
        return regime() == Regime.SILENCE || regime() == Regime.ECHOES;
    }

    /**
     * Whether the tokens of a member with this silence are promises. If they were, a ring that ends before it is
     * synchronised would hold back the next one for {@code consensus}.
     */
    private static boolean promisesByTokens(final long memberSilenceNs) {
        return memberSilenceNs == 0;
    }

    /** Whether this node could contribute to its ring if only the longest promise were on disk. */
    public boolean isWaitingForDisk() {
        return votes.isPresent() && !isOnDisk();
    }

    private boolean isOnDisk() {
        return longest.isStored() && ofClients.onDisk().isStored();
    }

    /** The silence by which members are judged; 0 if this node has not set it, or its ring does not watch. */
    public long toleratedSilenceNs() {
        return regime() == Regime.ECHOES ? 0 : Math.max(silenceNs, settings.silenceNs());
    }

    /** Whether nodes are excluded for silence. */
    public boolean isWatching() {
        return silenceNs > 0;
    }

    /** The time for which a promise gives a lease, and after which a node that does not answer is silent. */
    long termNs() {
        return isWatching() ? silenceNs : tokens.termNs();
    }

    /** What this member of the last synchronised ring has said of its age. */
    public Seniority seniorityOf(final NodeId member) {
        return Optional.ofNullable(earlier.terms().get(member))
                .map(Terms::seniority)
                .orElse(Seniority.NONE);
    }

    /** The timers in force. */
    public LeaseSettings settings() {
        return settings;
    }

    /** The last primary ring, unless a later quorum decision has ended the lease. */
    Optional<PrimaryRing> primary() {
        return Optional.ofNullable(primary);
    }

    boolean hasRing() {
        return installed != null;
    }

    NodeSet members() {
        return installed.members();
    }

    boolean isOfMember(final Pulse pulse) {
        return promises.isOfMember(pulse);
    }

    List<Long> endedLives() {
        return promises.endedLives();
    }
}
