------------------------------ MODULE Session ------------------------------
(* One client holds a lock in one state, moves between nodes, and repeats one write. Decision 0132 has the design. *)
EXTENDS Naturals

CONSTANTS Nodes, Lease, Timeout, MaxEpoch, MaxPlace, Fault

VARIABLES guest,    \* what the replicated state knows of the session
          inForce,  \* the nodes on which that state is in force
          session,  \* for each node, the epoch that it hosts; 0 for none
          idle,     \* for each node, the time since its last answer to the client
          aged,     \* for each node, the time for which it has seen the guest unattended at its present place
          commands, \* sent, and applied at any later time, never, or several times
          epoch, at, lease, \* the client: its epoch, its node, and the rest of its lease
          wait,     \* how long a new life still grants nothing
          made,     \* how often the write was made
          isLate    \* whether a write has landed after a later epoch was attached

vars == <<guest, inForce, session, idle, aged, commands, epoch, at, lease, wait, made, isLate>>
Zero == [n \in Nodes |-> 0]
Min(a, b) == IF a < b THEN a ELSE b
Less(a) == IF a = 0 THEN 0 ELSE a - 1

Init == \E n \in Nodes :
    /\ guest = [exists |-> TRUE, holds |-> TRUE, epoch |-> 1, host |-> n, isOrphan |-> FALSE, since |-> 1,
                remembers |-> FALSE]
    /\ inForce = Nodes /\ session = [Zero EXCEPT ![n] = 1] /\ idle = Zero /\ aged = Zero /\ commands = {}
    /\ epoch = 1 /\ at = n /\ lease = 0 /\ wait = 0 /\ made = 0 /\ isLate = FALSE

Send(kind, n, number) == commands' = commands \cup {[kind |-> kind, from |-> n, number |-> number]}
Hosts(n) == guest.exists /\ guest.host = n /\ guest.epoch = session[n] /\ ~guest.isOrphan
IsUnattended(n) == guest.exists /\ (guest.isOrphan \/ (guest.host = n /\ guest.epoch # session[n]))
Gone == [guest EXCEPT !.exists = FALSE, !.holds = FALSE, !.remembers = FALSE]

Move(n) ==
    /\ epoch < MaxEpoch /\ epoch' = epoch + 1 /\ at' = n
    /\ session' = [session EXCEPT ![n] = epoch'] /\ idle' = [idle EXCEPT ![n] = 0] /\ Send("attach", n, epoch')
    /\ UNCHANGED <<guest, inForce, aged, lease, wait, made, isLate>>

\* A delay of the answer only shortens the lease, because the client counts from its request.
Heartbeat ==
    /\ at \in inForce /\ session[at] = epoch /\ guest.holds
    /\ Hosts(at) \/ (Fault = "lease for an orphan" /\ guest.host = at)
    /\ lease' = Lease /\ idle' = [idle EXCEPT ![at] = 0]
    /\ UNCHANGED <<guest, inForce, session, aged, commands, epoch, at, wait, made, isLate>>

Write ==
    /\ Send("write", at, epoch)
    /\ UNCHANGED <<guest, inForce, session, idle, aged, epoch, at, lease, wait, made, isLate>>

\* A node loses its tenure, or has it again.
Flip(n) ==
    /\ inForce' = IF n \in inForce THEN inForce \ {n} ELSE inForce \cup {n}
    /\ UNCHANGED <<guest, session, idle, aged, commands, epoch, at, lease, wait, made, isLate>>

Round ==
    /\ guest.exists /\ ~guest.isOrphan /\ guest.host \notin inForce /\ guest.since < MaxPlace
    /\ guest' = [guest EXCEPT !.isOrphan = TRUE, !.since = @ + 1] /\ aged' = Zero
    /\ UNCHANGED <<inForce, session, idle, commands, epoch, at, lease, wait, made, isLate>>

AttachAgain(n) ==
    /\ guest.isOrphan /\ guest.epoch = session[n] /\ Send("attach", n, session[n])
    /\ UNCHANGED <<guest, inForce, session, idle, aged, epoch, at, lease, wait, made, isLate>>

RunOut(n) ==
    /\ session[n] > 0 /\ idle[n] = Timeout /\ session' = [session EXCEPT ![n] = 0]
    /\ IF guest.epoch = session[n] THEN Send("end", n, guest.since) ELSE UNCHANGED commands
    /\ UNCHANGED <<guest, inForce, idle, aged, epoch, at, lease, wait, made, isLate>>

EndUnattended(n) ==
    /\ IsUnattended(n) /\ aged[n] = Timeout /\ Send("end", n, guest.since)
    /\ UNCHANGED <<guest, inForce, session, idle, aged, epoch, at, lease, wait, made, isLate>>

NewLife ==
    /\ guest.exists /\ guest' = Gone /\ wait' = IF Fault = "no wait in a new life" THEN 0 ELSE Lease
    /\ UNCHANGED <<inForce, session, idle, aged, commands, epoch, at, lease, made, isLate>>

Attach(c) ==
    /\ c.kind = "attach" /\ guest.exists /\ c.number >= guest.epoch /\ guest.since < MaxPlace
    /\ c.number > guest.epoch \/ guest.isOrphan
    /\ guest' = [guest EXCEPT !.epoch = c.number, !.host = c.from, !.isOrphan = FALSE, !.since = @ + 1]
    /\ aged' = Zero /\ UNCHANGED <<made, isLate>>

End(c) ==
    /\ c.kind = "end" /\ guest.exists /\ (c.number = guest.since \/ Fault = "end ignores its place")
    /\ guest' = Gone /\ UNCHANGED <<aged, made, isLate>>

MakeWrite(c) ==
    /\ c.kind = "write" /\ ~guest.remembers
    /\ guest.exists \/ Fault = "a write attaches"
    /\ c.number = guest.epoch \/ Fault = "an old epoch writes"
    /\ guest' = [guest EXCEPT !.exists = TRUE, !.remembers = TRUE]
    /\ made' = Min(2, made + 1) /\ isLate' = (isLate \/ c.number < guest.epoch) /\ UNCHANGED aged

Apply == \E c \in commands :
    (Attach(c) \/ End(c) \/ MakeWrite(c)) /\ UNCHANGED <<inForce, session, idle, commands, epoch, at, lease, wait>>

Tick ==
    /\ lease' = Less(lease) /\ wait' = Less(wait)
    /\ idle' = [n \in Nodes |-> IF session[n] = 0 THEN 0 ELSE Min(Timeout, idle[n] + 1)]
    /\ aged' = [n \in Nodes |-> IF n \in inForce /\ IsUnattended(n) THEN Min(Timeout, aged[n] + 1) ELSE aged[n]]
    /\ UNCHANGED <<guest, inForce, session, commands, epoch, at, made, isLate>>

Next ==
    \/ Heartbeat \/ Write \/ Round \/ NewLife \/ Apply \/ Tick
    \/ \E n \in Nodes : Move(n) \/ Flip(n) \/ AttachAgain(n) \/ RunOut(n) \/ EndUnattended(n)

Spec == Init /\ [][Next]_vars

\* The lock may be granted to another client only when the lease of this one is over.
OneHolder == (~guest.holds /\ wait = 0) => lease = 0
WrittenOnce == made <= 1
NoLateWrite == ~isLate
=============================================================================
