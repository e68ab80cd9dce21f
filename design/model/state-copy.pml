/*
 * A state copy in several steps (R19 in design/paxos.md), as StateExport and StateImport make it.
 * The source keeps writing, and either side may crash at any step.
 *
 * The claim: a newcomer's database is the source's applied state after one transaction. So it is a
 * disk that R16 could have produced, which paxos.pml covers. The claim does not rely on the
 * newcomer's verification, which is left out.
 *
 * Slot n has block n of the batch file. scopes.txt sets SLOTS and SWITCH.
 */
mtype = {
  NONE,
  R19_SENDS_BLOCKS_ONCE, R19_TAKES_BLOCK_AFTER_READ, R19_SNAPSHOT_WITHOUT_LOCK, R19_KEEPS_UNAPPLIED,
  R19_READS_LIVE_TABLES, R19_ACCEPTS_LOST_END, R19_RENAMES_BEFORE_SYNC, R19_KEEPS_EARLIER_ATTEMPT,
  REACH_COPY_WITH_ERASURE, REACH_COPY_AFTER_CRASH,

  /* A block holds nothing, a batch that is not the chosen one, the chosen one, or that without a deleted text. */
  ZEROS, STALE, CHOSEN, ERASED,

  /* The steps of a copy. */
  VACANT, BLOCKS, SNAPSHOT, UNAPPLIED, ROWS, RENAME, DONE
}

#define IS(name) (SWITCH == name)

typedef Data {
  mtype block[SLOTS] = ZEROS;
  byte applied;
  bool isDeleted[SLOTS]
}

Data source;
Data snapshot;                /* The real one has no blocks. Here they serve the claim. */
Data copy;
bool isUnsent[SLOTS];
mtype step = VACANT;
byte taken = SLOTS;           /* the block that is being sent; SLOTS for none */
mtype takenContent;           /* 0 until it is read */
byte rowsSent;
bool isSynced;
bool hasCrashed;

/* A loop variable. A `skip` follows each final loop, because none may end a d_step. */
hidden byte n;

inline write(content) {
  source.block[_pid] = content;
  isUnsent[_pid] = isUnsent[_pid] || step == BLOCKS && !IS(R19_SENDS_BLOCKS_ONCE)
}

inline clear(data) {
  data.applied = 0;
  for (n : 0 .. SLOTS - 1) { data.block[n] = ZEROS; data.isDeleted[n] = false };
  skip
}

inline openSnapshot() {
  snapshot.applied = source.applied;
  for (n : 0 .. SLOTS - 1) { snapshot.isDeleted[n] = source.isDeleted[n]; snapshot.block[n] = source.block[n] };
  step = UNAPPLIED
}

inline checkCopy() {
  assert(copy.applied == snapshot.applied);
  for (n : 0 .. SLOTS - 1) {
    assert(copy.block[n] == (n < snapshot.applied -> snapshot.block[n] : ZEROS));
    assert(copy.isDeleted[n] == snapshot.isDeleted[n])
  };
  assert(!IS(REACH_COPY_WITH_ERASURE) || copy.block[SLOTS - 1] != ERASED);
  assert(!IS(REACH_COPY_AFTER_CRASH) || !hasCrashed || copy.applied < SLOTS)
}

/* The next attempt may be at another voter, which may have any state. */
inline giveUp() {
  if :: !IS(R19_KEEPS_EARLIER_ATTEMPT) -> clear(copy) :: else fi;
  clear(source);
  clear(snapshot);
  for (n : 0 .. SLOTS - 1) { isUnsent[n] = false };
  taken = SLOTS;
  takenContent = 0;
  rowsSent = 0;
  isSynced = false;
  hasCrashed = IS(REACH_COPY_AFTER_CRASH);
  step = VACANT
}

active [SLOTS] proctype Slot() {
  do
  /* The source's transactions. It erases a text only after the transaction that deletes it. */
  :: d_step { source.block[_pid] == ZEROS -> write(STALE) }
  :: d_step { source.block[_pid] == ZEROS || source.block[_pid] == STALE -> write(CHOSEN) }
  :: d_step { source.block[_pid] == CHOSEN && source.applied == _pid -> source.applied++ }
  :: d_step { _pid < source.applied -> source.isDeleted[_pid] = true }
  :: d_step { source.isDeleted[_pid] && source.block[_pid] == CHOSEN -> write(ERASED) }

  :: d_step { step == BLOCKS && isUnsent[_pid] && taken == SLOTS ->
       taken = _pid;
       isUnsent[_pid] = IS(R19_TAKES_BLOCK_AFTER_READ) }
  od
}

/* Both ends are one process, because the pieces arrive in order until the stream breaks. */
active proctype Copy() {
  do
  :: d_step { step == VACANT ->
       for (n : 0 .. SLOTS - 1) { isUnsent[n] = source.block[n] != ZEROS };
       step = BLOCKS }

  /* 1. Blocks, without the writer's lock. */
  :: d_step { taken < SLOTS && takenContent == 0 -> takenContent = source.block[taken] }
  :: d_step { takenContent != 0 ->
       copy.block[taken] = takenContent;
       isUnsent[taken] = isUnsent[taken] && !IS(R19_TAKES_BLOCK_AFTER_READ);
       taken = SLOTS;
       takenContent = 0 }

  /* 2. The last blocks and the snapshot, between two transactions. */
  :: d_step { step == BLOCKS && taken == SLOTS ->
       for (n : 0 .. SLOTS - 1) {
         copy.block[n] = (isUnsent[n] -> source.block[n] : copy.block[n]);
         isUnsent[n] = false
       };
       if :: IS(R19_SNAPSHOT_WITHOUT_LOCK) -> step = SNAPSHOT :: else -> openSnapshot() fi }
  :: d_step { step == SNAPSHOT -> openSnapshot() }

  /* 3. Zeros for the batches that are not applied. */
  :: d_step { step == UNAPPLIED ->
       for (n : snapshot.applied .. SLOTS - 1) {
         copy.block[n] = (snapshot.block[n] == ZEROS || IS(R19_KEEPS_UNAPPLIED) -> copy.block[n] : ZEROS)
       };
       step = ROWS }

  /* 4. The rows, and the last piece. */
  :: d_step { step == ROWS && rowsSent < SLOTS ->
       copy.isDeleted[rowsSent] =
           (IS(R19_READS_LIVE_TABLES) -> source.isDeleted[rowsSent] : snapshot.isDeleted[rowsSent]);
       rowsSent++ }
  :: d_step { step == ROWS && (rowsSent == SLOTS || IS(R19_ACCEPTS_LOST_END)) ->
       copy.applied = snapshot.applied;
       step = RENAME }

  :: d_step { step == RENAME || step == DONE -> isSynced = true }
  :: d_step { step == RENAME && (isSynced || IS(R19_RENAMES_BEFORE_SYNC)) -> step = DONE; checkCopy() }

  /* Either side crashes. Before the rename, the newcomer discards what it has. A power failure loses unsynced data. */
  :: d_step { step != VACANT && step != DONE -> giveUp() }
  :: d_step { step == DONE && !isSynced -> clear(copy); checkCopy() }
  od
}
