package parley.log;

import com.google.protobuf.ByteString;
import parley.proto.store.AddLinks;
import parley.proto.store.AddPicture;
import parley.proto.store.AddToken;
import parley.proto.store.CloseReport;
import parley.proto.store.CreateUser;
import parley.proto.store.Drop;
import parley.proto.store.EditPost;
import parley.proto.store.Entry;
import parley.proto.store.Follow;
import parley.proto.store.LeaveTalk;
import parley.proto.store.MarkPushed;
import parley.proto.store.MarkRead;
import parley.proto.store.Mute;
import parley.proto.store.Post;
import parley.proto.store.Put;
import parley.proto.store.RaiseFormat;
import parley.proto.store.Register;
import parley.proto.store.RemoveLinks;
import parley.proto.store.RemoveMessage;
import parley.proto.store.RemovePicture;
import parley.proto.store.RemovePost;
import parley.proto.store.RemoveToken;
import parley.proto.store.RemoveUser;
import parley.proto.store.Report;
import parley.proto.store.SetJoinReason;
import parley.proto.store.SetPassword;
import parley.proto.store.SetProfile;
import parley.proto.store.SetPushKey;
import parley.proto.store.SetStanding;
import parley.proto.store.TalkMessage;
import parley.proto.store.Unfollow;
import parley.proto.store.UseLink;

/** Writes one entry as a message, in one format of the log. Use it once. */
final class EntryMessage implements Command.Cases<Entry.Builder> {
  private final Entry.Builder message;
  private final int format;

  EntryMessage(parley.log.Entry entry, int format) {
    this.format = format;
    message =
        Entry.newBuilder()
            .setProducerId(entry.producerId())
            .setSequence(entry.sequence())
            .setAuthenticated(entry.authenticated());
    Deed deed = entry.deed();
    if (!deed.isNone()) {
      message.setBy(deed.by()).setRule(deed.rule()).setTimeMs(deed.timeMs());
    }
  }

  @Override
  public Entry.Builder of(Command.Register register) {
    return message.setRegister(
        Register.newBuilder().setHost(register.host()).setReplaces(register.replaces()));
  }

  @Override
  public Entry.Builder of(Command.RaiseFormat raise) {
    return message.setRaiseFormat(RaiseFormat.newBuilder().setFormat(raise.format()));
  }

  @Override
  public Entry.Builder of(Command.CreateUser create) {
    return message.setCreateUser(
        CreateUser.newBuilder()
            .setName(create.name())
            .setDisplayName(create.profile().displayName())
            .setAbout(create.profile().about())
            .setPassword(create.password())
            .setLink(create.link())
            .addAllTold(create.told())
            .setTimeMs(create.timeMs()));
  }

  @Override
  public Entry.Builder of(Command.Follow follow) {
    Follow.Builder followed =
        Follow.newBuilder().setFollower(follow.follower()).setFollowee(follow.followee());
    if (format >= EntryCodec.CONVERSATION_FORMAT) {
      followed.setTimeMs(follow.timeMs());
    }
    return message.setFollow(followed);
  }

  @Override
  public Entry.Builder of(Command.Unfollow unfollow) {
    return message.setUnfollow(
        Unfollow.newBuilder().setFollower(unfollow.follower()).setFollowee(unfollow.followee()));
  }

  @Override
  public Entry.Builder of(Command.Post post) {
    return message.setPost(EntryCodec.message(post, format));
  }

  @Override
  public Entry.Builder of(Command.RemovedPost post) {
    return message.setPost(
        Post.newBuilder()
            .setAuthor(post.author())
            .setWriter(post.key().writer())
            .setSequence(post.key().sequence())
            .setParent(post.parent())
            .setRemovedText(ByteString.EMPTY));
  }

  @Override
  public Entry.Builder of(Command.RemovePost remove) {
    return message.setRemovePost(
        RemovePost.newBuilder()
            .setAuthor(remove.author())
            .setIndex(remove.index())
            .setKeepPictures(remove.keepsPictures())
            .setParent(remove.parent()));
  }

  @Override
  public Entry.Builder of(Command.RemoveUser remove) {
    return message.setRemoveUser(RemoveUser.newBuilder().setName(remove.name()));
  }

  @Override
  public Entry.Builder of(Command.SetProfile set) {
    return message.setSetProfile(
        SetProfile.newBuilder()
            .setName(set.name())
            .setDisplayName(set.profile().displayName())
            .setAbout(set.profile().about())
            .setPicture(set.profile().picture().encode()));
  }

  @Override
  public Entry.Builder of(Command.SetPassword set) {
    SetPassword.Builder password =
        SetPassword.newBuilder().setName(set.name()).setPassword(set.password());
    if (set.hasLink()) {
      password.setLink(set.link()).setTimeMs(set.timeMs());
    }
    return message.setSetPassword(password);
  }

  @Override
  public Entry.Builder of(Command.AddToken add) {
    return message.setAddToken(
        AddToken.newBuilder()
            .setName(add.name())
            .setDigest(add.token().digest())
            .setDevice(add.token().device())
            .setTimeMs(add.token().createdMs())
            .setExpiresMs(add.token().expiresMs()));
  }

  @Override
  public Entry.Builder of(Command.RemoveToken remove) {
    return message.setRemoveToken(
        RemoveToken.newBuilder().setName(remove.name()).setDigest(remove.digest()));
  }

  @Override
  public Entry.Builder of(Command.MarkRead read) {
    return message.setMarkRead(
        MarkRead.newBuilder()
            .setName(read.name())
            .setIndex(read.index())
            .setNotificationsIndex(read.notificationsIndex())
            .setClearedIndex(read.clearedIndex())
            .setTalk(read.talk())
            .setTalkIndex(read.talkIndex())
            .setAnnouncement(read.announcement()));
  }

  @Override
  public Entry.Builder of(Command.React react) {
    return message.setReact(EntryCodec.message(react));
  }

  @Override
  public Entry.Builder of(Command.Mute mute) {
    return message.setMute(
        Mute.newBuilder()
            .setName(mute.name())
            .setMuted(mute.muted())
            .setOff(mute.off())
            .setUntilMs(mute.untilMs()));
  }

  @Override
  public Entry.Builder of(Command.AddPicture add) {
    Picture picture = add.picture().withAbout("");
    AddPicture.Builder added =
        AddPicture.newBuilder()
            .setName(add.name())
            .setPicture(
                (format < EntryCodec.AUDIENCE_FORMAT ? picture.reduced() : picture).message())
            .setAgain(add.again())
            .setTimeMs(add.timeMs());
    return message.setAddPicture(
        add.removed()
            ? added.setRemovedAbout(ByteString.EMPTY)
            : added.setAbout(add.picture().about()));
  }

  @Override
  public Entry.Builder of(Command.RemovePicture remove) {
    return message.setRemovePicture(
        RemovePicture.newBuilder().setName(remove.name()).setIndex(remove.index()));
  }

  @Override
  public Entry.Builder of(Command.Block block) {
    return message.setMute(
        Mute.newBuilder()
            .setName(block.name())
            .setMuted(block.blocked())
            .setOff(block.off())
            .setBlock(true));
  }

  @Override
  public Entry.Builder of(Command.SetCommunity set) {
    return message.setSetCommunity(set.settings().message(set.replaces()));
  }

  @Override
  public Entry.Builder of(Command.SetStanding set) {
    return message.setSetStanding(
        SetStanding.newBuilder().setName(set.name()).setStanding(set.standing().message()));
  }

  @Override
  public Entry.Builder of(Command.AddLinks add) {
    return message.setAddLinks(
        AddLinks.newBuilder()
            .addAllDigests(add.digests())
            .setFor(add.forUser())
            .setPeople(add.people())
            .setUntilMs(add.untilMs())
            .setCluster(add.cluster()));
  }

  @Override
  public Entry.Builder of(Command.RemoveLinks remove) {
    return message.setRemoveLinks(RemoveLinks.newBuilder().setIndex(remove.index()));
  }

  @Override
  public Entry.Builder of(Command.Report report) {
    return message.setReport(
        Report.newBuilder()
            .setName(report.name())
            .setAbout(report.about())
            .addAllPosts(report.posts())
            .setText(report.text())
            .setCopy(report.copy())
            .addAllTold(report.told())
            .setTimeMs(report.timeMs()));
  }

  @Override
  public Entry.Builder of(Command.CloseReport close) {
    return message.setCloseReport(CloseReport.newBuilder().setIndex(close.index()));
  }

  @Override
  public Entry.Builder of(Command.EditPost edit) {
    EditPost.Builder edited =
        EditPost.newBuilder()
            .setAuthor(edit.author())
            .setIndex(edit.index())
            .setReadIndex(edit.readIndex())
            .setTimeMs(edit.timeMs());
    if (!edit.more().isEmpty()) {
      edited.setMore(edit.more());
    }
    return message.setEditPost(
        edit.removed() ? edited.setRemovedText(ByteString.EMPTY) : edited.setText(edit.text()));
  }

  @Override
  public Entry.Builder of(Command.TalkMessage sent) {
    TalkMessage.Builder written =
        TalkMessage.newBuilder()
            .setAuthor(sent.author())
            .setTalk(sent.talk())
            .addAllOthers(sent.others())
            .setWriter(sent.key().writer())
            .setSequence(sent.key().sequence())
            .setTimeMs(sent.timeMs());
    if (!sent.more().isEmpty()) {
      written.setMore(sent.more());
    }
    return message.setMessage(
        sent.removed() ? written.setRemovedText(ByteString.EMPTY) : written.setText(sent.text()));
  }

  @Override
  public Entry.Builder of(Command.RemoveMessage remove) {
    return message.setRemoveMessage(
        RemoveMessage.newBuilder()
            .setAuthor(remove.author())
            .setIndex(remove.index())
            .setTalk(remove.talk())
            .addAllOthers(remove.others()));
  }

  @Override
  public Entry.Builder of(Command.LeaveTalk leave) {
    return message.setLeaveTalk(
        LeaveTalk.newBuilder()
            .setName(leave.name())
            .setTalk(leave.talk())
            .addAllOthers(leave.others())
            .setTimeMs(leave.timeMs()));
  }

  @Override
  public Entry.Builder of(Command.SetPush set) {
    return message.setSetPush(EntryCodec.message(set));
  }

  @Override
  public Entry.Builder of(Command.MarkPushed mark) {
    return message.setMarkPushed(MarkPushed.newBuilder().setIndex(mark.index()));
  }

  @Override
  public Entry.Builder of(Command.SetPushKey set) {
    return message.setSetPushKey(
        SetPushKey.newBuilder().setPrivateKey(set.privateKey()).setPublicKey(set.publicKey()));
  }

  @Override
  public Entry.Builder of(Command.SetJoinReason set) {
    return message.setSetJoinReason(
        SetJoinReason.newBuilder().setName(set.name()).setText(set.text()));
  }

  @Override
  public Entry.Builder of(Command.UseLink use) {
    return message.setUseLink(
        UseLink.newBuilder().setName(use.name()).setLink(use.link()).setTimeMs(use.timeMs()));
  }

  @Override
  public Entry.Builder of(Command.Put put) {
    return message.setPut(
        Put.newBuilder()
            .setOwner(put.owner())
            .setKind(put.kind())
            .setKey(put.key())
            .setValue(put.value())
            .setSecretValue(put.secretValue())
            .setLimit(put.limit())
            .setReplaces(put.replaces()));
  }

  @Override
  public Entry.Builder of(Command.Drop drop) {
    return message.setDrop(
        Drop.newBuilder()
            .setOwner(drop.owner())
            .setKind(drop.kind())
            .setKey(drop.key())
            .setReplaces(drop.replaces()));
  }
}
