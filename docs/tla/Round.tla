-------------------------------- MODULE Round --------------------------------
(***************************************************************************)
(* The rounds in which the replicas of a state in memory agree on where    *)
(* they continue, through splits, restarts and forced recoveries. The code *)
(* is in Rounds, Agreement, Witnesses and History.                         *)
(*                                                                         *)
(* A ring orders its messages, so the steps of its round form one          *)
(* sequence. Each member gets through some prefix of it before the ring    *)
(* ends. A step is safe once all members have it, and only then is a write *)
(* answered.                                                               *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets, Sequences

CONSTANTS
    Nodes,
    MaxRings,     \* maximum number of rings that have quorum
    MaxWrites,
    MaxRestarts,
    MaxForced,    \* maximum number of forced recoveries
    Fault

VARIABLES
    ring,       \* the number of the latest ring with quorum; earlier rings decide nothing more
    members,    \* its members that are still on it
    phase,      \* of each replica
    state,      \* of each replica: its life, its epoch, and its entries
    witnesses,  \* of each replica
    confirmed,  \* how many of its entries each replica has seen confirmed
    last,       \* the last ring of each node; 0 after a restart or a ring without quorum
    decision,   \* of the current round
    answered,   \* the writes that callers were told of, each with its revision
    writes, restarts, forced

vars == <<ring, members, phase, state, witnesses, confirmed, last, decision, answered, writes, restarts, forced>>

IsMajority(nodes) == 2 * Cardinality(nodes) > Cardinality(Nodes)
Max(numbers) == CHOOSE n \in numbers : \A other \in numbers : other <= n

\* An entry is a write. Its revision is the life that it names, and its position.
Unknown == [life |-> 0, epoch |-> 0, log |-> <<>>]
IsKnown(s) == s.epoch # 0
IsLater(a, b) ==
    IF Fault = "index before epoch"
    THEN Len(a.log) > Len(b.log) \/ (Len(a.log) = Len(b.log) /\ a.epoch > b.epoch)
    ELSE a.epoch > b.epoch \/ (a.epoch = b.epoch /\ Len(a.log) > Len(b.log))
NoDecision == [base |-> Unknown, next |-> Unknown, log |-> <<>>]

Init ==
    /\ ring = 1 /\ members = Nodes
    /\ phase = [n \in Nodes |-> "IN_FORCE"]
    /\ state = [n \in Nodes |-> [life |-> 1, epoch |-> 1, log |-> <<>>]]
    /\ witnesses = [n \in Nodes |-> Nodes]
    /\ confirmed = [n \in Nodes |-> 0]
    /\ last = [n \in Nodes |-> 1]
    /\ decision = NoDecision
    /\ answered = {} /\ writes = 0 /\ restarts = 0 /\ forced = 0

\* These nodes form the next ring with quorum. The others have none.
NewRing(nodes) ==
    LET cameAlong(n) == IF last[n] = 0 THEN {n} ELSE {m \in nodes : last[m] = last[n]}
        remaining(n) == IF Fault = "absent witnesses" THEN witnesses[n] ELSE witnesses[n] \cap cameAlong(n)
    IN  /\ ring < MaxRings /\ IsMajority(nodes)
        /\ ring' = ring + 1 /\ members' = nodes
        /\ phase' = [n \in Nodes |-> IF n \in nodes THEN "REPORTING" ELSE "IDLE"]
        /\ witnesses' = [n \in Nodes |->
                IF n \notin nodes THEN witnesses[n] ELSE IF IsMajority(remaining(n)) THEN nodes ELSE {}]
        /\ last' = [n \in Nodes |-> IF n \in nodes THEN ring + 1 ELSE last[n]]
        /\ decision' = NoDecision
        /\ UNCHANGED <<state, confirmed, answered, writes, restarts, forced>>

\* The node loses its state, and the ring ends.
Restart(n) ==
    /\ restarts < MaxRestarts /\ restarts' = restarts + 1
    /\ state' = [state EXCEPT ![n] = Unknown]
    /\ witnesses' = [witnesses EXCEPT ![n] = {}]
    /\ confirmed' = [confirmed EXCEPT ![n] = 0]
    /\ last' = [last EXCEPT ![n] = 0]
    /\ phase' = IF n \in members THEN [m \in Nodes |-> "IDLE"] ELSE phase
    /\ members' = IF n \in members THEN {} ELSE members
    /\ UNCHANGED <<ring, decision, answered, writes, forced>>

Chosen == state[CHOOSE n \in members : \A m \in members : ~IsLater(state[m], state[n])]
WithState == {n \in members : IsKnown(state[n]) \/ Fault = "forgotten replicas count"}
HasProof == IsMajority(WithState) \/ \E n \in members : IsKnown(state[n]) /\ IsMajority(witnesses[n])

\* A new life gives new revisions to the entries that no member has seen confirmed.
Renumbered(s) ==
    LET known == Max({0} \cup {confirmed[n] : n \in {m \in members : state[m].life = s.life}})
    IN  [i \in DOMAIN s.log |->
            IF i > known /\ s.log[i].life = s.life /\ Fault # "no renumbering"
            THEN [s.log[i] EXCEPT !.life = ring]
            ELSE s.log[i]]

\* The last report is delivered, or an operator forces a recovery. Nobody has applied the decision yet.
Decide(isForced) ==
    LET life == IF isForced THEN ring ELSE Chosen.life
        entries == IF isForced THEN Renumbered(Chosen) ELSE Chosen.log
        epoch == IF Fault = "epoch not renewed" THEN Max({Chosen.epoch, 1}) ELSE ring
    IN  /\ members # {} /\ \A n \in members : phase[n] = "REPORTING"
        /\ HasProof # isForced
        /\ forced' = forced + (IF isForced THEN 1 ELSE 0) /\ forced' <= MaxForced
        /\ decision' = [base |-> Chosen, next |-> [life |-> life, epoch |-> epoch, log |-> entries], log |-> <<>>]
        /\ phase' = [n \in Nodes |-> IF n \in members THEN "DECIDING" ELSE phase[n]]
        /\ UNCHANGED <<ring, members, state, witnesses, confirmed, last, answered, writes, restarts>>

\* The members that had the chosen state when they reported, or have received it since.
Holders == {n \in members : phase[n] = "IN_FORCE" \/ state[n] = decision.base}

\* The entries of the current ring, in their one order.
Order == IF ring = 1 THEN decision.log ELSE decision.next.log \o decision.log

\* The chosen state, and the answered writes that a member has held back since the decision.
WithHeldBack ==
    LET known == {i \in DOMAIN Order : \E m \in members : phase[m] = "IN_FORCE" /\ confirmed[m] >= i}
    IN  [decision.next EXCEPT !.log = SubSeq(Order, 1, Max(known \cup {Len(@)}))]

\* One member acts on the decision. If it lacks the chosen state, the last chunk has been delivered to it.
ComeIntoForce(n) ==
    /\ phase[n] \in {"DECIDING", "BEHIND"}
    /\ phase' = [phase EXCEPT ![n] = "IN_FORCE"]
    /\ state' = [state EXCEPT ![n] = IF Fault = "in force before held writes" THEN decision.next ELSE WithHeldBack]
    /\ witnesses' = [witnesses EXCEPT ![n] = members]
    /\ confirmed' = [confirmed EXCEPT ![n] = IF state[n].life = decision.next.life THEN @ ELSE 0]
    /\ UNCHANGED <<ring, members, last, decision, answered, writes, restarts, forced>>

\* The state is in force at a majority, and this member has yet to receive it.
FallBehind(n) ==
    /\ phase[n] = "DECIDING" /\ state[n] # decision.base
    /\ IsMajority(Holders) \/ Fault = "in force without a majority"
    /\ phase' = [phase EXCEPT ![n] = "BEHIND"]
    /\ witnesses' = IF Fault = "witnesses of an outdated state" THEN witnesses ELSE [witnesses EXCEPT ![n] = {}]
    /\ UNCHANGED <<ring, members, state, confirmed, last, decision, answered, writes, restarts, forced>>

\* A member applies the next write of the order, which may be a new one.
Apply(n) ==
    LET position == Len(state[n].log) + 1
        isNew == position > Len(Order)
        entry == IF isNew THEN [write |-> writes + 1, life |-> state[n].life] ELSE Order[position]
    IN  /\ n \in members /\ phase[n] = "IN_FORCE"
        /\ isNew => writes < MaxWrites
        /\ writes' = writes + (IF isNew THEN 1 ELSE 0)
        /\ decision' = IF isNew THEN [decision EXCEPT !.log = Append(@, entry)] ELSE decision
        /\ state' = [state EXCEPT ![n].log = Append(@, entry)]
        /\ UNCHANGED <<ring, members, phase, witnesses, confirmed, last, answered, restarts, forced>>

\* The last entry of this member is safe: each member has applied it, or holds it back until it has the state.
Answer(n) ==
    LET position == Len(state[n].log)
        hasIt(m) == phase[m] = "BEHIND" \/ (phase[m] = "IN_FORCE" /\ Len(state[m].log) >= position)
    IN  /\ n \in members /\ phase[n] = "IN_FORCE" /\ position > confirmed[n]
        /\ Fault = "answer in the transitional configuration" \/ \A m \in members : hasIt(m)
        /\ confirmed' = [confirmed EXCEPT ![n] = position]
        /\ answered' = answered \cup
                {[position |-> i, entry |-> state[n].log[i], life |-> state[n].life] : i \in 1..position}
        /\ UNCHANGED <<ring, members, phase, state, witnesses, last, decision, writes, restarts, forced>>

Next ==
    \/ \E nodes \in SUBSET Nodes : NewRing(nodes)
    \/ \E isForced \in BOOLEAN : Decide(isForced)
    \/ \E n \in Nodes : Restart(n) \/ ComeIntoForce(n) \/ FallBehind(n) \/ Apply(n) \/ Answer(n)

Spec == Init /\ [][Next]_vars

\* A state that a round puts in force has every write that was answered in its life before.
KeepsAnsweredWrites ==
    IsKnown(decision.next) => \A a \in answered : a.life = decision.next.life =>
        a.position <= Len(Order) /\ Order[a.position] = a.entry

\* A revision names one write for ever, also across forced recoveries.
OneWriteForEachRevision ==
    \A a, b \in answered : (a.position = b.position /\ a.entry.life = b.entry.life) => a.entry.write = b.entry.write
=============================================================================
