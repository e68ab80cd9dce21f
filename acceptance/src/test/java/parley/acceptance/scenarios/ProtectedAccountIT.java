package parley.acceptance.scenarios;

import java.awt.image.BufferedImage;
import java.nio.file.Path;
import java.util.Map;
import javax.imageio.ImageIO;
import org.assertj.core.api.SoftAssertions;
import org.assertj.core.api.junit.jupiter.InjectSoftAssertions;
import org.assertj.core.api.junit.jupiter.SoftAssertionsExtension;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import parley.acceptance.cluster.LocalCluster;
import parley.acceptance.cluster.RealHosts;

/**
 * Anna fills in her profile, locks her account, and posts to her followers, now and later. Ben is
 * declined, approved and removed. One host, on phones.
 */
@ExtendWith(SoftAssertionsExtension.class)
class ProtectedAccountIT {
  private static final String SECRET = "Wir ziehen im Mai um.";
  private static final String FOLLOW = "[data-follow=anna]";

  /** The value of "My followers" in the composer. */
  private static final String FOLLOWERS = "*";

  @InjectSoftAssertions private SoftAssertions findings;
  @TempDir private Path folder;
  private Phone anna;
  private Phone ben;

  @Test
  @Tag("operations")
  void inGerman() throws Exception {
    play("de");
  }

  @Test
  @Tag("operations")
  void inArabic() throws Exception {
    play("ar");
  }

  private void play(String language) throws Exception {
    try (LocalCluster cluster = LocalCluster.create(RealHosts.home())) {
      cluster.startSingleHost();
      try (Phone first = new Phone(cluster.web(1), "anna", language, findings);
          Phone second = new Phone(cluster.web(1), "ben", language, findings)) {
        anna = signUp(first, "Anna Schmidt");
        ben = signUp(second, "Benjamin Adler");
        fillInTheProfile();
        lockAndPost();
        withdrawAndDecline();
        approveAndReply();
        schedule();
        hideAConversation();
        removeAndUnlock();
      } finally {
        Browser.quitIdle();
      }
    }
  }

  private void fillInTheProfile() throws Exception {
    Path header = folder.resolve("header.png");
    ImageIO.write(new BufferedImage(900, 300, BufferedImage.TYPE_INT_RGB), "png", header.toFile());
    anna.open("/settings?show=profile")
        .has(".own-header")
        .reader()
        .type(".own-header [type=file]", header.toString());
    anna.confirm().has(".own-header img").tap(".own-fields summary");
    anna.fill("[name=field-name-1]", "Raum").fill("[name=field-value-1]", "<b>12</b>");
    anna.submit().says("#said", "Profile saved").check("profile-settings");
    ben.open("/@anna").shows(".profile-fields", "<b>12</b>");
    ben.until("document.querySelector('.profile-header').naturalWidth > 0");
    ben.until(
        "document.querySelector('.profile-top .avatar').getBoundingClientRect().top"
            + " < document.querySelector('.profile-header').getBoundingClientRect().bottom");
  }

  private void lockAndPost() throws Exception {
    anna.open("/settings?show=privacy")
        .tap("[name=locked]")
        .says("#said", "Saved")
        .check("lock-settings");
    anna.open("/@anna").has(".profile .lock-mark");
    anna.write("Hallo zusammen!").tap("dialog [data-action=post]");
    anna.says("dialog .problem", "Choose who can read this.");
    anna.postTo("").tap("dialog [data-action=post]").has("[data-post]", 1);

    anna.write(SECRET).postTo(FOLLOWERS).load("/@anna").has("[data-post]", 1).act("write");
    anna.says("dialog [data-audience]", "Only your followers can read this.");
    anna.check("followers-composer").tap("dialog [data-action=post]");
    anna.shows("[data-post]:has(.lock-mark)", SECRET);
    anna.open("/public").says("h1", "timeline|Public").has("[data-post]", 1);
  }

  private void withdrawAndDecline() throws Exception {
    askToFollow().has("[data-post]", 1).check("requested");
    ben.tap(FOLLOW).says("#said", "You withdrew your request.");
    anna.load("/follow-requests").says("main", "No one is waiting.");

    askToFollow();
    anna.open("/notifications").has("[data-kind=FOLLOW_REQUEST]", 1).check("request-notification");
    anna.tap("[data-kind=FOLLOW_REQUEST] a")
        .has(".follow-requests [data-user=ben]")
        .check("follow-requests");
    anna.act("decline").says(".outcome", "Declined");
  }

  private Phone askToFollow() {
    ben.open("/people").says("h1", "People").open("/@anna").has(".profile .lock-mark");
    return ben.tap(FOLLOW + "[data-following=false]").says(FOLLOW, "button|Requested");
  }

  private void approveAndReply() throws Exception {
    askToFollow().load("/@anna").says(FOLLOW, "button|Requested");
    anna.open("/@anna").tap(".profile [href='/follow-requests']");
    anna.act("approve").says(".outcome", "Approved");

    ben.load("/@anna").tap(FOLLOW + "[data-following=true]").checkDialog("unfollow-locked");
    ben.lacks(".post:has(.lock-mark) [data-action=boost]");
    ben.tap(".post:has(.lock-mark) [data-action=reply]");
    ben.fill("[data-answer] [name=text]", "@anna Ich helfe gern.");
    ben.says(
        "[data-answer] [data-audience]",
        "Only {user} and their followers can read this.",
        Map.of("user", "Anna Schmidt @anna"));
    ben.check("followers-reply").act("answer").says("#said", "Posted");
    anna.open("/notifications").shows(".post:has(.lock-mark)", "Ich helfe gern.");
  }

  private void schedule() throws Exception {
    anna.write("Morgen geht es los.").tap("dialog [data-action=schedule]");
    anna.has("[name=publishTime]").check("schedule").confirm();
    anna.open("/scheduled").says("[data-scheduled]", "Followers only").check("scheduled");
    anna.lacks("[data-scheduled] .problem");
    anna.act("edit-scheduled")
        .until("phone.select(...arguments)", "[name=publishTime]", "2020-01-01T08:00");
    anna.act("confirm").has("dialog .problem:not(:empty)").checkDialog("edit-scheduled");
    anna.act("cancel-scheduled").confirm().lacks("[data-scheduled]");
  }

  private void hideAConversation() {
    ben.call(
        "POST",
        "/v1/users/ben/messages",
        "{'people': ['anna'], 'text': 'Wann?', 'requestId': '1'}");
    anna.open("/messages")
        .tap(".talk-row header a")
        .act("hide")
        .says("h1", "Messages")
        .lacks(".talk-row");
  }

  private void removeAndUnlock() throws Exception {
    anna.open("/@anna?show=followers").tap("[data-user=ben] [data-menu]").check("followers");
    anna.act("remove-follower").confirm().says(".outcome", "follower|Removed");
    ben.load("/@anna").has("[data-post]", 1);

    anna.load("/settings?show=privacy").tap("[name=locked]").checkDialog("unlock");
    anna.tap("[name=locked]:checked").confirm().says("#said", "Saved");
    ben.tap(FOLLOW).says(FOLLOW, "button|Following");
    ben.load("/@anna").has("[data-post]", 1).lacks(".lock-mark");

    // The audience stays chosen, so the post is refused and not published.
    anna.write(SECRET).tap("dialog [data-action=post]");
    anna.open("/").has("[data-state=refused] .lock-mark").check("followers-refused");
  }

  private static Phone signUp(Phone person, String name) {
    return person
        .load("/signup")
        .fill("[name=displayName]", name)
        .fill("[name=name]", person.username())
        .fill("[name=password]", "violet kettle 83 moon")
        .submit()
        .has("[data-welcome]");
  }
}
