package parley.timelineservice.state.posts;

import static parley.timelineservice.state.core.Changes.erased;
import static parley.timelineservice.state.core.Changes.join;
import static parley.timelineservice.state.core.Changes.removedWithPictures;
import static parley.timelineservice.state.core.Rule.require;

import java.util.List;
import java.util.function.Supplier;
import parley.log.Command;
import parley.log.Outcome;
import parley.log.Precondition;
import parley.log.RecordKind;
import parley.log.WriteRule;
import parley.timelineservice.state.core.Context;
import parley.timelineservice.state.core.Rule;
import parley.timelineservice.state.core.Rule.Senders;
import parley.timelineservice.state.members.Standings;
import parley.timelineservice.state.members.Users;
import parley.timelineservice.state.records.Records;
import parley.timelineservice.state.retention.Retention;
import parley.timelineservice.state.settings.Settings;
import parley.timelineservice.state.values.Change;

/**
 * The rules for writing, editing and deleting posts. The frontend has checked what only it can
 * know: what stands at an index, and whose it is. For the replica's loop.
 */
public record PostRules(
    Users users,
    Standings standings,
    Settings settings,
    Records records,
    Retention retention,
    Posts posts,
    Removable removable,
    Attachments sheets) {

  /** What memory keeps for single posts, which is their sign-up sheets. */
  public interface Attachments {
    /** Returns whether an edit has not seen a change of its post's attachment. */
    boolean isMissedBy(Command.EditPost edit, int format);

    /** Returns the changes that drop a post's attachment, if it has one. */
    List<Change> released(long post);
  }

  public Rule of(Command.Post post, Context at) {
    return ofPost(post.author(), post.key(), post.parent(), at);
  }

  public Rule of(Command.RemovedPost post, Context at) {
    return ofPost(post.author(), post.key(), post.parent(), at);
  }

  private Rule ofPost(String author, Command.PostKey key, long parent, Context at) {
    int id = users.id(author);
    return Rule.of(() -> judgePost(id, author, key, parent, at), () -> erased(key.scheduled()))
        .thenTally(() -> {
          if (at.group().isNone()) {
            posts.publish(id);
          }
          if (key.scheduled() == 0 && key.writer() != 0) {
            posts.writers().take(id, key, at.index());
          }
        });
  }

  /** Judges the key first, so that a retry finds a post from before posts were reserved. */
  private Outcome judgePost(int id, String author, Command.PostKey key, long parent, Context at) {
    Outcome byKey = judgeKey(id, author, key);
    if (byKey != Outcome.DONE) {
      return byKey;
    }
    long defaults = at.entry().precondition().defaults();
    if (defaults != Precondition.ANY_DEFAULTS
        && defaults != records.indexOf(author, RecordKind.PREFERENCES, 0)) {
      return Outcome.OUT_OF_SEQUENCE;
    }
    return WriteRule.inCommunity(
        settings.values(), at.group(), parent != 0, standings.isOfficial(author));
  }

  /** Judges the author and the key of a post or a message. */
  public Outcome judgeKey(int id, String author, Command.PostKey key) {
    if (id == Users.UNKNOWN) {
      return Outcome.INVALID_USER;
    }
    if (key.scheduled() != 0) {
      return require(
          records.indexOf(author, RecordKind.SCHEDULED_POST, key.writer()) == key.scheduled(),
          Outcome.OUT_OF_SEQUENCE);
    }
    return key.writer() == 0 ? Outcome.DONE : posts.writers().judge(id, key);
  }

  /**
   * An edit without its text comes from a copied log, in which a later command has removed that
   * text. The post loses its old text all the same.
   */
  public Rule of(Command.EditPost edit, Context at) {
    return Rule.of(() -> judge(edit, at), () -> List.of(new Change.PostEdited(at.index(), edit)))
        .sentBy(Senders.ANYBODY, edit.isAmendment());
  }

  private Outcome judge(Command.EditPost edit, Context at) {
    Outcome ofPost = removable.judge(edit.author(), edit.index(), at);
    boolean isStale =
        edit.readIndex() != 0
            && (posts.edits().mayHaveEditAfter(edit.index(), edit.readIndex())
                || sheets.isMissedBy(edit, at.format()));
    return ofPost == Outcome.DONE && isStale ? Outcome.OUT_OF_SEQUENCE : ofPost;
  }

  /** An expired sheet is not cancelled, so it leaves nobody to notify. */
  public Rule of(Command.RemovePost remove, Context at) {
    return deletion(
            remove,
            at,
            () -> removable.judge(remove.author(), remove.index(), at),
            () ->
                join(
                    remove.keepsPictures()
                        ? List.of(new Change.TextRemoved(remove.index()))
                        : removedWithPictures(remove.index()),
                    remove.expiredBy() == 0 ? List.of() : sheets.released(remove.index())))
        .thenTally(() -> {
          if (at.group().isNone()) {
            posts.add(users.id(remove.author()), -1);
          }
        });
  }

  /**
   * Creates the rule that deletes a post or a message. Retention needs no rights, but a pin, a
   * changed rule or a suspension stops a deletion that is in flight.
   */
  public Rule deletion(
      Command.Deletion deletion,
      Context at,
      Supplier<Outcome> outcome,
      Supplier<List<Change>> changes) {
    if (deletion.expiredBy() == 0) {
      return Rule.of(outcome, changes);
    }
    boolean isDue =
        retention.deletes(deletion.expiredBy())
            && !records.isPinned(deletion.index(), deletion.user(), at.group());
    return Rule.of(
            () -> {
              Outcome ofTarget = outcome.get();
              return ofTarget == Outcome.DONE ? require(isDue, Outcome.OUT_OF_SEQUENCE) : ofTarget;
            },
            changes)
        .sentBy(Senders.ANYBODY, true)
        .withoutGroupCheck();
  }

  public Rule of(Command.AddPicture add, Context at) {
    return Rule.of(() ->
        users.require(
            add.name(), add.again() == 0 || removable.has(add.again(), at), Outcome.NO_SUCH_POST));
  }

  public Rule of(Command.RemovePicture remove, Context at) {
    return Rule.of(
        () -> removable.judge(remove.name(), remove.index(), at),
        () -> removedWithPictures(remove.index()));
  }
}
