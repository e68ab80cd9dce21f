package parley.frontend.oauth;

import com.google.common.html.HtmlEscapers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.Text;
import parley.log.TokenRights;
import parley.log.TokenScope;

/** Tells a member in plain words what an app can do with these rights. */
record Consent(TokenRights rights, Language language) {
  private static final String OPTION =
      """
      <label class="choice"><input type="radio" name="%s" value="%s"%s><span>%s <small>%s</small></span></label>
      """;

  /** Something that one scope shows and another changes. */
  private record Topic(Text name, TokenScope read, TokenScope write) {}

  /** ACCOUNT stands for "no such scope", because limited rights never include it. */
  private static final List<Topic> TOPICS =
      List.of(
          new Topic(
              Text.of("Your profile and preferences"),
              TokenScope.PROFILE,
              TokenScope.WRITE_ACCOUNTS),
          new Topic(Text.of("People and groups"), TokenScope.READ_ACCOUNTS, TokenScope.ACCOUNT),
          new Topic(
              Text.of("Follows and memberships"),
              TokenScope.READ_FOLLOWS,
              TokenScope.WRITE_FOLLOWS),
          new Topic(Text.of("Blocks"), TokenScope.READ_BLOCKS, TokenScope.WRITE_BLOCKS),
          new Topic(Text.of("Mutes"), TokenScope.READ_MUTES, TokenScope.WRITE_MUTES),
          new Topic(Text.of("Lists"), TokenScope.READ_LISTS, TokenScope.WRITE_LISTS),
          new Topic(Text.of("Filters"), TokenScope.READ_FILTERS, TokenScope.WRITE_FILTERS),
          new Topic(Text.of("Likes"), TokenScope.READ_FAVOURITES, TokenScope.WRITE_FAVOURITES),
          new Topic(Text.of("Bookmarks"), TokenScope.READ_BOOKMARKS, TokenScope.WRITE_BOOKMARKS),
          new Topic(Text.of("Notifications"), TokenScope.ACCOUNT, TokenScope.WRITE_NOTIFICATIONS),
          new Topic(
              Text.of("List of conversations"),
              TokenScope.ACCOUNT,
              TokenScope.WRITE_CONVERSATIONS));

  /** Returns HTML that names the app and what it gets. */
  String summary(String app) {
    String intro = Text.of("<b>{app}</b> wants to access your account.", app).html(language);
    if (rights.isWhole()) {
      Text whole = Text.of("It gets <b>your whole account</b>.");
      return "<p data-rights=\"account\">%s %s %s</p>"
          .formatted(intro, whole.html(language), html(everything()));
    }
    return "<p>%s %s</p><details><summary>%s</summary><ul data-rights=\"asked\">%s</ul></details>"
        .formatted(
            intro,
            html(overview()),
            html(Text.of("All requested rights")),
            lines().stream().map(it -> "<li>" + html(it) + "</li>").collect(Collectors.joining()));
  }

  /** Returns the fields in which a member can allow the whole account instead, as HTML. */
  String choice(String selected) {
    Text limits =
        Text.of(
            "The app can’t delete your account, change how you sign in, or administer the"
                + " community.");
    return "<fieldset class=\"stacked\"><legend>%s</legend>%s%s</fieldset>"
        .formatted(
            html(Text.of("What do you allow?")),
            option(AppAuthorization.ASKED, selected, Text.of("Only these rights"), limits),
            option(AppAuthorization.ACCOUNT, selected, Text.of("Whole account"), everything()));
  }

  private String option(String value, String selected, Text label, Text hint) {
    String checked = value.equals(selected) ? " checked" : "";
    return OPTION.formatted(AppAuthorization.ACCESS, value, checked, html(label), html(hint));
  }

  private static Text everything() {
    return Text.of(
        "The app can do all that you can: read your messages and groups, post as you, change how"
            + " you sign in, delete your account, and use any administrator rights that you have.");
  }

  private Text overview() {
    boolean reads = hasScope("read.*|follow|push|profile");
    if (hasScope("write.*|follow")) {
      return reads
          ? Text.of("It asks to read your private data and to act as you.")
          : Text.of("It asks to act as you.");
    }
    return reads
        ? Text.of("It asks to read your private data.")
        : Text.of("See: {topics}", Text.of("Username"));
  }

  private boolean hasScope(String pattern) {
    return rights.words().stream().anyMatch(word -> word.matches(pattern));
  }

  private List<Text> lines() {
    List<Text> lines = new ArrayList<>();
    if (rights.allows(TokenScope.READ_STATUSES)) {
      lines.add(Text.of("Read your messages and all posts that you can see, also in your groups"));
    } else if (rights.allows(TokenScope.READ_FAVOURITES)
        || rights.allows(TokenScope.READ_BOOKMARKS)) {
      lines.add(Text.of("Read posts that you have marked, also in your groups"));
    }
    if (rights.allows(TokenScope.READ_NOTIFICATIONS) || rights.allows(TokenScope.PUSH)) {
      lines.add(
          Text.of("Get your notifications, which contain messages and posts from your groups"));
    }
    if (rights.allows(TokenScope.READ_SEARCH)) {
      lines.add(Text.of("Search for people and posts, also in your groups"));
    }
    if (!topics(Topic::read).isEmpty()) {
      lines.add(Text.of("See: {topics}", topics(Topic::read)));
    }
    if (rights.allows(TokenScope.WRITE_STATUSES)) {
      lines.add(Text.of("Write and delete messages and posts as you, also in your groups"));
      lines.add(Text.of("Announce, and delete other people’s posts, where you may do so"));
    }
    if (rights.allows(TokenScope.WRITE_MEDIA)) {
      lines.add(Text.of("Upload pictures and files"));
    }
    if (rights.allows(TokenScope.WRITE_REPORTS)) {
      lines.add(Text.of("Report people, posts and messages"));
    }
    if (!topics(Topic::write).isEmpty()) {
      lines.add(Text.of("Change: {topics}", topics(Topic::write)));
    }
    return lines.isEmpty() ? List.of(Text.of("See: {topics}", Text.of("Username"))) : lines;
  }

  private String topics(Function<Topic, TokenScope> scope) {
    return TOPICS.stream()
        .filter(topic -> rights.allows(scope.apply(topic)))
        .map(topic -> topic.name.in(language))
        .collect(Collectors.joining(" · "));
  }

  private String html(Text text) {
    return HtmlEscapers.htmlEscaper().escape(text.in(language));
  }
}
