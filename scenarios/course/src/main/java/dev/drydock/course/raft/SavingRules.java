package dev.drydock.course.raft;

/** Judges a step of a student who saves: whatever a message vouches for must be on the disk before it leaves. */
final class SavingRules {
    private SavingRules() {}

    /** @param disk with all that the step has saved */
    static void judge(Step step, Disk disk, Findings findings) {
        Server after = step.after();
        if (step.reply() == null && step.turn().sent.isEmpty()) {
            return;
        }
        Disk.TermAndVote saved = disk.termAndVote();
        findings.occasion(Rule.SAVING_VOTES, step.grantsVote());
        if (!saved.equals(new Disk.TermAndVote(after.currentTerm(), after.votedFor()))) {
            findings.broke(
                    Rule.SAVING_VOTES,
                    step.got() + ", and " + (step.reply() == null ? "sent a request" : "replied")
                            + " with currentTerm = " + after.currentTerm() + " and votedFor = " + after.votedFor()
                            + ", but its disk has " + saved.term() + " and " + saved.votedFor()
                            + ". A crash would undo what it"
                            + " has told others; call saveTermAndVote() after changing either");
        }
        int vouched = step.acceptsEntries() ? Step.lastNew((AppendEntries) step.input()) : 0;
        for (Turn.Sent sent : step.turn().sent) {
            vouched = Math.max(vouched, sent.request() instanceof AppendEntries request ? Step.lastNew(request) : 0);
        }
        findings.occasion(Rule.SAVING_ENTRIES, vouched > 0);
        int safe = after.shared(disk.log());
        if (safe < Math.min(vouched, after.lastIndex())) {
            findings.broke(
                    Rule.SAVING_ENTRIES,
                    step.got() + ", and "
                            + (step.acceptsEntries() ? "confirmed" : "sent an AppendEntries for")
                            + " its log up to index " + vouched
                            + ", but its disk "
                            + (safe < disk.log().size() ? "has a different entry at index " : "lacks entry ")
                            + (safe + 1)
                            + ". The leader counts that copy; call saveLog with the first index that has changed");
        } else if (step.reply() != null && safe < disk.log().size()) {
            findings.broke(
                    Rule.SAVING_ENTRIES,
                    step.got() + ", and replied, but its disk still has entry " + (safe + 1)
                            + ", which it has deleted. A crash would bring that back; call saveLog after log.deleteFrom too");
        }
    }

    static void leftGap(Step step, Disk disk, Disk.Entries saved, Findings findings) {
        findings.broke(
                Rule.SAVING_ENTRIES,
                step.got() + ", and called saveLog(" + saved.from() + "), but its disk has "
                        + Step.entries(disk.log().size())
                        + ". That would leave a gap; save from the first index that has changed");
    }
}
