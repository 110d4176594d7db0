/* Two-phase commit with nine members, for SPIN: the states of "drydock explore two-phase-commit --members 9". */
#define WORKING 0
#define PREPARED 1
#define COMMITTED 2
#define ABORTED 3
#define ALL 511

byte member[9];
byte manager;
/* One bit for each member. The manager's decision is its message too. */
short sent, received;

#define IS(phase) (member[0] == phase || member[1] == phase || member[2] == phase || member[3] == phase || member[4] == phase || \
  member[5] == phase || member[6] == phase || member[7] == phase || member[8] == phase)
#define ENTER(i, phase) member[i] = phase; assert(!(IS(COMMITTED) && IS(ABORTED)))
#define STEPS(i) \
  :: d_step { member[i] == WORKING -> member[i] = PREPARED; sent = sent | (1 << i) } \
  :: d_step { member[i] == WORKING -> ENTER(i, ABORTED) } \
  :: d_step { manager == WORKING && (sent & ~received & (1 << i)) -> received = received | (1 << i) } \
  :: d_step { manager != WORKING && member[i] != manager -> ENTER(i, manager) }

active proctype group() {
end:
  do
  :: d_step { manager == WORKING && received == ALL -> manager = COMMITTED }
  :: d_step { manager == WORKING -> manager = ABORTED }
  STEPS(0) STEPS(1) STEPS(2) STEPS(3) STEPS(4) STEPS(5) STEPS(6) STEPS(7) STEPS(8)
  od
}
