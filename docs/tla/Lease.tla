------------------------------- MODULE Lease -------------------------------
(***************************************************************************)
(* The quorum lease of one node, the holder, and the other members of its  *)
(* last primary ring. They may form a ring without it at any moment, take  *)
(* it back, and restart with other timers. Times count down, in ticks.     *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets, TLC

CONSTANTS Peers, Short, Long, MaxRestarts, Fault

VARIABLES
    peer,       \* what each peer knows; see Fresh
    pulse,      \* the question or echo on its way between the holder and each peer
    counted,    \* for how long the holder still counts the echo of each peer
    told,       \* what each peer has contributed to the ring without the holder
    hasLagged,  \* the clock of the holder has lost a tick
    restarts,
    replaced    \* a ring without the holder has had a lease

vars == <<peer, pulse, counted, told, hasLagged, restarts, replaced>>

Max(a, b) == IF a > b THEN a ELSE b
Minus(a, b) == IF a > b THEN a - b ELSE 0
IsMajority(n) == 2 * n > Cardinality(Peers) + 1

\* The holder asks for Long, and a peer grants its own term.
Fresh(term) == [term |-> term, promise |-> 0, forgotten |-> 0, withHolder |-> TRUE, stayed |-> TRUE]
None == [kind |-> "none", age |-> 0, term |-> 0]

Init ==
    /\ peer \in [Peers -> {Fresh(Short), Fresh(Long)}]
    /\ pulse = [p \in Peers |-> None]
    /\ counted = [p \in Peers |-> 0]
    /\ told = [p \in Peers |-> [has |-> FALSE, forgotten |-> 0]]
    /\ hasLagged = FALSE /\ restarts = 0 /\ replaced = FALSE

\* A new question replaces a pulse that is lost.
Ask(p) ==
    /\ pulse' = [pulse EXCEPT ![p] = [None EXCEPT !.kind = "question"]]
    /\ UNCHANGED <<peer, counted, told, hasLagged, restarts, replaced>>

Echo(p) ==
    /\ pulse[p].kind = "question"
    /\ peer[p].withHolder
    /\ peer[p].stayed \/ Fault = "echo for a node that was away"
    /\ pulse' = [pulse EXCEPT ![p].kind = "echo", ![p].term = peer[p].term]
    /\ peer' = [peer EXCEPT ![p].promise = peer[p].term]
    /\ UNCHANGED <<counted, told, hasLagged, restarts, replaced>>

Count(p) ==
    LET term == IF Fault = "own term" THEN Long ELSE pulse[p].term
        reliable == IF Fault = "no allowance for drift" THEN term ELSE term - 1
        age == IF Fault = "from the arrival" THEN 0 ELSE pulse[p].age
    IN  /\ pulse[p].kind = "echo"
        /\ counted' = [counted EXCEPT ![p] = Max(@, Minus(reliable, age))]
        /\ pulse' = [pulse EXCEPT ![p] = None]
        /\ UNCHANGED <<peer, told, hasLagged, restarts, replaced>>

\* No timeout is needed for a ring with or without the holder: suspicions may be false.
Install(p) ==
    /\ peer' = [peer EXCEPT ![p].withHolder = ~@]
    /\ UNCHANGED <<pulse, counted, told, hasLagged, restarts, replaced>>

Contribute(p) ==
    /\ ~peer[p].withHolder
    /\ peer[p].promise = 0 \/ Fault = "no gate"
    /\ peer' = [peer EXCEPT ![p].stayed = FALSE]
    /\ told' = [told EXCEPT ![p] = [has |-> TRUE, forgotten |-> peer[p].forgotten]]
    /\ UNCHANGED <<pulse, counted, hasLagged, restarts, replaced>>

\* The disk keeps a longer term until its promises have ended.
Restart(p, term) ==
    LET assumed == CASE Fault = "no wait after a start" -> 0
                     [] Fault = "term not on disk" -> term
                     [] OTHER -> Max(peer[p].term, peer[p].forgotten)
    IN  /\ restarts < MaxRestarts
        /\ restarts' = restarts + 1
        /\ peer' = [peer EXCEPT ![p] =
                [Fresh(term) EXCEPT !.forgotten = assumed, !.withHolder = FALSE, !.stayed = FALSE]]
        /\ UNCHANGED <<pulse, counted, told, hasLagged, replaced>>

\* The lease of the new ring begins when each majority has a member that knows all its promises.
Begin ==
    LET members == {p \in Peers : told[p].has}
        knowing == {p \in members : told[p].forgotten = 0}
    IN  /\ IsMajority(Cardinality(members))
        /\ ~IsMajority(Cardinality(Peers \ knowing) + 1)
        /\ replaced' = TRUE
        /\ UNCHANGED <<peer, pulse, counted, told, hasLagged, restarts>>

Tick(ofHolder) ==
    /\ ofHolder = 1 \/ ~hasLagged
    /\ hasLagged' = (hasLagged \/ ofHolder = 0)
    /\ peer' = [p \in Peers |-> [peer[p] EXCEPT !.promise = Minus(@, 1), !.forgotten = Minus(@, 1)]]
    /\ told' = [p \in Peers |-> [told[p] EXCEPT !.forgotten = Minus(@, 1)]]
    /\ counted' = [p \in Peers |-> Minus(counted[p], ofHolder)]
    /\ pulse' = [p \in Peers |->
            IF pulse[p] = None \/ pulse[p].age = Long THEN pulse[p] ELSE [pulse[p] EXCEPT !.age = @ + ofHolder]]
    /\ UNCHANGED <<restarts, replaced>>

Next ==
    \/ \E p \in Peers : Ask(p) \/ Echo(p) \/ Count(p) \/ Install(p) \/ Contribute(p)
    \/ \E p \in Peers, term \in {Short, Long} : Restart(p, term)
    \/ Begin \/ Tick(0) \/ Tick(1)

Spec == Init /\ [][Next]_vars
Symmetry == Permutations(Peers)

IsHeld == IsMajority(Cardinality({p \in Peers : counted[p] > 0}) + 1)

\* Not only never at the same time: a lease that has ended does not return either.
OneLease == replaced => ~IsHeld
=============================================================================
