package parley.client.v1;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Lets one user write messages that only a few people read. Thread-safe.
 *
 * <p>A talk has 2 to 20 people, and each of them needs a password. All calls need a token of this
 * very user ({@link ClientOptions#withToken}). An operator's key is not enough. A talk in which the
 * user has no seat is {@link ParleyException.Kind#NOT_FOUND}.
 */
public interface Talks {

  /**
   * The messages between the same people.
   *
   * @param id the index of its first message
   * @param people the others who are still in it, without those whom a block hides
   * @param hiddenPeople how many others a block hides
   * @param lastMessage empty if the user may read none
   * @param unread whether somebody has written after {@code readIndex}. Muted users do not count
   * @param readIndex the index of the newest message that the user has seen
   */
  record Talk(
      long id,
      List<String> people,
      int hiddenPeople,
      Optional<Message> lastMessage,
      boolean unread,
      long readIndex) {
    public Talk {
      people = List.copyOf(people);
    }
  }

  /**
   * A message, or something else that happened in a talk.
   *
   * @param talk the id of its talk
   * @param people the others in the talk at that time, without the author
   * @param content has the time, the warning and the pictures, as a post has them
   */
  record Message(long talk, Kind kind, List<String> people, PostDetails content) {

    /** The kinds of events. The library leaves out kinds that only later releases know. */
    public enum Kind {
      TEXT,

      /** The author has left the talk. */
      LEFT,

      /** The message with this index was deleted. Only {@link Talks#watch} delivers this kind. */
      DELETED
    }

    public Message {
      people = List.copyOf(people);
    }

    public String author() {
      return content.post().author();
    }

    public String text() {
      return content.post().text();
    }

    /** Returns the position in the timeline. Later messages have higher indexes. */
    public long index() {
      return content.post().index();
    }
  }

  /**
   * One page of a talk.
   *
   * @param messages newest first
   * @param deletedPeople the people whom these messages name, and whose accounts were deleted since
   * @param next the token of the page with older messages; empty on the last page
   */
  record TalkPage(
      Talk talk, List<Message> messages, List<String> deletedPeople, Optional<String> next) {
    public TalkPage {
      messages = List.copyOf(messages);
      deletedPeople = List.copyOf(deletedPeople);
    }
  }

  /**
   * Sends a message to 1 to 19 other users, exactly once. It continues the user's talk with the
   * same people, or else begins one. Messages of calls that overlap have no order.
   *
   * @param content its time is ignored, because a message has the cluster's time
   * @param pictures up to four of the user's {@link Pictures}
   */
  CompletableFuture<Message> send(List<String> people, NewPost content, List<Picture> pictures);

  /**
   * Does the same for the people who are in a talk now.
   *
   * @param talk its id, or the index of any of its messages
   */
  CompletableFuture<Message> send(long talk, NewPost content, List<Picture> pictures);

  /** Sends a plain text to some users. */
  default CompletableFuture<Message> send(List<String> people, String text) {
    return send(people, NewPost.of(text), List.of());
  }

  /** Sends a plain text to the people of a talk. */
  default CompletableFuture<Message> send(long talk, String text) {
    return send(talk, NewPost.of(text), List.of());
  }

  /** Lists the user's talks, the one with the newest message first. */
  CompletableFuture<Page<Talk>> list(PageRequest page);

  /**
   * Lists the messages of a talk. Marks nothing as read.
   *
   * @param talk its id, or the index of any of its messages
   */
  CompletableFuture<TalkPage> messages(long talk, PageRequest page);

  /** Remembers, for all devices, that the user has seen a talk up to the message at an index. */
  CompletableFuture<Void> markRead(long talk, long index);

  /**
   * Deletes one of the user's messages for everybody, which can't be undone. Returns false if there
   * is no such message, perhaps after an earlier attempt of this call.
   */
  CompletableFuture<Boolean> remove(long index);

  /**
   * Leaves a talk for ever. The user can no longer read any of its messages. Returns false if the
   * user is not in it, perhaps after an earlier attempt of this call.
   */
  CompletableFuture<Boolean> leave(long talk);

  /**
   * Delivers what happens in all talks of the user, oldest first and each once. This includes the
   * user's own messages, but none of muted users. The subscription ends with the user's token.
   *
   * @param cursor as in {@link ParleyClient#watch}. Cursors of the home timeline fit, too
   * @param listener runs on the client's threads, and may block. If it throws, the subscription
   *     ends
   */
  Subscription watch(Optional<String> cursor, Consumer<Message> listener);
}
