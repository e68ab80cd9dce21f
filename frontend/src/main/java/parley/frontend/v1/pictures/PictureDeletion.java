package parley.frontend.v1.pictures;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.UnaryCall;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.log.Command;
import parley.log.Outcome;
import parley.log.Picture;
import parley.log.PostingKind;
import parley.proto.v1.DeletePictureResponse;

/**
 * Answers one DeletePicture. It removes all posts and messages that show the picture, and closes
 * all reports that have a copy of one. Then it removes the picture from its user's profile, and
 * last the upload. Hosts delete the file as soon as nothing shows it. Use it once, on the loop.
 */
final class PictureDeletion {
  /** This many posts of any length fit into one answer of a replica. */
  private static final int AT_ONCE = 100;

  private final FrontendServices services;
  private final UploadedPictures pictures;
  private final UnaryCall<?, DeletePictureResponse> call;
  private final ByteString file;
  private final int rule;

  /**
   * The user who uploaded the picture; empty until its upload is found, and if only a report has
   * outlasted the user.
   */
  private String owner = "";

  /** The index of the first AddPicture; 0 until one is found. */
  private long id;

  private int posts;

  /** Counts reports and messages. The caller does not learn their number. */
  private int others;

  PictureDeletion(
      FrontendServices services,
      UploadedPictures pictures,
      UnaryCall<?, DeletePictureResponse> call,
      ByteString file,
      int rule) {
    this.services = services;
    this.pictures = pictures;
    this.call = call;
    this.file = file;
    this.rule = rule;
  }

  void begin() {
    removePosts(services.timeline().appliedIndex());
  }

  /** Removes posts up to this index, newest first. */
  private void removePosts(long upTo) {
    Lookup uses =
        new Lookup(services.timeline().appliedIndex())
            .list(PostingKind.picture(file))
            .part(0, upTo, false, AT_ONCE);
    services.replicas().as(Reader.HOST.withMessages()).lookup(uses, call.callback(this::onUses));
  }

  private void onUses(Lookup.Found found) {
    List<Long> indexes = found.lists().get(0);
    submit(
        removals(indexes, found),
        indexes.size() < AT_ONCE
            ? this::removeUpload
            : () -> removePosts(indexes.get(AT_ONCE - 1) - 1));
  }

  private List<Command> removals(List<Long> indexes, Lookup.Found found) {
    List<Command> removals = new ArrayList<>();
    for (long index : indexes) {
      Command use = found.commands().get(index);
      if (use instanceof Command.Post post && UploadedPictures.isPostWith(post, file)) {
        removals.add(Command.RemovePost.of(post, index, false, services.logFormat().getAsInt()));
        posts++;
      } else if (use instanceof Command.Report report
          && report.copied().stream().anyMatch(copy -> UploadedPictures.isPostWith(copy, file))) {
        removals.add(new Command.CloseReport(index));
        others++;
      } else if (use instanceof Command.TalkMessage message
          && UploadedPictures.isPostWith(message.asPost(), file)) {
        removals.add(
            new Command.RemoveMessage(
                message.author(), index, message.talkAt(index), message.others()));
        others++;
      } else if (use instanceof Command.AddPicture add
          && add.picture().file().equals(file)
          && !add.removed()) {
        owner = add.name();
        id = add.again() == 0 ? index : add.again();
      } else if (use instanceof Command.SetProfile set
          && set.profile().picture().file().equals(file)) {
        owner = set.name();
      }
    }

    return removals;
  }

  private void removeUpload() {
    if (owner.isEmpty()) {
      finish(List.of());
      return;
    }
    pictures.readProfile(
        call,
        new NamedUser("name", owner),
        profile -> {
          List<Command> removals = new ArrayList<>();
          if (profile.picture().file().equals(file)) {
            removals.add(
                new Command.SetProfile(
                    owner, new Command.Profile(profile.displayName(), profile.about())));
          }
          if (id != 0) {
            removals.add(new Command.RemovePicture(owner, id));
          }
          finish(removals);
        });
  }

  private void finish(List<Command> removals) {
    if (posts + others == 0 && removals.isEmpty()) {
      CallError.noPicture(Picture.name(file)).end(call);
    } else {
      submit(
          removals, () -> call.reply(DeletePictureResponse.newBuilder().setPosts(posts).build()));
    }
  }

  /**
   * Sends commands. Only a refusal ends the call: a post that somebody else has removed meanwhile
   * is removed, too.
   */
  private void submit(List<Command> commands, Runnable then) {
    if (commands.isEmpty()) {
      then.run();
      return;
    }
    Command last = commands.get(commands.size() - 1);
    services.submit(
        call,
        rule,
        commands,
        (command, outcome, index) -> {
          if (outcome == Outcome.NOT_PROVEN) {
            CallError.notAdministrator(call.caller()).end(call);
          } else if (command == last) {
            then.run();
          }
        });
  }
}
