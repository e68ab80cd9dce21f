package parley.frontend.v1.timelines;

import java.util.List;
import java.util.Optional;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.error.ApiError;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.OwnRecords;
import parley.frontend.v1.steps.Rpc;
import parley.log.RecordKind;
import parley.log.TextLinks;
import parley.log.TokenScope;
import parley.proto.records.StoredTags;
import parley.proto.records.StoredTags.FollowedTag;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListFollowedTagsRequest;
import parley.proto.v1.ListFollowedTagsResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.Tag;
import parley.proto.v1.TagRequest;

/** Answers the calls about followed hashtags. */
public record TagMethods() {
  public static final List<Rpc<TagMethods>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getListFollowedTagsMethod(),
                  "GET /v1/users/{user}/tags",
                  TagMethods::list)
              .needs(TokenScope.READ_FOLLOWS),
          Rpc.of(ParleyGrpc.getGetTagMethod(), "GET /v1/users/{user}/tags/{tag}", TagMethods::get)
              .needs(TokenScope.READ_FOLLOWS),
          Rpc.of(
                  ParleyGrpc.getFollowTagMethod(),
                  "PUT /v1/users/{user}/tags/{tag}",
                  TagMethods::follow)
              .fromAnywhere()
              .needs(TokenScope.WRITE_FOLLOWS),
          Rpc.of(
                  ParleyGrpc.getUnfollowTagMethod(),
                  "DELETE /v1/users/{user}/tags/{tag}",
                  TagMethods::unfollow)
              .fromAnywhere()
              .needs(TokenScope.WRITE_FOLLOWS));

  private static final OwnRecords.Type<StoredTags> TAGS =
      new OwnRecords.Type<>(RecordKind.FOLLOWED_TAGS, StoredTags.parser(), "followed hashtags");
  private static final long KEY = 0;
  private static final int TAGS_MAX = 100;
  private static final int NAME_CHARS_MAX = 50;

  private ListFollowedTagsResponse list(Call call, ListFollowedTagsRequest request) {
    List<FollowedTag> tags = tags(open(call, request.getUser()).get(KEY));
    return ListFollowedTagsResponse.newBuilder()
        .addAllTags(tags.stream().map(TagMethods::encode).toList())
        .build();
  }

  private Tag get(Call call, TagRequest request) {
    String name = name(request);
    return describe(name, tags(open(call, request.getUser()).get(KEY)));
  }

  private Tag follow(Call call, TagRequest request) {
    String name = name(request);
    InputRules.checkChars("tag", name, NAME_CHARS_MAX);
    StoredTags stored =
        open(call, request.getUser()).update(KEY, "tag", old -> with(name, tags(old), call.asOf()));
    return describe(name, stored.getTagsList());
  }

  private static StoredTags with(String name, List<FollowedTag> old, long asOf) {
    StoredTags.Builder tags = StoredTags.newBuilder();
    if (!describe(name, old).getFollowing()) {
      if (old.size() >= TAGS_MAX) {
        throw new ApiError(
            ErrorReason.LIMIT_REACHED,
            "you can follow at most {limit} hashtags: unfollow one first",
            TAGS_MAX);
      }
      // The replica that has returned the record may be ahead of this frontend.
      long since = old.isEmpty() ? asOf : Math.max(asOf, old.get(0).getSinceIndex() + 1);
      tags.addTagsBuilder().setName(name).setSinceIndex(since);
    }
    return tags.addAllTags(old).build();
  }

  /** Writes only if the tag is followed. */
  private Tag unfollow(Call call, TagRequest request) {
    String name = name(request);
    OwnRecords<StoredTags> records = open(call, request.getUser());
    if (describe(name, tags(records.get(KEY))).getFollowing()) {
      records.update(KEY, "tag", old -> without(name, tags(old)));
    }
    return describe(name, List.of());
  }

  private static StoredTags without(String name, List<FollowedTag> old) {
    return StoredTags.newBuilder()
        .addAllTags(old.stream().filter(tag -> !tag.getName().equals(name)).toList())
        .build();
  }

  private static OwnRecords<StoredTags> open(Call call, String user) {
    return TAGS.open(call, call.user("user", user));
  }

  private static List<FollowedTag> tags(Optional<StoredTags> stored) {
    return stored.map(StoredTags::getTagsList).orElse(List.of());
  }

  private static String name(TagRequest request) {
    return TextLinks.asTag(request.getTag())
        .orElseThrow(() ->
            new InvalidInput(
                "tag",
                ErrorReason.INVALID_TAG,
                "'{tag}' is not a hashtag: use one word with at least one letter",
                request.getTag()));
  }

  private static Tag describe(String name, List<FollowedTag> followed) {
    return followed.stream()
        .filter(tag -> tag.getName().equals(name))
        .findFirst()
        .map(TagMethods::encode)
        .orElse(Tag.newBuilder().setName(name).build());
  }

  private static Tag encode(FollowedTag tag) {
    return Tag.newBuilder()
        .setName(tag.getName())
        .setFollowing(true)
        .setSinceIndex(tag.getSinceIndex())
        .build();
  }
}
