package parley.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import parley.proto.store.Mark;

/**
 * Refuses entries that would take more memory than replicas have counted on. Frontends send none,
 * and tell people before. Each method throws {@link MalformedEntries}.
 */
final class EntryLimits {

  private static final int SHEET_ACTION_BYTES_MAX = 512;
  private static final int SHA256_BYTES = 32;

  private EntryLimits() {}

  static void check(Entry entry) {
    checkSize("the sender of a deed", entry.deed().by().length(), EntryCodec.NAME_CHARS_MAX);
    CommandType type = CommandType.of(entry.command());
    if (!type.limited.isEmpty()) {
      Message command = (Message) EntryCodec.message(entry).getField(type.field);
      type.limited.forEach(field -> check(field, command.getField(field.descriptor())));
    }
    checkStructure(entry.command());
  }

  private static void check(MarkedField field, Object value) {
    String name = field.descriptor().getFullName();
    if (value instanceof List<?> elements) {
      if (field.maxCount() > 0) {
        checkSize(name, elements.size(), "elements", field.maxCount());
      }
      elements.forEach(element -> check(field, element));
    } else if (field.holds() == Mark.Content.DIGEST) {
      checkDigest(name, (ByteString) value);
    } else if (field.maxLength() > 0 && value instanceof String text) {
      checkSize(name, text.length(), field.maxLength());
    } else if (field.maxLength() > 0) {
      checkSize(name, ((ByteString) value).size(), "bytes", field.maxLength());
    }
  }

  /**
   * Checks what the options in {@code log.proto} do not: nested messages, and rules across fields.
   */
  private static void checkStructure(Command command) {
    if (command instanceof Command.Written written) {
      check(written.more());
    } else {
      Picture.shownBy(command).forEach(EntryLimits::check);
    }
    if (command instanceof Command.CreateUser create) {
      checkSize("a user's name", create.name().length(), EntryCodec.NAME_CHARS_MAX);
      check(create.identity(), create.password());
    } else if (command instanceof Command.SetPassword set) {
      check(set.identity(), set.password());
    } else if (command instanceof Command.CreateGroup create) {
      checkSize("a group's name", create.group().length(), EntryCodec.NAME_CHARS_MAX);
    } else if (command instanceof Command.AddPicture add) {
      check(add.picture());
    } else if (command instanceof Command.Put) {
      ScheduledPosts.in(command).ifPresent(post -> check(post.getMore()));
      SeriesRecords.in(command).ifPresent(series -> check(series.getMore()));
    } else if (command instanceof Command.SheetWork work) {
      checkSize(
          "a sheet's step", work.action().getSerializedSize(), "bytes", SHEET_ACTION_BYTES_MAX);
    } else if (command instanceof Command.AddLinks add) {
      check(add);
    } else if (command instanceof Command.Report report) {
      report.copied().forEach(post -> check(post.more()));
    } else if (command instanceof Command.InTalk inTalk) {
      check(inTalk);
    } else if (command instanceof Command.Answer answer) {
      check(answer);
    } else if (command instanceof Command.Vote vote
        && !Poll.areChoices(vote.choices(), Poll.OPTIONS_MAX)) {
      throw new MalformedEntries(
          "a vote needs distinct choices from 0 to " + (Poll.OPTIONS_MAX - 1));
    }
  }

  private static void check(Identity identity, String password) {
    if (!identity.isNone()) {
      checkDigest("an identity", identity.sha256());
      if (!password.equals(Identity.LOCKED_PASSWORD)) {
        throw new MalformedEntries(
            "an account with an identity needs the password hash " + Identity.LOCKED_PASSWORD);
      }
    }
  }

  private static void check(Command.InTalk command) {
    List<String> people = command.users();
    checkSize("a talk", people.size(), "people", Command.InTalk.PEOPLE_MAX);
    if (Set.copyOf(people).size() < people.size()) {
      throw new MalformedEntries("a command of a talk names somebody twice");
    }
    if (command instanceof Command.TalkMessage message
        && More.decode(message.more()).poll().isPresent()) {
      throw new MalformedEntries("a direct message cannot have a poll");
    }
  }

  private static void check(Command.AddLinks add) {
    int links = add.digests().size();
    if (!add.forUser().isEmpty()) {
      checkSize("an invitation for one user", links, "links", 1);
    }
    if (!add.labels().isEmpty() && add.labels().size() != links) {
      throw new MalformedEntries(
          "an invitation has %d links, but %d labels".formatted(links, add.labels().size()));
    }
    if (links == 0 || Set.copyOf(add.digests()).size() < links || add.people() < 0) {
      throw new MalformedEntries("an invitation needs links that differ, and a number of people");
    }
  }

  private static void checkDigest(String of, ByteString digest) {
    if (digest.size() != SHA256_BYTES) {
      throw new MalformedEntries("%d bytes are no SHA-256 of %s".formatted(digest.size(), of));
    }
  }

  private static void check(ByteString more) {
    if (more.isEmpty()) {
      return; // Most posts are plain text.
    }
    try {
      More whole = More.decodeWhole(more);
      checkSize("a post", whole.mentions().size(), "mentions", TextLinks.EACH_MAX);
      checkSize("a post", whole.pictures().size(), "pictures", Picture.EACH_MAX);
      checkSize("a post", whole.documents().size(), "documents", Picture.EACH_MAX);
      More.Flaw flaw = whole.flaw().orElse(null);
      if (flaw != null) {
        throw new MalformedEntries("the %s of a post %s".formatted(flaw.field(), flaw.reason()));
      }
      whole.files().forEach(EntryLimits::check);
      whole.poll().ifPresent(EntryLimits::check);
      whole.linkPreview().ifPresent(EntryLimits::check);
    } catch (InvalidProtocolBufferException e) {
      throw new MalformedEntries("what belongs to a post cannot be decoded", e);
    }
  }

  private static void check(Command.Answer answer) {
    List<Integer> choices = answer.choices();
    int withTickets = answer.tickets().isEmpty() ? 0 : choices.size();
    if (answer.places().size() != choices.size()
        || Stream.of(answer.people(), answer.tickets(), answer.waited())
            .anyMatch(list -> list.size() != withTickets)
        || choices.stream().anyMatch(choice -> choice < 0 || choice >= Poll.SHEET_OPTIONS_MAX)
        || answer.claimsAt(0).stream()
                .map(it -> List.of(it.option(), it.person()))
                .distinct()
                .count()
            < choices.size()) {
      throw new MalformedEntries("an answer needs distinct choices, each with its places");
    }
  }

  private static void check(Poll poll) {
    int options = poll.options().size();
    checkSize(
        "a poll",
        options,
        "options",
        poll.sheet().isPresent() ? Poll.SHEET_OPTIONS_MAX : Poll.OPTIONS_MAX);
    if (poll.sheet().filter(sheet -> sheet.getPlacesCount() != options).isPresent()) {
      throw new MalformedEntries("a sheet needs a number of places for each option");
    }
    for (String option : poll.options()) {
      checkSize("a poll's option", codePoints(option), Poll.OPTION_CHARS_MAX);
    }
  }

  private static void check(LinkPreview preview) {
    checkSize("a preview's URL", preview.url().length(), LinkPreview.URL_CHARS_MAX);
    checkSize("a preview's title", codePoints(preview.title()), LinkPreview.TITLE_CHARS_MAX);
    checkSize(
        "a preview's description",
        codePoints(preview.description()),
        LinkPreview.DESCRIPTION_CHARS_MAX);
  }

  private static int codePoints(String text) {
    return text.codePointCount(0, text.length());
  }

  private static void check(Picture picture) {
    checkSize("a picture's description", picture.about().length(), Picture.ABOUT_CHARS_MAX);
    checkSize("a picture's preview", picture.blurhash().length(), Picture.BLURHASH_CHARS_MAX);
    checkSize("a picture", picture.files().size(), "files", Picture.CHUNKS_MAX + 2);
    picture.files().forEach(file -> checkDigest("a picture", file));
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
