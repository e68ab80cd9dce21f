package parley.log;

import com.google.protobuf.ByteString;
import java.util.OptionalLong;
import parley.proto.store.AddPicture;
import parley.proto.store.AddToken;
import parley.proto.store.CloseReport;
import parley.proto.store.CreateUser;
import parley.proto.store.EditPost;
import parley.proto.store.Entry;
import parley.proto.store.Follow;
import parley.proto.store.Mute;
import parley.proto.store.Post;
import parley.proto.store.Put;
import parley.proto.store.SetMembership;
import parley.proto.store.SetPassword;
import parley.proto.store.SetProfile;
import parley.proto.store.SetStanding;
import parley.proto.store.TalkMessage;

/**
 * Converts between commands and their messages. Only frequent commands, and records that differ
 * from their messages, need code here. {@link CommandType} copies all others by name.
 */
final class CommandCodec {
  private final Entry.Builder message;

  private CommandCodec(parley.log.Entry entry) {
    message =
        Entry.newBuilder()
            .setProducerId(entry.producerId())
            .setSequence(entry.sequence())
            .setAuthenticated(entry.authenticated());
    if (!entry.group().isNone()) {
      message.setGroup(entry.group().message());
    }
    entry.precondition().addTo(message);
    Deed deed = entry.deed();
    if (!deed.isNone()) {
      message.setBy(deed.by()).setRule(deed.rule()).setTimeMs(deed.timeMs());
    }
  }

  static Command decode(Entry message) {
    return switch (message.getCommandCase()) {
      case CREATE_USER ->
          new Command.CreateUser(
              message.getCreateUser().getName(),
              new Command.Profile(
                  message.getCreateUser().getDisplayName(), message.getCreateUser().getAbout()),
              message.getCreateUser().getPassword(),
              message.getCreateUser().getLink(),
              message.getCreateUser().getToldList(),
              new Identity(message.getCreateUser().getIdentity()),
              message.getCreateUser().getTimeMs());
      case FOLLOW ->
          new Command.Follow(
              message.getFollow().getFollower(),
              message.getFollow().getFollowee(),
              message.getFollow().getTimeMs());
      case POST ->
          message.getPost().hasRemovedText()
              ? new Command.RemovedPost(
                  message.getPost().getAuthor(),
                  EntryCodec.key(message.getPost()),
                  message.getPost().getParent())
              : EntryCodec.post(message.getPost());
      case SET_PROFILE -> profile(message.getSetProfile());
      case SET_PASSWORD -> password(message.getSetPassword());
      case ADD_TOKEN ->
          new Command.AddToken(
              message.getAddToken().getName(),
              new Command.Token(
                  message.getAddToken().getDigest(),
                  message.getAddToken().getDevice(),
                  message.getAddToken().getTimeMs(),
                  message.getAddToken().getExpiresMs(),
                  message.getAddToken().getSession(),
                  message.getAddToken().getSecondFactor(),
                  new TokenRights(
                      message.getAddToken().getScopes(),
                      message.getAddToken().getScript(),
                      message.getAddToken().getGroup())));
      case REACT -> EntryCodec.react(message.getReact());
      case ADD_PICTURE ->
          new Command.AddPicture(
              message.getAddPicture().getName(),
              Picture.of(message.getAddPicture().getPicture())
                  .withAbout(message.getAddPicture().getAbout()),
              message.getAddPicture().getAgain(),
              message.getAddPicture().hasRemovedAbout(),
              message.getAddPicture().getTimeMs());
      case MUTE -> muteOrBlock(message.getMute());
      case SET_COMMUNITY ->
          new Command.SetCommunity(
              CommunitySettings.of(message.getSetCommunity()),
              message.getSetCommunity().getReplaces());
      case SET_STANDING ->
          new Command.SetStanding(
              message.getSetStanding().getName(),
              Standing.of(message.getSetStanding().getStandingValue()),
              message.getSetStanding().getMembershipEnded());
      case SET_MEMBERSHIP -> membership(message.getSetMembership());
      case CLOSE_REPORT -> closeReport(message.getCloseReport());
      case EDIT_POST -> edit(message.getEditPost());
      case MESSAGE -> talkMessage(message.getMessage());
      case PUT -> put(message.getPut());
      case COMMAND_NOT_SET ->
          throw new MalformedEntries(
              "entry "
                  + message.getSequence()
                  + " of producer "
                  + Long.toHexString(message.getProducerId())
                  + " holds no command that this release knows");
      default -> CommandType.of(message.getCommandCase()).decode(message);
    };
  }

  private static Command profile(SetProfile set) {
    return new Command.SetProfile(
        set.getName(),
        new Command.Profile(
            set.getDisplayName(),
            set.getAbout(),
            Picture.decode(set.getPicture()),
            ProfileDetails.decode(set.getDetails())),
        set.hasReplaces() ? set.getReplaces() : Command.SetProfile.ANY);
  }

  private static Command put(Put put) {
    return new Command.Put(
        put.getOwner(),
        put.getKind(),
        put.getKey(),
        put.getValue(),
        put.getSecretValue(),
        put.getLimit(),
        put.getReplaces());
  }

  private static Command password(SetPassword set) {
    return new Command.SetPassword(
        set.getName(),
        set.getPassword(),
        set.getLink(),
        new Identity(set.getIdentity()),
        set.getByOperator(),
        set.getTimeMs(),
        set.getCheckedIndex());
  }

  private static Command membership(SetMembership set) {
    return new Command.SetMembership(
        set.getName(),
        set.getMember(),
        GroupRole.of(set.getRoleValue()),
        set.getKeepsHigher(),
        set.getLink(),
        set.getToldList(),
        set.getTimeMs());
  }

  private static Command closeReport(CloseReport close) {
    if (close.getResult() == CloseReport.Result.UNRECOGNIZED) {
      throw new MalformedEntries("no report result has number " + close.getResultValue());
    }
    return new Command.CloseReport(
        close.getIndex(),
        close.getReporter(),
        close.getAbout(),
        Command.CloseReport.Result.valueOf(close.getResult().name()));
  }

  private static Command muteOrBlock(Mute message) {
    return message.getBlock()
        ? new Command.Block(message.getName(), message.getMuted(), message.getOff())
        : new Command.Mute(
            message.getName(), message.getMuted(), message.getOff(), message.getUntilMs());
  }

  /** A crash may have left the text erased, and its additions not yet. */
  private static Command edit(EditPost edit) {
    boolean removed = edit.hasRemovedText();
    return new Command.EditPost(
        edit.getAuthor(),
        edit.getIndex(),
        edit.getText(),
        removed ? ByteString.EMPTY : edit.getMore(),
        removed,
        edit.getTimeMs(),
        edit.getReadIndex(),
        edit.hasKeptEditedMs() ? OptionalLong.of(edit.getKeptEditedMs()) : OptionalLong.empty());
  }

  private static Command talkMessage(TalkMessage message) {
    boolean removed = message.hasRemovedText();
    return new Command.TalkMessage(
        message.getAuthor(),
        message.getTalk(),
        message.getOthersList(),
        message.getText(),
        removed ? ByteString.EMPTY : message.getMore(),
        new Command.PostKey(message.getWriter(), message.getSequence()),
        removed,
        message.getTimeMs());
  }

  /** Converts an entry to a message. */
  static Entry encode(parley.log.Entry entry) {
    return new CommandCodec(entry).with(entry.command()).build();
  }

  private Entry.Builder with(Command command) {
    return switch (command.commandCase()) {
      case POST ->
          command instanceof Command.Post post
              ? message.setPost(EntryCodec.message(post))
              : of((Command.RemovedPost) command);
      case REACT -> message.setReact(EntryCodec.message((Command.React) command));
      case MUTE -> command instanceof Command.Mute mute ? of(mute) : of((Command.Block) command);
      case CREATE_USER -> of((Command.CreateUser) command);
      case FOLLOW -> of((Command.Follow) command);
      case SET_PROFILE -> of((Command.SetProfile) command);
      case SET_PASSWORD -> of((Command.SetPassword) command);
      case ADD_TOKEN -> of((Command.AddToken) command);
      case ADD_PICTURE -> of((Command.AddPicture) command);
      case SET_COMMUNITY -> of((Command.SetCommunity) command);
      case SET_STANDING -> of((Command.SetStanding) command);
      case SET_MEMBERSHIP -> of((Command.SetMembership) command);
      case CLOSE_REPORT -> of((Command.CloseReport) command);
      case EDIT_POST -> of((Command.EditPost) command);
      case MESSAGE -> of((Command.TalkMessage) command);
      default -> CommandType.of(command).encode(command, message);
    };
  }

  private Entry.Builder of(Command.CreateUser create) {
    return message.setCreateUser(
        CreateUser.newBuilder()
            .setName(create.name())
            .setDisplayName(create.profile().displayName())
            .setAbout(create.profile().about())
            .setPassword(create.password())
            .setLink(create.link())
            .addAllTold(create.told())
            .setIdentity(create.identity().sha256())
            .setTimeMs(create.timeMs()));
  }

  private Entry.Builder of(Command.Follow follow) {
    return message.setFollow(
        Follow.newBuilder()
            .setFollower(follow.follower())
            .setFollowee(follow.followee())
            .setTimeMs(follow.timeMs()));
  }

  private Entry.Builder of(Command.RemovedPost post) {
    return message.setPost(
        Post.newBuilder()
            .setAuthor(post.author())
            .setWriter(post.key().writer())
            .setSequence(post.key().sequence())
            .setScheduled(post.key().scheduled())
            .setParent(post.parent())
            .setRemovedText(ByteString.EMPTY));
  }

  private Entry.Builder of(Command.SetProfile set) {
    SetProfile.Builder profile =
        SetProfile.newBuilder()
            .setName(set.name())
            .setDisplayName(set.profile().displayName())
            .setAbout(set.profile().about())
            .setPicture(set.profile().picture().encode())
            .setDetails(set.profile().details().encode());
    if (set.replaces() != Command.SetProfile.ANY) {
      profile.setReplaces(set.replaces());
    }
    return message.setSetProfile(profile);
  }

  private Entry.Builder of(Command.SetPassword set) {
    SetPassword.Builder password =
        SetPassword.newBuilder()
            .setName(set.name())
            .setPassword(set.password())
            .setIdentity(set.identity().sha256())
            .setByOperator(set.byOperator())
            .setCheckedIndex(set.checkedIndex());
    if (set.hasLink()) {
      password.setLink(set.link()).setTimeMs(set.timeMs());
    }
    return message.setSetPassword(password);
  }

  private Entry.Builder of(Command.AddToken add) {
    return message.setAddToken(
        AddToken.newBuilder()
            .setName(add.name())
            .setDigest(add.token().digest())
            .setDevice(add.token().device())
            .setSession(add.token().session())
            .setSecondFactor(add.token().secondFactor())
            .setScopes(add.token().rights().scopes())
            .setScript(add.token().rights().isScript())
            .setGroup(add.token().rights().group())
            .setTimeMs(add.token().createdMs())
            .setExpiresMs(add.token().expiresMs()));
  }

  private Entry.Builder of(Command.Mute mute) {
    return message.setMute(
        Mute.newBuilder()
            .setName(mute.name())
            .setMuted(mute.muted())
            .setOff(mute.off())
            .setUntilMs(mute.untilMs()));
  }

  private Entry.Builder of(Command.Block block) {
    return message.setMute(
        Mute.newBuilder()
            .setName(block.name())
            .setMuted(block.blocked())
            .setOff(block.off())
            .setBlock(true));
  }

  private Entry.Builder of(Command.AddPicture add) {
    Picture picture = add.picture().withAbout("");
    AddPicture.Builder added =
        AddPicture.newBuilder()
            .setName(add.name())
            .setPicture(picture.message())
            .setAgain(add.again())
            .setTimeMs(add.timeMs());
    return message.setAddPicture(
        add.removed()
            ? added.setRemovedAbout(ByteString.EMPTY)
            : added.setAbout(add.picture().about()));
  }

  private Entry.Builder of(Command.SetCommunity set) {
    return message.setSetCommunity(set.settings().message(set.replaces()));
  }

  private Entry.Builder of(Command.SetStanding set) {
    return message.setSetStanding(
        SetStanding.newBuilder()
            .setName(set.name())
            .setStanding(set.standing().message())
            .setMembershipEnded(set.membershipEnded()));
  }

  private Entry.Builder of(Command.CloseReport close) {
    return message.setCloseReport(
        CloseReport.newBuilder()
            .setIndex(close.index())
            .setReporter(close.reporter())
            .setAbout(close.about())
            .setResult(CloseReport.Result.valueOf(close.result().name())));
  }

  private Entry.Builder of(Command.EditPost edit) {
    EditPost.Builder edited =
        EditPost.newBuilder()
            .setAuthor(edit.author())
            .setIndex(edit.index())
            .setReadIndex(edit.readIndex())
            .setTimeMs(edit.timeMs());
    edit.keptEditedMs().ifPresent(edited::setKeptEditedMs);
    if (!edit.more().isEmpty()) {
      edited.setMore(edit.more());
    }
    return message.setEditPost(
        edit.removed() ? edited.setRemovedText(ByteString.EMPTY) : edited.setText(edit.text()));
  }

  private Entry.Builder of(Command.TalkMessage sent) {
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

  private Entry.Builder of(Command.SetMembership set) {
    return message.setSetMembership(
        SetMembership.newBuilder()
            .setName(set.name())
            .setMember(set.member())
            .setRole(set.role().message())
            .setKeepsHigher(set.keepsHigher())
            .setLink(set.link())
            .addAllTold(set.told())
            .setTimeMs(set.timeMs()));
  }
}
