package parley.timelineservice.query;

import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import parley.log.Command;
import parley.log.EntryCodec;
import parley.log.Picture;
import parley.proto.store.AccountReply;
import parley.proto.store.CommunityReply;
import parley.proto.store.HistoryReply;
import parley.proto.store.IndexedPost;
import parley.proto.store.Profile;
import parley.proto.store.SetSecondFactors;
import parley.timelineservice.state.accounts.SecondFactors;
import parley.timelineservice.state.community.Community;
import parley.timelineservice.state.invitations.Invitations;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.state.settings.Settings;
import parley.timelineservice.state.values.Account;
import parley.timelineservice.state.values.PackedAccount;

/** Converts posts, users and invitations to the protobuf messages of replies. */
final class ReplyCodec {
  private ReplyCodec() {}

  /** Lists the assets that are neither removed nor erased, and adds the content of some kinds. */
  static void addAssets(
      Map<Integer, Settings.StoredAsset> assets,
      List<Integer> kinds,
      CommunityReply.Builder reply) {
    assets.forEach((kind, asset) -> {
      ByteString content = asset.command().content();
      if (!content.isEmpty() && content.byteAt(0) != 0) {
        reply.putAssets(
            kind,
            CommunityReply.Asset.newBuilder()
                .setIndex(asset.index())
                .setTimeMs(asset.timeMs())
                .setContent(kinds.contains(kind) ? content : ByteString.EMPTY)
                .build());
      }
    });
  }

  /**
   * Converts posts, as many as fit.
   *
   * @param oldest whether to leave out the newer ones, not the older ones, if not all fit
   * @param maxBytes soft bound: at least one post comes
   */
  static HistoryReply.Builder toProto(TimelineReads.Found found, boolean oldest, int maxBytes) {
    List<TimelineReads.IndexedPost> posts = found.posts();
    Deque<IndexedPost> fitting = new ArrayDeque<>();
    int bytes = 0;
    while (fitting.size() < posts.size() && bytes < maxBytes) {
      int next = oldest ? fitting.size() : posts.size() - 1 - fitting.size();
      IndexedPost post = toProto(posts.get(next)).build();
      bytes += post.getSerializedSize();
      if (oldest) {
        fitting.addLast(post);
      } else {
        fitting.addFirst(post);
      }
    }
    return HistoryReply.newBuilder()
        .addAllPosts(fitting)
        .setCut(fitting.size() < posts.size())
        .setGoOnAt(found.goOnAt());
  }

  static IndexedPost.Builder toProto(TimelineReads.IndexedPost indexed) {
    IndexedPost.Builder post =
        IndexedPost.newBuilder()
            .setIndex(indexed.index())
            .setPost(EntryCodec.message(indexed.post()));
    indexed.boost().map(EntryCodec::message).ifPresent(post::setBoost);
    return indexed.group().isNone() ? post : post.setGroup(indexed.group().message());
  }

  /** Converts the public facts of a user. Leaves out those that depend on a viewer. */
  static Profile.Builder toProto(int id, Community.Member user, PackedAccount account) {
    Command.Profile texts = account.profile();
    Profile.Builder profile =
        Profile.newBuilder()
            .setId(id)
            .setName(user.name())
            .setDisplayName(EntryCodec.unlessErased(texts.displayName()))
            .setAbout(EntryCodec.unlessErased(texts.about()))
            .setDetails(texts.details().encode())
            .setProfileIndex(account.profileIndex())
            .setHasPassword(account.isProtected())
            .setSingleSignOn(account.isLinked())
            .setCreatedMs(user.createdMs())
            .setFollowers(user.followers())
            .setFollowees(user.followees());
    Picture picture = texts.picture();
    return picture.isNone() ? profile : profile.setPicture(picture.message());
  }

  /** Converts an invitation, without its single links. */
  static CommunityReply.Invitation.Builder toProto(Invitations.Invitation invitation, long nowMs) {
    return CommunityReply.Invitation.newBuilder()
        .setFinished(!invitation.works(nowMs))
        .setFirstLabel(invitation.command().label(1))
        .setIndex(invitation.index())
        .setBy(invitation.deed().by())
        .setTimeMs(invitation.deed().timeMs())
        .setFor(invitation.command().forUser())
        .setLinks(invitation.command().digests().size())
        .setPeople(invitation.command().people())
        .setUntilMs(invitation.command().untilMs())
        .setUsed(invitation.used())
        .setLinksLeft(invitation.linksLeft())
        .addAllGroups(invitation.command().groups())
        .setCluster(invitation.command().cluster());
  }

  /** Converts a user's second factors, with their latest usage. */
  static SetSecondFactors.Builder toProto(SecondFactors.OfUser factors) {
    SetSecondFactors.Builder set = EntryCodec.message(factors.set().command()).toBuilder();
    factors.use().ifPresent(use -> set.setUsage(use.command().usage()));
    return set;
  }

  /** Converts an account. Leaves out its user. */
  static AccountReply.Builder toProto(Account account) {
    AccountReply.Builder reply =
        AccountReply.newBuilder()
            .setPassword(account.password())
            .setIdentity(account.identity().sha256())
            .setReadIndex(account.read().timeline())
            .setNotificationsIndex(account.read().notifications())
            .setClearedIndex(account.read().cleared());
    for (Account.GivenToken given : account.tokens()) {
      Command.Token token = given.token();
      reply.addTokens(
          AccountReply.Token.newBuilder()
              .setIndex(given.index())
              .setDigest(token.digest())
              .setDevice(EntryCodec.unlessErased(token.device()))
              .setSession(token.session())
              .setSecondFactor(token.secondFactor())
              .setScopes(token.rights().scopes())
              .setScript(token.rights().isScript())
              .setGroup(token.rights().group())
              .setCreatedMs(token.createdMs())
              .setExpiresMs(token.expiresMs()));
    }
    return reply;
  }
}
