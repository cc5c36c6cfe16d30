-------------------------------- MODULE Log ---------------------------------
(***************************************************************************)
(* The entries of one round of a durable state on their way through the    *)
(* logs of the nodes into the files of that state. The power may fail in   *)
(* any state, so the invariants say what a start would find. The code is   *)
(* in Appender, NodeLog, DiskLine and Durability.                          *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
    Nodes,
    MaxEntries,
    Fault

VARIABLES
    inForce,    \* the nodes whose replicas take part in the round
    disk,       \* what each node has; see Blank
    answered    \* the last entry whose write was answered

vars == <<inForce, disk, answered>>

Blank == [
    applied  |-> 0,      \* the last entry that the replica has applied
    filed    |-> 0,      \* the last entry that is synced in the file
    waiting  |-> {},     \* the entries that the log has taken, and not synced
    logged   |-> {},     \* the entries that are synced in the log
    anchored |-> FALSE,  \* whether the log has synced the anchor of the file
    marked   |-> FALSE,  \* whether the file has synced that it is continued
    lost     |-> FALSE]  \* whether the node is down, and has lost its log

IsMajority(nodes) == 2 * Cardinality(nodes) > Cardinality(Nodes)
Reach(entries) == Cardinality({e \in entries : 1..e \subseteq entries})

\* What a start finds, and whether that counts in a round.
Found(d) == IF d.marked THEN Reach(1..d.filed \cup d.logged) ELSE d.filed
HasSay(d) == ~d.marked \/ d.anchored \/ Fault = "no anchor needed"

\* What a node says in a receipt. One that is delayed says no more than this.
Receipt(n) ==
    LET d == disk[n] IN
    CASE n \notin inForce -> IF Fault = "count of nodes" THEN MaxEntries ELSE 0
      [] d.lost -> 0
      [] Fault = "receipt before the sync" -> Reach(1..d.filed \cup d.logged \cup d.waiting)
      [] Fault = "receipt beyond a hole" /\ d.applied \in d.logged -> d.applied
      [] OTHER -> Reach(1..d.filed \cup d.logged)

Init ==
    /\ inForce \in {nodes \in SUBSET Nodes : IsMajority(nodes)}
    /\ disk = [n \in Nodes |-> Blank]
    /\ answered = 0

\* An entry that the log does not take waits for a checkpoint.
Apply(d) ==
    IF d.applied = MaxEntries THEN {}
    ELSE {[d EXCEPT !.applied = @ + 1, !.waiting = @ \cup taken] :
            taken \in IF d.marked THEN SUBSET {d.applied + 1} ELSE {{}}}

SyncLog(d) == {[d EXCEPT !.logged = @ \cup d.waiting, !.waiting = {}]}
FailLog(d) == {[d EXCEPT !.waiting = {}]}
Checkpoint(d) == {[d EXCEPT !.filed = d.applied]}

ReplaceLog(d) ==
    {[d EXCEPT !.waiting = {},
               !.logged = IF Fault = "log replaced early" THEN {} ELSE (@ \cup d.waiting) \ (1..d.filed)]}

Anchor(d) == {[d EXCEPT !.anchored = TRUE]}
Mark(d) == IF d.anchored \/ Fault = "mark before the anchor" THEN {[d EXCEPT !.marked = TRUE]} ELSE {}

Unmark(d) ==
    IF d.filed = d.applied \/ Fault = "mark removed before the checkpoint" THEN {[d EXCEPT !.marked = FALSE]} ELSE {}

Release(d) == IF d.marked THEN {} ELSE {[d EXCEPT !.anchored = FALSE, !.logged = {}, !.waiting = {}]}
LoseLog(d) == {[d EXCEPT !.lost = TRUE, !.anchored = FALSE, !.logged = {}, !.waiting = {}]}

Step(n) ==
    LET d == disk[n] IN
    /\ n \in inForce /\ ~d.lost
    /\ \E next \in UNION {Apply(d), SyncLog(d), FailLog(d), Checkpoint(d), ReplaceLog(d), Anchor(d), Mark(d),
                          Unmark(d), Release(d), LoseLog(d)} :
          disk' = [disk EXCEPT ![n] = next]
    /\ UNCHANGED <<inForce, answered>>

Answer ==
    /\ IsMajority({n \in Nodes : Receipt(n) > answered})
    /\ \E n \in inForce : disk[n].applied > answered
    /\ answered' = answered + 1
    /\ UNCHANGED <<inForce, disk>>

Next == Answer \/ \E n \in Nodes : Step(n)
Spec == Init /\ [][Next]_vars

\* Any majority that may go on after a power failure has all answered writes.
KeepsAnsweredWrites ==
    \A nodes \in SUBSET Nodes :
        IsMajority(nodes) /\ (\A n \in nodes : HasSay(disk[n])) => \E n \in nodes : Found(disk[n]) >= answered

\* A power failure alone takes the say of no node.
NoFalseDamage == \A n \in Nodes : disk[n].lost \/ HasSay(disk[n])
=============================================================================
