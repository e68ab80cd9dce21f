package parley.acceptance.scenarios;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.imageio.ImageIO;

/**
 * Checks the views and dialogs that the story of {@link FirstWeekIT} does not reach.
 *
 * @param word a hashtag in use, which also serves as any other text
 * @param folder for the files to upload
 */
record PageTour(Phone head, Phone teacher, Phone mother, String group, String word, Path folder) {
  void visitAll() throws IOException {
    posts();
    writing();
    people();
    lists();
    settings();
    groups();
    administration();
    notices();
    errors();
    entrance();
    appSignIn();
  }

  private static void visit(Phone phone, String... paths) throws IOException {
    for (String path : paths) {
      phone.open(path).has("main h1").lacks("main .gap");
      for (String failure : List.of("Page not found", "Something went wrong")) {
        phone.until("!phone.shows('h1', arguments[0])", phone.message(failure));
      }
      phone.check("view" + path.replaceAll("\\W+", "-"));
    }
  }

  private void posts() throws IOException {
    Path document = Files.writeString(folder.resolve("letter1.pdf"), "%PDF-1.4\n%%EOF\n");
    teacher
        .open("/people")
        .act("write")
        .fill("dialog [name=text]", word)
        .act("warn")
        .fill("[name=warning]", word)
        .act("poll");
    teacher
        .fill(".poll-editor li:first-child input", "1")
        .fill(".poll-editor li:last-child input", "2");
    teacher.reader().type("dialog .document-uploads [type=file]", document.toString());
    teacher.check("poll-editor").act("post").lacks("dialog").open("/");
    String index = teacher.reader().await("[data-post]:has(.poll)").getDomAttribute("data-post");
    String post = "/@" + teacher.username() + "/" + index;

    mother
        .open(post)
        .act("unfold")
        .check("poll")
        .tap(".poll input")
        .act("vote")
        .says(".poll", "Your vote was counted.");
    mother
        .act("like")
        .act("toggle-boost")
        .act("bookmark")
        .act("reply")
        .fill("[data-answer] [name=text]", word)
        .check("reply")
        .act("answer");
    mother.has("[data-post]", 2).check("thread");
    mother.tap(".replies .action-menu > button").check("post-menu");
    mother.reader().saveDownloadsIn(folder);
    visit(
        mother,
        post + "?show=likes",
        post + "?show=boosts",
        post + "?show=quotes",
        "/documents/" + index + "/0");
    mother
        .open("/groups/" + group)
        .act("picture")
        .checkDialog("viewer")
        .act("remove")
        .checkDialog("delete-post");
    mother.reader().press("?");
    mother.checkDialog("shortcuts");
    visit(teacher, "/notifications", "/notifications?show=replies");
    teacher
        .open("/messages")
        .tap(".talk-row a")
        .act("report")
        .checkDialog("report-message")
        .act("leave")
        .checkDialog("leave-conversation");
    head.open(post).act("moderate").checkDialog("moderate");
    head.act("close-thread").has("dialog").check("close-thread").confirm();
    head.has(".thread-rule").check("closed-thread").act("close-thread").lacks(".thread-rule");
    teacher.open(post).act("change-policy").checkDialog("policy");
  }

  private void writing() throws IOException {
    teacher.open("/scheduled").write(word).act("schedule");
    teacher.has("[name=publishTime]").check("schedule").confirm();
    teacher.act("edit-scheduled").checkDialog("edit-scheduled");
    teacher.reader().useDesktop();
    teacher.open("/").act("emoji").has(".emoji-list h2").checkDialog("emoji");
    teacher.reader().usePhone();
  }

  private void people() throws IOException {
    for (String part :
        List.of("", "replies", "media", "likes", "bookmarks", "following", "followers")) {
      visit(mother, "/@" + mother.username() + "?show=" + part);
    }
    for (String part : List.of("people", "groups", "posts")) {
      visit(mother, "/search?q=404&show=" + part);
    }
    visit(mother, "/search", "/welcome", "/people", "/community", "/@" + teacher.username());
    mother
        .act("note")
        .checkDialog("note")
        .tap("[data-block]")
        .checkDialog("block")
        .tap("[data-report]")
        .checkDialog("report-person");
  }

  private void lists() throws IOException {
    mother.open("/lists").act("edit-list").fill("[name=title]", word).check("new-list").confirm();
    mother
        .has("main article")
        .check("lists")
        .tap("main article a")
        .act("delete-list")
        .checkDialog("delete-list");
    mother.tap("[href$='show=members']").has("[data-member]").check("list-members");
    mother.open("/@" + teacher.username()).act("lists").checkDialog("choose-lists");
    mother
        .open("/tags/" + word)
        .tap("[data-follow-tag]")
        .says("[data-follow-tag]", "Unfollow")
        .check("hashtag");
    visit(mother, "/tags");
  }

  private void settings() throws IOException {
    visit(mother, "/settings");
    for (String page :
        List.of(
            "privacy", "notifications", "appearance", "muted", "blocked", "security", "profile")) {
      visit(mother, "/settings?show=" + page);
    }
    Path portrait = folder.resolve("portrait0.png");
    ImageIO.write(new BufferedImage(60, 90, BufferedImage.TYPE_INT_RGB), "png", portrait.toFile());
    mother.reader().type(".own-header [type=file]", portrait.toString());
    mother
        .checkDialog("crop")
        .open("/settings?show=security")
        .act("set-up-authenticator")
        .checkDialog("authenticator")
        .open("/settings?show=filters")
        .act("add-filter")
        .fill("[name=title]", word)
        .fill("[name=keywords]", word)
        .check("new-filter")
        .confirm();
    mother
        .act("remove-filter")
        .checkDialog("delete-filter")
        .open("/settings?show=data")
        .act("remove-account")
        .checkDialog("delete-account");
    Path follows =
        Files.write(
            folder.resolve("following_accounts.csv"),
            List.of("Account address,Show boosts", head.username() + ",true", "nobody0,true"));
    mother.reader().type("[name=importFile]", follows.toString());
    mother
        .has("[name=importKind]:has([value=follows]:checked)")
        .act("import")
        .has("dialog")
        .check("import")
        .act("confirm");
    mother.has("[data-action=import-done]").checkDialog("import-result");
    mother.open("/public").has(".warning").check("filtered");
  }

  private void groups() throws IOException {
    String address = "/groups/" + group;
    head.open(address).act("join").has("[data-action=withdraw-request]").check("group-request");
    visit(teacher, "/groups");
    for (String part : List.of("requests", "links", "search", "settings")) {
      visit(teacher, address + "?show=" + part);
    }
    teacher.act("leave").checkDialog("leave-group").act("delete-group").checkDialog("delete-group");
    visit(teacher, address + "?show=members");
    teacher.act("manage-member").checkDialog("manage-member");
  }

  private void administration() throws IOException {
    head.open("/cluster").has("[data-host]").check("cluster");
    visit(
        head,
        "/notifications",
        "/setup",
        "/setup?step=groups",
        "/setup?step=invite",
        "/community?show=settings");
    head.until("document.querySelector('.views').offsetHeight < 55");
    head.tap("[name=joiners][value=EVERYBODY]").submit().checkDialog("admission");
    head.open("/community?show=links").confirm();
    visit(head, "/community?show=links");
    head.act("withdraw").checkDialog("withdraw");
    visit(head, "/community?show=members");
    for (String action :
        List.of("promote", "password-link", "clear-profile", "suspend", "remove-account")) {
      head.tap("[data-manage=" + mother.username() + "]")
          .act(action)
          .has("[data-action=confirm]")
          .checkDialog(action);
    }
  }

  private void notices() throws IOException {
    visit(mother, "/legal");
    head.open("/privacy?show=editor").act("insert-list").check("notice-editor").submit();
    head.has("[data-notice] .text").check("privacy-notice");
    head.call("PATCH", "/v1/community/notices", "{'privacy': ''}");
  }

  private void errors() throws IOException {
    mother.open("/cluster").says("h1", "Page not found").check("not-found");
    // Only the host knows that this is wrong, and it answers in English.
    mother
        .open("/settings?show=blocked")
        .act("report-someone")
        .fill("dialog [name=about]", "nobody0")
        .act("confirm");
    mother.has("dialog .problem:not(:empty)").checkDialog("refusal");
  }

  private void entrance() throws IOException {
    Map<?, ?> link =
        head.call("POST", "/v1/invitations", "{'forUser': '%s'}".formatted(mother.username()));
    mother.open("/settings").act("sign-out").says("h1", "Sign in");
    visit(mother, "/signup", "/invite/mistyped");
    mother
        .open("/invite/" + ((List<?>) link.get("codes")).get(0))
        .has("[name=newPassword]")
        .check("new-password");

    String guest = "guest" + group;
    head.call("PATCH", "/v1/community", "{'joiners': 'APPROVED'}");
    try {
      mother
          .load("/signup")
          .fill("[name=displayName]", word)
          .fill("[name=name]", guest)
          .fill("[name=password]", "amber ladder 17 fjord")
          .check("ask-to-join")
          .submit();
      mother.says("h1", "Waiting for approval").check("waiting");
    } finally {
      head.call("PATCH", "/v1/community", "{'joiners': 'INVITED'}");
    }
    head.open("/community?show=decide").act("decline").has("dialog").check("decline").confirm();
  }

  private void appSignIn() throws IOException {
    String redirect = "urn:ietf:wg:oauth:2.0:oob";
    Map<?, ?> app =
        head.call(
            "POST",
            "/api/v1/apps",
            "{'client_name': '%s', 'redirect_uris': '%s'}".formatted(word, redirect));
    mother.load(
        "/oauth/authorize?response_type=code&client_id=%s&redirect_uri=%s"
            .formatted(app.get("client_id"), redirect));
    mother
        .fill("[autocomplete=username]", mother.username())
        .fill("[type=password]", "a wrong password")
        .checkDocument("app-sign-in")
        .tap("form button");
    mother.says("body", "Wrong username or password.").checkDocument("app-refusal");
  }
}
