/* Groups of message kinds: one colour and one button of the legend for each. */
const LANE_GROUPS = [
  { name: 'election', title: 'Elections', service: 'Elections' },
  { name: 'replication', title: 'Replication', service: 'Between servers' },
  { name: 'reply', title: 'Replies', service: 'Replies' },
  { name: 'client', title: 'Clients', service: 'Clients' },
];
const LANE_CLIENT_GROUP = 3;

/** The group of a kind of message between nodes. What a client sends or receives is in the clients' group. */
function laneGroup(kind) {
  if (/vote|^prepare|^promise|nack|timeoutnow|takeover/i.test(kind)) {
    return 0;
  }
  return /reply|^accepted$|^heard$|response|^ack/i.test(kind) ? 2 : 1;
}

/** What became of a message, as `columns` has it. */
const LANE_FATES = { UNDER_WAY: 0, DELIVERED: 1, LOST: 2, TWICE: 3 };
