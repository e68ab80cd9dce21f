package parley.client.cli.shared;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import parley.client.v1.PostDetails;
import parley.client.v1.Talks.Message;
import parley.client.v1.Talks.Talk;
import parley.common.terminal.Printable;

/** Writes talks and messages, one line each. Only a talk's own lines show a text with a warning. */
public record TalkPrinter(PostPrinter posts, boolean json) {

  /** Creates a printer for this terminal. It shows indexes, because commands need them. */
  public static TalkPrinter here(boolean json) {
    return new TalkPrinter(PostPrinter.here(true), json);
  }

  /** Writes a talk with its last message: "4700 with bob, carol (new): bob: Hi". */
  public String talk(Talk talk) {
    if (json) {
      return Json.ofTalk(talk);
    }
    Optional<Message> last = talk.lastMessage();
    return posts.line(
        last.flatMap(message -> message.content().post().time()),
        talk.id(),
        "with " + people(talk) + (talk.unread() ? " (new)" : ""),
        last.map(this::summary).orElse("no messages"));
  }

  /** Writes a message among those of its talk. */
  public String inItsTalk(Message message) {
    return message(message, "", posts.whole(message.content()));
  }

  /** Writes a message among those of all talks. */
  public String amongAllTalks(Message message) {
    return message(message, ", in " + message.talk(), teaser(message));
  }

  private String message(Message message, String where, String text) {
    if (json) {
      return Json.ofMessage(message);
    }
    PostDetails content = message.content();
    String author = Printable.of(message.author());
    return message.kind() == Message.Kind.TEXT
        ? posts.line(content.post().time(), message.index(), author + where, text)
        : posts.remark(content.post().time(), summary(message) + where);
  }

  private String summary(Message message) {
    return message.author()
        + switch (message.kind()) {
          case TEXT -> ": " + teaser(message);
          case LEFT -> " left";
          case DELETED -> " deleted message " + message.index();
        };
  }

  private String teaser(Message message) {
    String warning = message.content().warning();
    return warning.isEmpty()
        ? posts.whole(message.content())
        : "%s [--in %d shows the text]".formatted(warning, message.talk());
  }

  private static String people(Talk talk) {
    List<String> people = new ArrayList<>(talk.people());
    int hidden = talk.hiddenPeople();
    if (hidden > 0) {
      people.add("%d %s whom you don't see".formatted(hidden, hidden == 1 ? "person" : "people"));
    }
    return people.isEmpty() ? "nobody else" : Printable.of(String.join(", ", people));
  }
}
