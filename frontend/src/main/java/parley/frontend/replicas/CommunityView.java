package parley.frontend.replicas;

import java.util.List;
import java.util.Optional;
import parley.log.Asset;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.proto.store.CommunityReply;

/** The community as one reader may know it. */
public record CommunityView(CommunityReply reply) {
  public CommunitySettings settings() {
    return CommunitySettings.of(reply.getSettings());
  }

  /** Returns the index of the command that made the settings; 0 if there is none. */
  public long settingsIndex() {
    return reply.getSettings().getReplaces();
  }

  /** Returns the invitation of the link in the question; empty unless the link works. */
  public Optional<CommunityReply.Invitation> ofLink() {
    return reply.hasOfLink() ? Optional.of(reply.getOfLink()) : Optional.empty();
  }

  /** Finds an asset. It has its content only if the question has asked for that. */
  public Optional<CommunityReply.Asset> asset(Asset kind) {
    return Optional.ofNullable(reply.getAssetsMap().get(kind.ordinal()));
  }

  /** Returns the key for push notifications. Only hosts get its private part. */
  public Optional<Command.SetPushKey> pushKey() {
    return Optional.of(reply.getPushKey())
        .filter(key -> reply.hasPushKey())
        .map(key -> new Command.SetPushKey(key.getPrivateKey(), key.getPublicKey()));
  }

  /** Returns the links for a new password that were made by or for a user. */
  public List<CommunityReply.Invitation> passwordLinksOf(String user) {
    return reply.getInvitationsList().stream()
        .filter(one -> !one.getFor().isEmpty())
        .filter(one -> one.getFor().equals(user) || one.getBy().equals(user))
        .toList();
  }

  /** Returns whether a link works in the cluster with this identity, which a restore changes. */
  public static boolean works(CommunityReply.Invitation invitation, long cluster) {
    return !invitation.getFinished() && invitation.getCluster() == cluster;
  }
}
