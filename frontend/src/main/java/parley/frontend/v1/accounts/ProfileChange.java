package parley.frontend.v1.accounts;

import java.util.List;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.error.ApiError;
import parley.frontend.v1.pictures.UploadedPictures;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.NamedUser;
import parley.log.Command;
import parley.log.Picture;
import parley.log.ProfileDetails;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.UpdateUserRequest;

/**
 * Computes the profile that one UpdateUser asks for. The command replaces the whole profile, so it
 * must repeat the parts that the request leaves out, and name the profile that it has read.
 */
record ProfileChange(Call call, NamedUser user, UpdateUserRequest request) {
  private static final ApiError ONLY_CLEAR =
      new ApiError(
          ErrorReason.ONLY_CLEARING_ALLOWED,
          "administrators can only clear parts of another user's profile: send each part empty, or"
              + " as it is");

  void validate() {
    call.rules().checkProfile(request.getDisplayName(), request.getAbout());
    InputRules.checkIndexIfAny("picture", request.getPicture());
    InputRules.checkIndexIfAny("header", request.getHeader());
    InputRules.checkCount(
        "fields",
        request.getFields().getItemsCount(),
        ProfileDetails.FIELDS_MAX,
        "fields",
        "for a profile");
    for (ProfileDetails.Field field : fields()) {
      if (field.name().isBlank()) {
        throw new InvalidInput(
            "fields.items",
            ErrorReason.FIELD_EMPTY,
            "a profile field has no name: name it, or remove it");
      }
      checkText("fields.items.name", field.name());
      checkText("fields.items.value", field.value());
    }
  }

  private static void checkText(String field, String text) {
    InputRules.checkChars(field, text, ProfileDetails.FIELD_CHARS_MAX);
    InputRules.checkOneLine(field, text);
  }

  /**
   * Reads the profile, and returns the command that replaces it. A missing user is no error here,
   * because the log reports it. Monitors take that answer as proof of a commit ({@code
   * ClusterProbe}).
   */
  Command.SetProfile command() {
    if (clearsAll()) {
      return new Command.SetProfile(user.name(), Command.Profile.EMPTY);
    }
    return UploadedPictures.changeProfile(call, user.name(), this::applyTo);
  }

  private Command.Profile applyTo(Command.Profile present) {
    String displayName =
        request.getKeepDisplayName() ? present.displayName() : request.getDisplayName();
    String about = request.getKeepAbout() ? present.about() : request.getAbout();
    if (moderates() && !onlyClears(present, displayName, about)) {
      throw ONLY_CLEAR;
    }
    Picture picture = present.picture();
    Picture header = present.details().header();
    return new Command.Profile(
        displayName,
        about,
        request.hasPicture() ? find("picture", request.getPicture(), picture) : picture,
        new ProfileDetails(
            request.hasHeader()
                ? find("header", request.getHeader(), header).withAbout("")
                : header,
            request.hasFields() ? fields() : present.details().fields()));
  }

  private boolean moderates() {
    return call.caller().administers()
        && !call.caller().mayActAs(user.name())
        && !user.name().equals(InputRules.CHECK_NAME);
  }

  /** Lets an administrator clear a whole profile with a client that knows no header or fields. */
  private boolean clearsAll() {
    return call.caller().administers()
        && !call.caller().proves(user.name())
        && request.getDisplayName().isEmpty()
        && request.getAbout().isEmpty()
        && !request.getKeepDisplayName()
        && !request.getKeepAbout()
        && request.hasPicture()
        && request.getPicture() == 0
        && !request.hasHeader()
        && !request.hasFields();
  }

  private boolean onlyClears(Command.Profile present, String displayName, String about) {
    return List.of("", present.displayName()).contains(displayName)
        && List.of("", present.about()).contains(about)
        && List.of(0L, present.picture().upload()).contains(request.getPicture())
        && List.of(0L, present.details().header().upload()).contains(request.getHeader())
        && present.details().fields().stream().filter(fields()::contains).toList().equals(fields());
  }

  private Picture find(String field, long id, Picture present) {
    if (id == 0) {
      return Picture.NONE;
    }
    return moderates() ? present : UploadedPictures.findStill(call, user, field, id);
  }

  private List<ProfileDetails.Field> fields() {
    return request.getFields().getItemsList().stream()
        .map(field -> new ProfileDetails.Field(field.getName(), field.getValue()))
        .toList();
  }
}
