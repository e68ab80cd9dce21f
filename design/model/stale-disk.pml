/*
 * A host whose data is reset to an old copy (R17 in design/paxos.md), with two peers. PeerCheck and
 * RollbackGuard are the code. A host that stops here rejoins as a newcomer, which paxos.pml covers.
 *
 * The claims:
 *   1. A stale host sends no Paxos message if its own file, or the first peer that replies, knows
 *      of more records than the copy has.
 *   2. A host that was never reset never stops.
 *
 * The two GAP switches claim more than that, and show what R17 cannot detect.
 * scopes.txt sets RECORDS and SWITCH.
 */
mtype = {
  NONE,
  R17_IGNORES_OWN_FILE, R17_IGNORES_REPLY, R17_FORGETS_STOP, R17_SENDS_UNCHECKED, R17_WRITES_UNCHECKED,
  R17_REPORTS_UNSYNCED, R17_CHECKS_EVERY_REPLY,
  GAP_UNAWARE_PEER_REPLIES_FIRST, GAP_UNREPORTED_RECORDS,
  REACH_STOP, REACH_VOTE_AFTER_RESTART
}

#define IS(name) (SWITCH == name)
#define RAISE(variable, value) variable = ((value) > variable -> (value) : variable)

/* The disk, and an old copy of it. The own file lies next to the data folder, and may lag. */
byte records, ownFile;
byte oldRecords, oldFile;

/* The process. */
bool isRunning;
byte recordsFound;
bool hasReplied[2];
#define AGREED (hasReplied[0] || hasReplied[1])

/* The highest count that is under way to each peer, and the highest that has arrived. */
byte sent[2], heard[2];

/* For the claims. No rule reads these. */
bool wasReset, hasLostRecords, awaitsFirstReply, mustStop;
bool knewMore[2];

inline exit() {
  isRunning = false;
  recordsFound = 0;
  hasReplied[0] = false;
  hasReplied[1] = false
}

inline stop() {
  assert(wasReset); /* claim 2 */
  assert(!IS(REACH_STOP));
  exit()
}

inline reset() {
  wasReset = true;
  hasLostRecords = oldRecords < records;
  records = oldRecords;
  mustStop = ownFile > records;
  awaitsFirstReply = true;
  knewMore[0] = heard[0] > records;
  knewMore[1] = heard[1] > records
}

active [2] proctype Peer() {
  do
  /* The reply to the host's introduction. */
  :: d_step { isRunning ->
       mustStop = mustStop || awaitsFirstReply && knewMore[_pid];
       awaitsFirstReply = false;
       if
       :: heard[_pid] > recordsFound && (!AGREED || IS(R17_CHECKS_EVERY_REPLY)) && !IS(R17_IGNORES_REPLY) ->
          if :: !IS(R17_FORGETS_STOP) -> RAISE(ownFile, heard[_pid]) :: else fi;
          stop()
       :: else -> hasReplied[_pid] = true
       fi }

  /* A Paxos message, with the count of durable records. */
  :: d_step { isRunning && (hasReplied[_pid] || IS(R17_SENDS_UNCHECKED)) ->
       assert(!mustStop && !(knewMore[0] && knewMore[1])); /* claim 1 */
       assert(!IS(GAP_UNAWARE_PEER_REPLIES_FIRST) || !knewMore[0]);
       assert(!IS(GAP_UNREPORTED_RECORDS) || !hasLostRecords || knewMore[0] || knewMore[1]);
       assert(!IS(REACH_VOTE_AFTER_RESTART) || recordsFound == 0);
       RAISE(sent[_pid], records + IS(R17_REPORTS_UNSYNCED)) }

  /* It arrives, perhaps after a restart or a reset. */
  :: d_step { heard[_pid] < sent[_pid] -> heard[_pid]++ }
  od
}

active proctype Host() {
  do
  :: d_step { !isRunning ->
       if
       :: ownFile > records && !IS(R17_IGNORES_OWN_FILE) -> stop()
       :: else -> isRunning = true; recordsFound = records
       fi }

  /* Only a peer's message causes a write, and the host takes none before a reply. */
  :: d_step { isRunning && records < RECORDS && (AGREED || IS(R17_WRITES_UNCHECKED)) -> records++ }
  :: d_step { isRunning -> RAISE(ownFile, records) }
  :: d_step { isRunning -> exit() }

  /* Somebody copies the disk, and later puts back the data folder, or the whole disk. */
  :: d_step { !wasReset -> oldRecords = records; oldFile = ownFile }
  :: d_step { !wasReset && !isRunning -> reset() }
  :: d_step { !wasReset && !isRunning -> ownFile = oldFile; reset() }
  od
}
