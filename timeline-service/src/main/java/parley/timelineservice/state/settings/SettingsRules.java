package parley.timelineservice.state.settings;

import static parley.timelineservice.state.core.Changes.ended;
import static parley.timelineservice.state.core.Changes.erased;
import static parley.timelineservice.state.core.Changes.join;
import static parley.timelineservice.state.core.Rule.require;

import parley.log.Command;
import parley.log.Outcome;
import parley.timelineservice.state.core.Context;
import parley.timelineservice.state.core.Rule;
import parley.timelineservice.state.core.Rule.Senders;

/** The rules for the commands that concern the whole community. For the replica's loop. */
public record SettingsRules(Settings settings) {
  /**
   * Opening publishes what people wrote for members, so it needs a host. Settings that replace
   * older ones open nothing, and their outcome says so.
   */
  public Rule of(Command.SetCommunity set, Context at) {
    boolean isCurrent = set.replaces() == settings.current().index();
    return Rule.of(
            () -> require(isCurrent, Outcome.OUT_OF_SEQUENCE),
            () -> join(at.inForce(), ended(set.replaces())))
        .sentBy(Senders.ONLY_HOSTS, isCurrent && settings.isClosed() && !set.settings().closed());
  }

  public Rule of(Command.SetAsset set, Context at) {
    Settings.StoredAsset old = settings.assets().get(set.kind());
    return Rule.of(
        () -> Outcome.DONE, () -> join(at.inForce(), erased(old == null ? 0 : old.index())));
  }

  public Rule of(Command.NoteRestore note, Context at) {
    LastRestore last = settings.lastRestore();
    return Rule.of(
            () -> require(!last.isOf(note.backup()), Outcome.ALREADY_POSTED),
            () -> join(at.inForce(), ended(last.index()), ended(last.signOutIndex())))
        .sentBy(Senders.ONLY_HOSTS, true);
  }

  public Rule of(Command.SignOutEverybody step, Context at) {
    LastRestore last = settings.lastRestore();
    boolean begins = !at.deed().isNone();
    return Rule.of(
        () ->
            step.replaces() == 0 || step.replaces() != (begins ? last.index() : last.signOutIndex())
                ? Outcome.OUT_OF_SEQUENCE
                : require(!begins || last.signOutIndex() == 0, Outcome.ALREADY_POSTED),
        () -> join(at.inForce(), ended(last.signOutIndex())));
  }
}
