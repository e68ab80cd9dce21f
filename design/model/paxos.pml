/*
 * Parley's Multi-Paxos with lost disks and reads. The rule and invariant numbers are those of
 * design/paxos.md, which also explains why these steps cover the code's schedules.
 *
 * A message that was sent stays available for ever, and no step has to happen. So messages are
 * lost, repeated and reordered, also after their sender has lost its disk. A row holds the epoch
 * that proposed its batch, and a batch is named after the epoch that first proposed it.
 *
 * scopes.txt sets HOSTS, SLOTS, EPOCHS, CRASHES, LOSSES, READS and SWITCH.
 */
mtype = {
  NONE,
  R1_OWN_PROMISE_NOT_DURABLE,
  R4_TAKES_LOWEST_EPOCH, R4_LEADS_WITHOUT_COPY,
  R6_ACCEPTS_BELOW_PROMISE, R6_KEEPS_PROMISE, R6_ACCEPTS_AFTER_GAP,
  R7_ACKNOWLEDGES_UNVERIFIED, R7_ACKNOWLEDGES_BELOW_PROMISE,
  R9_COMMITS_UNVERIFIED,
  R14_READS_BEFORE_REPROPOSALS, R14_COUNTS_EARLIER_ROUND, R14_NEWCOMER_CONFIRMS,
  R15_VOTES_AT_ONCE, R15_TAKES_OLD_ANSWER, R15_ASKS_ONE_VOTER, R15_ASKS_ONLY_MAJORITY,
  R15_JOINS_EQUAL_EPOCH, R15_JOINS_BEFORE_REPROPOSALS, R15_JOINS_WITHOUT_COPY, R15_VOTES_WITHOUT_PROMISE,
  R16_COPIES_UNCOMMITTED, R16_KEEPS_PROMISE,
  REACH_COMMIT, REACH_COMMIT_AFTER_FAILOVER, REACH_READ, REACH_COMMIT_BY_REJOINED
}

#define IS(name) (SWITCH == name)
#define MAJORITY (HOSTS / 2 + 1)
#define BIT(host) (1 << (host))
#define COUNT(set) (((set) & 1) + ((set) >> 1 & 1) + ((set) >> 2 & 1) + ((set) >> 3 & 1) + ((set) >> 4))
#define RAISE(variable, value) variable = ((value) > variable -> (value) : variable)

#define UNUSED 0
#define CANDIDATE 1
#define PRIMARY 2
#define ENDED 3

typedef Replica {
  bool isNewcomer;
  byte promised;          /* durable; a higher promise in memory only drops messages */
  byte committed;
  byte row[SLOTS + 1];
  byte answered;          /* a newcomer's replies, as a set of hosts */
  byte voters;            /* how many of them came from voters */
  byte floor              /* the highest promise in them */
}

/* A candidate or primary, and the messages that it has sent. Its own acceptor is one of the replicas. */
typedef Epoch {
  byte role;
  byte host;
  byte promisedBy;
  byte mustCopy;          /* the highest committed slot in the promises */
  byte found[SLOTS + 1];  /* the highest epoch in the promises, for each slot */
  bool hasLed;
  byte batch[SLOTS + 1];
  byte last;
  byte reproposed;
  byte committed;
  byte acknowledged[HOSTS];
  bool isReading;
  bool isReadStale;
  byte confirmedBy
}

Replica replica[HOSTS];
Epoch epoch[EPOCHS + 1];
byte chunks[SLOTS + 1];   /* the epochs of the rows that some replica has offered as committed */
byte losses;

/* What clients have seen. No rule reads it. */
byte chosen[SLOTS + 1];
byte lastChosen;
byte rejoined;

/* Loop variables. A `skip` follows each final loop, because none may end a d_step. */
hidden byte i, s, n;

/* Each process stands for one host and one epoch, and has no state of its own. */
#define h (_pid % HOSTS)
#define e (_pid / HOSTS + 1)
#define me replica[h]
#define it epoch[e]

#define BATCH(host, slot) epoch[replica[host].row[slot]].batch[slot]

/* I4, I6: every commit of a slot has the same batch. */
inline decide(slot, value) {
  assert(chosen[slot] == 0 || chosen[slot] == value);
  chosen[slot] = value;
  RAISE(lastChosen, slot)
}

/* I7: every majority of voters holds every acknowledged batch. */
inline checkNothingLost() {
  for (s : 1 .. lastChosen) {
    n = 0;
    for (i : 0 .. HOSTS - 1) { n = n + (!replica[i].isNewcomer && BATCH(i, s) != chosen[s]) };
    assert(n < MAJORITY)
  };
  skip
}

inline forgetPhase1(which) {
  epoch[which].promisedBy = 0;
  epoch[which].mustCopy = 0;
  for (s : 1 .. SLOTS) { epoch[which].found[s] = 0 };
  skip
}

inline endRead(which) {
  epoch[which].isReading = false;
  epoch[which].isReadStale = false;
  epoch[which].confirmedBy = 0
}

/* R2: ends this host's epochs after a higher promise or a lost disk. Their messages stay under way. */
inline endEpochs() {
  for (n : 1 .. EPOCHS) {
    if
    :: epoch[n].role != UNUSED && epoch[n].host == h && (n < me.promised || me.isNewcomer) ->
       epoch[n].role = ENDED;
       epoch[n].host = 0;
       forgetPhase1(n);
       endRead(n);
       for (i : 0 .. HOSTS - 1) { epoch[n].acknowledged[i] = 0 }
    :: else
    fi
  };
  skip
}

inline raisePromise() {
  RAISE(me.promised, e);
  endEpochs()
}

/* R4: the candidate receives this replica's promise. */
inline addPromise() {
  it.promisedBy = it.promisedBy | BIT(h);
  RAISE(it.mustCopy, me.committed);
  for (s : me.committed + 1 .. SLOTS) {
    if
    :: IS(R4_TAKES_LOWEST_EPOCH) && it.found[s] > 0 && me.row[s] > 0 ->
       it.found[s] = (me.row[s] < it.found[s] -> me.row[s] : it.found[s])
    :: else -> RAISE(it.found[s], me.row[s])
    fi
  };
  skip
}

inline commitOwn() {
  me.committed++;
  decide(me.committed, BATCH(h, me.committed));
  chunks[me.committed] = chunks[me.committed] | BIT(me.row[me.committed])
}

#define VOTES (!me.isNewcomer && e >= me.promised)
#define LEADS(as) (it.role == as && it.host == h)
#define HOLDS(slot) (slot <= SLOTS && (slot <= me.committed || me.row[slot] == e))
/* The last slot that is verified in e, for up to three slots. */
#define VERIFIED (HOLDS(1) -> (HOLDS(2) -> (HOLDS(3) -> 3 : 2) : 1) : 0)
#define NEXT (me.committed + 1)
#define ACKNOWLEDGES(host) (host < HOSTS && it.acknowledged[host] > it.committed)
#define COMMITTERS (ACKNOWLEDGES(0) | ACKNOWLEDGES(1) << 1 | ACKNOWLEDGES(2) << 2 | ACKNOWLEDGES(3) << 3 | ACKNOWLEDGES(4) << 4)

inline accept() {
  me.row[s] = e;
  if :: it.role == PRIMARY && s > it.committed -> RAISE(it.acknowledged[h], s) :: else fi;
  if :: !IS(R6_KEEPS_PROMISE) -> raisePromise() :: else fi;
  checkNothingLost()
}

/* A replica's steps for the messages of one epoch, and that epoch's steps if this host leads it. */
active [HOSTS * EPOCHS] proctype Steps() {
  do
  /* R1. Hosts are interchangeable, so one of the first e hosts starts epoch e. */
  :: d_step { it.role == UNUSED && h < e && VOTES ->
       if :: !IS(R1_OWN_PROMISE_NOT_DURABLE) -> raisePromise() :: else fi;
       it.role = CANDIDATE;
       it.host = h;
       addPromise() }

  /* R4: a promise whose reply arrives, and one whose reply is lost or late. */
  :: d_step { it.role == CANDIDATE && VOTES && !(it.promisedBy & BIT(h)) -> raisePromise(); addPromise() }
  :: d_step { it.role != UNUSED && VOTES && e > me.promised -> raisePromise() }

  /* R4: the candidate leads, and proposes again what it has found. A gap gets a batch of its own. */
  :: d_step { LEADS(CANDIDATE) && COUNT(it.promisedBy) >= MAJORITY &&
              (me.committed >= it.mustCopy || IS(R4_LEADS_WITHOUT_COPY)) ->
       it.role = PRIMARY;
       it.hasLed = true;
       it.committed = me.committed;
       it.last = me.committed;
       for (s : NEXT .. SLOTS) { it.last = (it.found[s] > 0 -> s : it.last) };
       for (s : NEXT .. it.last) { it.batch[s] = (it.found[s] > 0 -> epoch[it.found[s]].batch[s] : e) };
       it.reproposed = it.last;
       n = e;
       forgetPhase1(n) }

  /* R10: a new batch, without waiting for earlier slots. */
  :: d_step { LEADS(PRIMARY) && it.last < SLOTS -> it.last++; it.batch[it.last] = e }

  /* R6, R7: accept the slot after the verified one, and acknowledge it. */
  :: d_step { (VOTES || !me.isNewcomer && IS(R6_ACCEPTS_BELOW_PROMISE)) &&
              VERIFIED < it.last && it.batch[VERIFIED + 1] > 0 -> s = VERIFIED + 1; accept() }
  :: d_step { IS(R6_ACCEPTS_AFTER_GAP) && VOTES && it.last > me.committed && it.batch[it.last] > 0 ->
       s = it.last; accept() }

  /* R7: also acknowledge slots that are verified because they are committed. */
  :: d_step { it.role == PRIMARY && (VOTES || !me.isNewcomer && IS(R7_ACKNOWLEDGES_BELOW_PROMISE)) &&
              VERIFIED > it.committed && VERIFIED > it.acknowledged[h] -> it.acknowledged[h] = VERIFIED }
  :: d_step { IS(R7_ACKNOWLEDGES_UNVERIFIED) && it.role == PRIMARY && VOTES && NEXT <= SLOTS && me.row[NEXT] > 0 ->
       RAISE(it.acknowledged[h], NEXT) }

  /* R7: the primary commits, and answers the client. It counts each host, whichever incarnation has answered. */
  :: d_step { LEADS(PRIMARY) && it.committed < it.last && COUNT(COMMITTERS) >= MAJORITY ->
       assert(!IS(REACH_COMMIT_BY_REJOINED) || COUNT(COMMITTERS & ~rejoined) >= MAJORITY || it.committed == 0);
       it.committed++;
       for (i : 0 .. HOSTS - 1) { it.acknowledged[i] = (ACKNOWLEDGES(i) -> it.acknowledged[i] : 0) };
       assert(!IS(REACH_COMMIT) || it.committed < SLOTS);
       assert(!IS(REACH_COMMIT_AFTER_FAILOVER) || it.batch[it.committed] == e);
       decide(it.committed, it.batch[it.committed]);
       checkNothingLost() }

  /* R8, R9: a heartbeat commits a verified slot. */
  :: d_step { VOTES && NEXT <= it.committed &&
              (me.row[NEXT] == e || me.row[NEXT] > 0 && IS(R9_COMMITS_UNVERIFIED)) -> commitOwn() }

  /* R16: copy the next slot from any replica that has had it as committed. R19 equals several such steps. */
  :: d_step { NEXT <= SLOTS && (chunks[NEXT] & BIT(e) || it.batch[NEXT] > 0 && IS(R16_COPIES_UNCOMMITTED)) ->
       me.row[NEXT] = e;
       commitOwn();
       if :: !IS(R16_KEEPS_PROMISE) -> raisePromise() :: else fi;
       checkNothingLost() }

  /* R14: a read arrives, and begins a round. It is stale if it misses an acknowledged slot. */
  :: d_step { READS && LEADS(PRIMARY) && !it.isReading &&
              (it.committed >= it.reproposed || IS(R14_READS_BEFORE_REPROPOSALS)) ->
       it.isReading = true;
       it.isReadStale = it.committed < lastChosen;
       it.confirmedBy = it.confirmedBy | BIT(h) }
  :: d_step { READS && it.role == PRIMARY && (it.isReading || IS(R14_COUNTS_EARLIER_ROUND)) &&
              (VOTES || me.isNewcomer && IS(R14_NEWCOMER_CONFIRMS)) ->
       it.confirmedBy = it.confirmedBy | BIT(h);
       if
       :: it.isReading && COUNT(it.confirmedBy) >= MAJORITY ->
          assert(!it.isReadStale); /* I10 */
          assert(!IS(REACH_READ) || lastChosen == 0);
          n = e;
          endRead(n)
       :: else
       fi }

  /* R15: a newcomer gets its vote by a heartbeat, which may be as old as its epoch allows. */
  :: d_step { me.isNewcomer && it.hasLed && e >= me.promised &&
              (COUNT(me.answered) == HOSTS - 1 || IS(R15_ASKS_ONLY_MAJORITY) || IS(R15_ASKS_ONE_VOTER)) &&
              me.voters >= (IS(R15_ASKS_ONE_VOTER) -> 1 : HOSTS - MAJORITY + 1) &&
              (e > me.floor || e == me.floor && IS(R15_JOINS_EQUAL_EPOCH)) &&
              (IS(R15_JOINS_BEFORE_REPROPOSALS) && me.committed >= it.committed ||
                  it.committed >= it.reproposed && (me.committed >= it.reproposed || IS(R15_JOINS_WITHOUT_COPY))) ->
       me.isNewcomer = false;
       me.answered = 0;
       me.voters = 0;
       me.floor = 0;
       if :: !IS(R15_VOTES_WITHOUT_PROMISE) -> raisePromise() :: else fi;
       rejoined = (IS(REACH_COMMIT_BY_REJOINED) -> BIT(h) : 0);
       checkNothingLost() }
  od
}

#define other (_pid / HOSTS - EPOCHS)
#define IS_NEW(host) (host < HOSTS && replica[host].isNewcomer)

/* Faults of a host, and its questions to one other host. */
active [HOSTS * HOSTS] proctype Faults() {
  do
  /* A crash loses commit marks that were not yet durable. Here it may lose any. */
  :: d_step { CRASHES && other == h && me.committed > 0 -> me.committed-- }

  /* R15: a disk is lost, but only a minority at a time. */
  :: d_step { other == h && losses < LOSSES &&
              IS_NEW(0) + IS_NEW(1) + IS_NEW(2) + IS_NEW(3) + IS_NEW(4) + !me.isNewcomer < MAJORITY ->
       losses++;
       me.isNewcomer = true;
       endEpochs();
       me.isNewcomer = !IS(R15_VOTES_AT_ONCE);
       me.promised = 0;
       me.committed = 0;
       for (s : 1 .. SLOTS) { me.row[s] = 0 };
       me.answered = 0;
       me.voters = 0;
       me.floor = 0;
       checkNothingLost() }

  /* R15: a reply that names this incarnation, and so was sent after the loss. */
  :: d_step { other != h && me.isNewcomer && !(me.answered & BIT(other)) ->
       me.answered = me.answered | BIT(other);
       if
       :: !replica[other].isNewcomer ->
          me.voters++;
          RAISE(me.floor, (IS(R15_TAKES_OLD_ANSWER) -> 0 : replica[other].promised))
       :: else
       fi }
  od
}
