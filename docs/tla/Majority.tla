------------------------------ MODULE Majority ------------------------------
(***************************************************************************)
(* Writes on one ring that are answered before all members have them, the  *)
(* end of that ring, and the next round of the replicas. The code is in    *)
(* Receipts, RetransmitTracker, Confirmation and Rounds.                   *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
    Nodes,      \* the members of the ring, and the nodes of the replica set
    MaxFrames,  \* maximum number of frames; each has one write
    Fault

VARIABLES
    inForce,    \* the nodes whose replicas have the state; the others keep an older one
    origin,     \* the node that has numbered each frame
    has,        \* the frames that each node has stored
    acked,      \* the highest seq that each node has acknowledged
    sealed,     \* the nodes that have left the ring
    answered,   \* the highest seq whose write was answered
    last        \* how each node has ended the ring: its transitional set, and the writes that it has applied

vars == <<inForce, origin, has, acked, sealed, answered, last>>

Frames == DOMAIN origin
Quorum == Cardinality(Nodes) \div 2 + 1
IsMajority(nodes) == Cardinality(nodes) >= Quorum
Prefix(frames) == {s \in frames : 1..s \subseteq frames}
Aru(frames) == Cardinality(Prefix(frames))
MayLack == Cardinality(IF Fault = "count of nodes" THEN Nodes ELSE inForce) - Quorum
Installed == {n \in Nodes : last[n].with # {}}

Init ==
    /\ inForce \in {nodes \in SUBSET Nodes : IsMajority(nodes)}
    /\ origin = <<>>
    /\ has = [n \in Nodes |-> {}]
    /\ acked = [n \in Nodes |-> 0]
    /\ sealed = {} /\ answered = 0
    /\ last = [n \in Nodes |-> [with |-> {}, applied |-> {}]]

\* By a sequencer, or by any node that has a free token. Ordering checks that a seq is given only once.
Number(n) ==
    LET s == Cardinality(Frames) + 1
    IN  /\ n \notin sealed /\ s <= MaxFrames
        /\ origin' = [i \in 1..s |-> IF i = s THEN n ELSE origin[i]]
        /\ has' = [has EXCEPT ![n] = @ \cup {s}]
        /\ acked' = [acked EXCEPT ![n] = Aru(has'[n])]
        /\ UNCHANGED <<inForce, sealed, answered, last>>

\* Each frame is acknowledged at once. A late or lost receipt could only prevent an answer.
Receive(n, s) ==
    /\ n \notin sealed \/ Fault = "acknowledgement after the seal"
    /\ s \notin has[n]
    /\ has' = IF n \in sealed THEN has ELSE [has EXCEPT ![n] = @ \cup {s}]
    /\ acked' = [acked EXCEPT ![n] = IF Fault = "acknowledgement beyond a gap" THEN s ELSE Aru(has[n] \cup {s})]
    /\ UNCHANGED <<inForce, origin, sealed, answered, last>>

Answer(writer) ==
    /\ writer \in inForce \ sealed
    /\ answered < Aru(has[writer])
    /\ Cardinality({n \in Nodes : acked[n] <= answered}) <= MayLack
    /\ answered' = answered + 1
    /\ UNCHANGED <<inForce, origin, has, acked, sealed, last>>

Seal(n) ==
    /\ sealed' = sealed \cup {n}
    /\ UNCHANGED <<inForce, origin, has, acked, answered, last>>

\* These nodes exchange their frames. Beyond a gap, Totem delivers the frames that one of them has numbered.
Install(together) ==
    LET frames == UNION {has[n] : n \in together}
        beyond == IF Fault = "no stop at the gap" THEN {s \in frames : origin[s] \in together} ELSE {}
        applied(n) == IF n \in inForce THEN Prefix(frames) \cup beyond ELSE {}
    IN  /\ last' = [n \in Nodes |-> IF n \in together THEN [with |-> together, applied |-> applied(n)] ELSE last[n]]
        /\ UNCHANGED <<inForce, origin, has, acked, sealed, answered>>

Next ==
    \/ \E n \in Nodes : Number(n) \/ Answer(n) \/ Seal(n) \/ \E s \in Frames : Receive(n, s)
    \/ \E together \in SUBSET (sealed \ Installed) : Install(together)

Spec == Init /\ [][Next]_vars

HasAllAnswered(n) == 1..answered \subseteq last[n].applied

\* Any majority may hold the next round, and chooses a state with the most writes.
RoundKeepsWrites ==
    \A round \in SUBSET Installed : IsMajority(round) =>
        \A n \in round :
            (\A other \in round : Cardinality(last[other].applied) <= Cardinality(last[n].applied)) => HasAllAnswered(n)

\* A single replica may continue if a majority of the nodes has come along with it.
WitnessesKeepWrites == \A n \in inForce : IsMajority(last[n].with) => HasAllAnswered(n)
=============================================================================
