package parley.frontend.newsmail;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.net.UrlEscapers;
import java.security.MessageDigest;
import java.util.Optional;
import parley.frontend.background.HostSteps;
import parley.frontend.call.CommandResult;
import parley.frontend.i18n.Language;
import parley.frontend.i18n.Text;
import parley.frontend.mail.AddressBook;
import parley.frontend.web.BlockingHandlers;
import parley.frontend.web.PlainPage;
import parley.frontend.web.Request;
import parley.frontend.web.Response;
import parley.frontend.web.Router;
import parley.log.RecordKind;
import parley.proto.records.StoredEmail;
import parley.proto.store.RecordsReply;

/**
 * Turns a member's notification mails off without a sign-in or a redirect (RFC 8058). {@code GET}
 * only shows a button, because mail scanners open links.
 */
record UnsubscribePage(HostSteps host) {
  private static final String PATH = "/mail/unsubscribe/";
  private static final int ATTEMPTS_MAX = 8;

  static String path(String user, String secret) {
    return PATH + UrlEscapers.urlPathSegmentEscaper().escape(user) + "/" + secret;
  }

  void addTo(Router router) {
    BlockingHandlers pool =
        new BlockingHandlers(host.services().platform(), "mail-unsubscribe", 4, 100);
    String route = PATH + "{user}/{secret}";
    router.add("GET " + route, request -> pool.run(request, waiter -> ask(request)));
    router.add("POST " + route, request -> pool.run(request, waiter -> unsubscribe(request)));
  }

  private Response ask(Request request) {
    return find(request).isPresent() ? form(request) : gone(request);
  }

  private Response unsubscribe(Request request) {
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      Optional<RecordsReply.Record> stored = find(request);
      if (stored.isEmpty()) {
        return gone(request);
      }
      CommandResult.Kind result = clearSwitches(request.part("user"), stored.get());
      if (result == CommandResult.Kind.DONE) {
        return notice(
            request, Text.of("You are unsubscribed. You can turn emails on again in Settings."));
      } else if (result != CommandResult.Kind.CONFLICT) {
        return gone(request);
      }
    }
    return form(request).withStatus(409);
  }

  /** The write is conditional, so that it cannot bring back a replaced address. */
  private CommandResult.Kind clearSwitches(String user, RecordsReply.Record stored) {
    StoredEmail email = AddressBook.decode(stored);
    StoredEmail off =
        email.toBuilder().clearAnnouncements().clearMessages().clearMentions().build();
    return off.equals(email)
        ? CommandResult.Kind.DONE
        : host.submit(RecordKind.EMAIL.put(user, 0, off.toByteString(), stored.getIndex())).kind();
  }

  private Optional<RecordsReply.Record> find(Request request) {
    byte[] shown = request.part("secret").getBytes(UTF_8);
    host.sync();
    return host.record(request.part("user"), RecordKind.EMAIL, 0)
        .filter(stored ->
            shown.length > 0
                && MessageDigest.isEqual(
                    shown, AddressBook.decode(stored).getUnsubscribeSecret().getBytes(UTF_8)));
  }

  private static Response form(Request request) {
    Language language = request.language();
    return page(
        language,
        Text.of("Stop sending notifications for <b>{user}</b> by email?", request.part("user")),
        "<form method=\"post\"><button class=\"primary\">%s</button></form>"
            .formatted(Text.of("Unsubscribe").html(language)));
  }

  /** Does not reveal whether the user exists. */
  private static Response gone(Request request) {
    return notice(
            request, Text.of("This link no longer works. You can turn emails off in Settings."))
        .withStatus(410);
  }

  private static Response notice(Request request, Text text) {
    Language language = request.language();
    return page(
        language,
        text,
        "<p><a href=\"/settings?show=email\">%s</a></p>"
            .formatted(Text.of("Settings").html(language)));
  }

  private static Response page(Language language, Text text, String controls) {
    Text title = Text.of("Unsubscribe");
    return PlainPage.of(
        language,
        title,
        "",
        "<h1>%s</h1><p>%s</p>%s".formatted(title.html(language), text.html(language), controls));
  }
}
