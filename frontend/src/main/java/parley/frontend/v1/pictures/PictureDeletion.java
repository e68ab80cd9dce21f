package parley.frontend.v1.pictures;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import parley.frontend.call.CommandResult;
import parley.frontend.call.Principal;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.Lookup;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.steps.Call;
import parley.log.Command;
import parley.log.GroupRef;
import parley.log.Picture;
import parley.log.PostingKind;
import parley.log.RecordKind;
import parley.proto.v1.ErrorReason;

/**
 * Answers one DeletePicture. It removes all posts and messages that show the picture, and closes
 * all reports that have a copy of one. Then it removes the picture from its user's profile, and
 * last the upload. Hosts delete the file as soon as nothing shows it. Use it once.
 */
final class PictureDeletion {
  /** This many posts of any length fit into one answer of a replica. */
  private static final int AT_ONCE = 100;

  private final Call call;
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

  /** Counts reports, messages and the posts of groups. The caller does not learn their number. */
  private int others;

  PictureDeletion(Call call, ByteString file, int rule) {
    this.call = call;
    this.file = file;
    this.rule = rule;
  }

  /** Returns the number of deleted posts. */
  int run() {
    for (long upTo = call.asOf(); upTo > 0; ) {
      Lookup uses = new Lookup().list(PostingKind.picture(file)).part(0, upTo, false, AT_ONCE);
      Lookup.Found found = call.ask(Reader.HOST.withMessages().withGroups(), uses);
      List<Long> indexes = found.lists().get(0);
      submit(removals(indexes, found));
      upTo = indexes.size() < AT_ONCE ? 0 : indexes.get(AT_ONCE - 1) - 1;
    }
    boolean wasInProfile = !owner.isEmpty() && removeFromProfile();
    if (posts + others == 0 && id == 0 && !wasInProfile) {
      String text = "there is no picture named " + Picture.name(file);
      throw new ApiError(ErrorReason.PICTURE_NOT_FOUND, text).at("name");
    }
    submit(id == 0 ? List.of() : List.of(new Command.RemovePicture(owner, id)));
    return posts;
  }

  private List<Command> removals(List<Long> indexes, Lookup.Found found) {
    List<Command> removals = new ArrayList<>();
    for (long index : indexes) {
      Command use = found.commands().get(index);
      if (use instanceof Command.Post post && UploadedPictures.isPostWith(post, file)) {
        Command removal = Command.RemovePost.of(post, index, false);
        if (found.group(index).isNone()) {
          removals.add(removal);
          posts++;
        } else {
          removeInGroup(found.group(index), removal);
        }
      } else if (use instanceof Command.Put put && UploadedPictures.isPostWith(put, file)) {
        call.submit(
            Write.of(
                    RecordKind.SCHEDULED_POST.drop(put.owner(), put.key(), Command.RecordWrite.ANY))
                .by(Principal.OPERATOR));
        others++;
      } else if (use instanceof Command.Report report
          && report.copied().stream().anyMatch(copy -> UploadedPictures.isPostWith(copy, file))) {
        removals.add(
            Command.CloseReport.of(report, index, Command.CloseReport.Result.ACTION_TAKEN));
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
      } else if (use instanceof Command.SetProfile set && set.profile().shows(file)) {
        owner = set.name();
      }
    }

    return removals;
  }

  private void removeInGroup(GroupRef group, Command removal) {
    call.submit(Write.of(removal).moderating(group).underRule(rule)).asAdministrator();
    others++;
  }

  /** Returns whether the owner's profile has shown the picture. */
  private boolean removeFromProfile() {
    boolean wasShown = false;
    while (UploadedPictures.readProfile(call, owner).shows(file)) {
      wasShown = true;
      submit(
          List.of(UploadedPictures.changeProfile(call, owner, profile -> profile.without(file))));
      call.sync();
    }
    return wasShown;
  }

  /** Fails only on a refusal, because somebody else may have removed a post meanwhile. */
  private void submit(List<Command> commands) {
    call.submitAll(Write.of(commands).underRule(rule)).forEach(CommandResult::asAdministrator);
  }
}
