package parley.log;

import java.util.Optional;

/**
 * The preview of the page behind a post's first link. It is a part of the post's {@link More}, so
 * it is read and erased with the post. Immutable.
 *
 * @param url where the card leads, in ASCII
 * @param description may be empty
 */
public record LinkPreview(String url, String title, String description, Optional<Picture> picture) {
  public static final int URL_CHARS_MAX = 2_000;

  /** The longest title, in Unicode code points. */
  public static final int TITLE_CHARS_MAX = 200;

  /** The longest description, in Unicode code points. */
  public static final int DESCRIPTION_CHARS_MAX = 300;

  /**
   * Returns the link for which a post, or the post of an edit, still needs a preview. The caller
   * must check that the post is public.
   */
  public static Optional<String> missingIn(Command command) {
    if (command instanceof Command.Post post) {
      return TextLinks.firstAddress(post.text()).filter(any -> accepts(More.decode(post.more())));
    }
    return command instanceof Command.EditPost edit
        ? TextLinks.firstAddress(edit.text()).filter(any -> accepts(More.decode(edit.more())))
        : Optional.empty();
  }

  /** An amendment would end the correction of an announcement. */
  private static boolean accepts(More more) {
    return hasRoom(more) && more.linkPreview().isEmpty() && !more.isCorrected();
  }

  private static boolean hasRoom(More more) {
    return more.pictures().isEmpty()
        && more.documents().isEmpty()
        && more.poll().isEmpty()
        && !more.isQuote();
  }

  /** Returns the additions of an author's edit, with the post's preview if its link remains. */
  public static More keptFrom(Command.Post post, String editedText, More edited) {
    return More.decode(post.more())
        .linkPreview()
        .filter(any -> hasRoom(edited))
        .filter(
            any -> TextLinks.firstAddress(editedText).equals(TextLinks.firstAddress(post.text())))
        .map(edited::withLinkPreview)
        .orElse(edited);
  }

  static LinkPreview of(parley.proto.store.LinkPreview message) {
    return new LinkPreview(
        message.getUrl(),
        message.getTitle(),
        message.getDescription(),
        message.hasPicture() ? Optional.of(Picture.of(message.getPicture())) : Optional.empty());
  }

  parley.proto.store.LinkPreview message() {
    parley.proto.store.LinkPreview.Builder message =
        parley.proto.store.LinkPreview.newBuilder()
            .setUrl(url)
            .setTitle(title)
            .setDescription(description);
    picture.map(Picture::message).ifPresent(message::setPicture);
    return message.build();
  }
}
