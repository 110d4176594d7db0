package dev.drydock.course.raft;

import java.util.List;

/** Judges how a step changes the log, and how a follower commits: the receiver of AppendEntries in Figure 2. */
final class LogRules {
    private final Step step;
    private final Server before;
    private final Server after;
    private final Findings findings;

    /** The number of entries at the beginning of the log that the step has left alone. */
    private final int kept;

    LogRules(Step step, Findings findings) {
        this.step = step;
        this.before = step.before();
        this.after = step.after();
        this.findings = findings;
        this.kept = after.shared(before.log());
    }

    void judge() {
        if (step.input() instanceof AppendEntries request && !step.hasOldTerm()) {
            if (step.reply() != null) {
                receives(request);
            }
            return;
        }
        if (kept < before.lastIndex()) {
            broke(
                    Rule.KEEPING_ENTRIES,
                    "and deleted its entry " + (kept + 1) + ". Entries are deleted only when they"
                            + " conflict with those of an AppendEntries");
        } else {
            appends();
        }
        if (!after.leads() && after.commitIndex() != before.commitIndex()) {
            broke(
                    Rule.FOLLOWER_COMMIT,
                    changedCommit()
                            + ". Unless it is the leader, only an AppendEntries that it accepts may change commitIndex");
        }
    }

    private void broke(Rule rule, String mistake) {
        findings.broke(rule, step.got() + ", " + mistake);
    }

    private String changedCommit() {
        return "and changed commitIndex from " + before.commitIndex() + " to " + after.commitIndex();
    }

    private void appends() {
        Rule rule = Rule.CLIENT_REQUESTS;
        boolean owed = before.leads() && step.input() instanceof Command;
        findings.occasion(rule, owed);
        for (int index = kept + 1; index <= after.lastIndex(); index++) {
            Entry entry = after.log().get(index - 1);
            if (!after.leads()) {
                broke(
                        rule,
                        "and appended " + entry + " to its log. Only a leader creates entries; any other server"
                                + " does nothing, and the lab redirects the client");
            } else if (entry.term() != after.currentTerm()) {
                broke(
                        rule,
                        "and appended " + entry + ". A new entry must have currentTerm, which is "
                                + after.currentTerm());
            } else if (owed && entry.command().equals(step.input())) {
                owed = false;
            } else if (!entry.command().isNone()) {
                broke(
                        rule,
                        "and appended " + entry + " as entry " + index + ". A leader appends a command once, when it"
                                + " arrives; any other new entry must have Command.NONE");
            }
        }
        if (owed) {
            broke(rule, "and did not append it. A leader must append every command to its log, with currentTerm");
        }
    }

    private void receives(AppendEntries request) {
        Rule rule = Rule.CONSISTENCY_CHECK;
        int prev = request.prevLogIndex();
        boolean matches = before.reaches(prev) && before.termAt(prev) == request.prevLogTerm();
        findings.occasion(rule, !matches);
        if (step.acceptsEntries() && !matches) {
            broke(
                    rule,
                    "and replied true, although "
                            + (before.reaches(prev)
                                    ? "its entry " + prev + " has term " + before.termAt(prev)
                                    : "its log " + Step.end(before))
                            + ". It must reply false unless it has an entry at prevLogIndex with prevLogTerm"
                            + (request.entries().isEmpty() ? ", even for a heartbeat" : ""));
        } else if (!step.acceptsEntries() && matches) {
            broke(
                    rule,
                    "and replied false, although "
                            + (prev == 0 ? "prevLogIndex 0 matches every log" : "its entry " + prev + " has that term")
                            + ". It must store the entries and reply true");
        } else if (matches) {
            stores(request);
            commits(request);
        } else if (!step.keepsLog() && !(kept == prev - 1 && after.lastIndex() == kept)) {
            // An entry at prevLogIndex with another term does conflict with the leader's, so it may go at once.
            broke(rule, "and replied false, but changed its log. After a failed check it must return immediately");
        } else if (after.commitIndex() != before.commitIndex()) {
            broke(
                    rule,
                    "replied false, " + changedCommit()
                            + ". After a failed check it must return immediately: its entries may not be the leader's");
        }
    }

    private void stores(AppendEntries request) {
        int prev = request.prevLogIndex();
        int lastNew = Step.lastNew(request);
        int agreed = prev;
        while (agreed < Math.min(lastNew, before.lastIndex())
                && before.termAt(agreed + 1)
                        == request.entries().get(agreed - prev).term()) {
            agreed++;
        }
        boolean conflicts = agreed < Math.min(lastNew, before.lastIndex());
        int keep = conflicts ? agreed : before.lastIndex();
        findings.occasion(Rule.KEEPING_ENTRIES, !conflicts && keep > lastNew);
        findings.occasion(Rule.STORING_ENTRIES, conflicts);
        if (kept < keep) {
            broke(
                    Rule.KEEPING_ENTRIES,
                    "and " + (kept < after.lastIndex() ? "replaced" : "deleted") + " its entry "
                            + (kept + 1)
                            + ", which conflicts with no new entry. Delete only from an entry with the same index"
                            + " and a different term: this request may be an old one, and the leader may"
                            + " rely on the entry");
            return;
        }
        List<Entry> added = request.entries().subList(Math.min(keep, lastNew) - prev, lastNew - prev);
        List<Entry> stored = after.log().subList(keep, after.lastIndex());
        if (!stored.equals(added)) {
            broke(
                    Rule.STORING_ENTRIES,
                    "and replied true. " + Step.difference("Its log", keep + 1, stored, added) + ". "
                            + (conflicts
                                    ? "Its entry " + (keep + 1)
                                            + " had a different term from the new one, so it must delete that and"
                                            + " all that follow, and then append"
                                    : "It must append exactly those entries that it does not have yet"));
        }
    }

    private void commits(AppendEntries request) {
        int lastNew = Step.lastNew(request);
        int bound = Math.min(request.leaderCommit(), lastNew);
        int wanted = Math.max(before.commitIndex(), bound);
        findings.occasion(Rule.FOLLOWER_COMMIT, wanted > before.commitIndex());
        if (after.commitIndex() < before.commitIndex()) {
            broke(
                    Rule.FOLLOWER_COMMIT,
                    changedCommit() + ". commitIndex must never decrease, even if min(leaderCommit,"
                            + " index of last new entry) is lower");
        } else if (after.commitIndex() != wanted) {
            broke(
                    Rule.FOLLOWER_COMMIT,
                    "and has commitIndex " + after.commitIndex() + " afterwards. It must be " + wanted
                            + ": commitIndex rises to min(leaderCommit, index of last new entry), and that index is prevLogIndex"
                            + " + entries.size() = " + lastNew
                            + (after.commitIndex() > lastNew
                                    ? ". Later entries of its log may not be the leader's"
                                    : ""));
        }
    }
}
