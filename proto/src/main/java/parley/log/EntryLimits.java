package parley.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.List;
import java.util.Set;

/**
 * Refuses entries that would take more memory than replicas have counted on. Frontends send none,
 * and tell people before. Each method throws {@link MalformedEntries}.
 */
final class EntryLimits {
  private static final int DISPLAY_NAME_CHARS_MAX = 200;
  private static final int ABOUT_CHARS_MAX = 1_000;
  private static final int DEVICE_CHARS_MAX = 200;

  /** Longer than any bcrypt hash. */
  private static final int PASSWORD_CHARS_MAX = 100;

  /** A token begins with the name of its user. */
  private static final int TOKEN_CHARS_MAX = EntryCodec.NAME_CHARS_MAX + 100;

  private static final int KEY_BYTES_MAX = 500;
  private static final int SHA256_BYTES = 32;

  private EntryLimits() {}

  static void check(Entry entry) {
    checkSize("the sender of a deed", entry.deed().by().length(), EntryCodec.NAME_CHARS_MAX);
    checkSizes(entry.command());
  }

  private static void checkSizes(Command command) {
    if (command instanceof Command.Post post) {
      check(post.more());
    } else if (command instanceof Command.CreateUser create) {
      checkSize("a user's name", create.name().length(), EntryCodec.NAME_CHARS_MAX);
      checkSizes(create.profile());
      checkSize("a password's hash", create.password().length(), PASSWORD_CHARS_MAX);
      checkSize("a link's digest", create.link().size(), "bytes", SHA256_BYTES);
      checkTold(create.told());
    } else if (command instanceof Command.SetJoinReason set) {
      checkSize("a reason to join", set.text().length(), Command.SetJoinReason.TEXT_CHARS_MAX);
    } else if (command instanceof Command.UseLink use) {
      checkDigest("a link", use.link());
    } else if (command instanceof Command.SetProfile set) {
      checkSizes(set.profile());
    } else if (command instanceof Command.AddPicture add) {
      check(add.picture());
    } else if (command instanceof Command.SetPassword set) {
      checkSize("a password's hash", set.password().length(), PASSWORD_CHARS_MAX);
      checkSize("a link's digest", set.link().size(), "bytes", SHA256_BYTES);
    } else if (command instanceof Command.AddToken add) {
      checkSize("the name of a device", add.token().device().length(), DEVICE_CHARS_MAX);
      checkDigest("a token", add.token().digest());
    } else if (command instanceof Command.SetCommunity set) {
      check(set.settings());
    } else if (command instanceof Command.AddLinks add) {
      check(add);
    } else if (command instanceof Command.Report report) {
      checkSize("a report", report.text().length(), Command.Report.TEXT_CHARS_MAX);
      checkSize("a report", report.posts().size(), "posts", Command.Report.POSTS_MAX);
      checkSize("a report's copy", report.copy().size(), "bytes", Command.Report.COPY_BYTES_MAX);
      report.copied().forEach(EntryLimits::checkSizes);
      checkTold(report.told());
    } else if (command instanceof Command.EditPost edit) {
      check(edit.more());
    } else if (command instanceof Command.InTalk inTalk) {
      check(inTalk);
    } else if (command instanceof Command.SetPush set) {
      checkDigest("a token", set.token());
      checkSize("a subscription", set.subscription().size(), "bytes", Command.SetPush.BYTES_MAX);
      checkSize("a token", set.accessToken().length(), TOKEN_CHARS_MAX);
    } else if (command instanceof Command.Put put) {
      checkSize("a record", put.bytes(), "bytes", RecordKind.VALUE_BYTES_MAX);
    } else if (command instanceof Command.SetPushKey set) {
      checkSize("a key", set.privateKey().size() + set.publicKey().size(), "bytes", KEY_BYTES_MAX);
    }
  }

  private static void check(Command.InTalk command) {
    List<String> people = command.users();
    checkSize("a talk", people.size(), "people", Command.InTalk.PEOPLE_MAX);
    if (Set.copyOf(people).size() < people.size()) {
      throw new MalformedEntries("a command of a talk names somebody twice");
    }
    if (command instanceof Command.TalkMessage message) {
      check(message.more());
    }
  }

  private static void check(CommunitySettings settings) {
    checkSize("a community's name", settings.name().length(), CommunitySettings.NAME_CHARS_MAX);
    checkSize("a community's text", settings.about().length(), CommunitySettings.ABOUT_CHARS_MAX);
    checkSize("a contact", settings.contact().length(), CommunitySettings.LINE_CHARS_MAX);
    checkSize("a community", settings.rules().size(), "rules", CommunitySettings.RULES_MAX);
    for (String rule : settings.rules()) {
      checkSize("a rule", rule.length(), CommunitySettings.LINE_CHARS_MAX);
    }
  }

  private static void check(Command.AddLinks add) {
    int links = add.digests().size();
    checkSize(
        "an invitation", links, "links", add.forUser().isEmpty() ? Command.AddLinks.LINKS_MAX : 1);
    add.digests().forEach(digest -> checkDigest("a link", digest));
    if (links == 0 || Set.copyOf(add.digests()).size() < links || add.people() < 0) {
      throw new MalformedEntries("an invitation needs links that differ, and a number of people");
    }
  }

  private static void checkTold(List<String> told) {
    checkSize("a command", told.size(), "administrators to tell", Command.Report.TOLD_MAX);
  }

  private static void checkDigest(String of, ByteString digest) {
    if (digest.size() != SHA256_BYTES) {
      throw new MalformedEntries("%d bytes are no SHA-256 of %s".formatted(digest.size(), of));
    }
  }

  private static void check(ByteString more) {
    try {
      More whole = More.decodeWhole(more);
      checkSize("a post", whole.mentions().size(), "mentions", TextLinks.EACH_MAX);
      checkSize("a post", whole.pictures().size(), "pictures", Picture.EACH_MAX);
      More.Flaw flaw = whole.flaw().orElse(null);
      if (flaw != null) {
        throw new MalformedEntries("the %s of a post %s".formatted(flaw.field(), flaw.reason()));
      }
      whole.pictures().forEach(EntryLimits::check);
    } catch (InvalidProtocolBufferException e) {
      throw new MalformedEntries("what belongs to a post cannot be decoded", e);
    }
  }

  private static void check(Picture picture) {
    checkSize("a picture's description", picture.about().length(), Picture.ABOUT_CHARS_MAX);
    checkSize("a picture's preview", picture.blurhash().length(), Picture.BLURHASH_CHARS_MAX);
    checkDigest("a picture", picture.file());
  }

  private static void checkSizes(Command.Profile profile) {
    if (!profile.picture().isNone()) {
      check(profile.picture());
    }
    checkSize("a display name", profile.displayName().length(), DISPLAY_NAME_CHARS_MAX);
    checkSize("what a user tells of itself", profile.about().length(), ABOUT_CHARS_MAX);
  }

  private static void checkSize(String what, int characters, int max) {
    checkSize(what, characters, "characters", max);
  }

  private static void checkSize(String what, int size, String unit, int max) {
    if (size > max) {
      throw new MalformedEntries("%s has %d %s, more than %d".formatted(what, size, unit, max));
    }
  }
}
