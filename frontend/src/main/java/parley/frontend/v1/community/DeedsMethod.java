package parley.frontend.v1.community;

import java.util.List;
import parley.frontend.call.FrontendServices;
import parley.frontend.call.InvalidInput;
import parley.frontend.call.UnaryCall;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.PostingPage;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Stretch;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.PostingKind;
import parley.proto.v1.Deed;
import parley.proto.v1.ListDeedsRequest;
import parley.proto.v1.ListDeedsResponse;

/**
 * Answers ListDeeds: the entries of the log that administrators and operators have sent, in plain
 * words. Owned by the loop.
 */
public final class DeedsMethod {
  private final FrontendServices services;
  private final Pages pages;

  public DeedsMethod(FrontendServices services, Pages pages) {
    this.services = services;
    this.pages = pages;
  }

  /** Answers ListDeeds. */
  public void list(UnaryCall<?, ListDeedsResponse> call, ListDeedsRequest request)
      throws InvalidInput {
    PostingPage.Selection selection =
        new PostingPage.Selection(
            List.of(PostingKind.DEEDS.key(PostingKind.EVERYBODY)),
            call.reader(),
            posting -> true,
            PageSize.of(request.getPageSize()),
            PageSize.BYTES_MAX);
    pages.whenHere(
        call, ResumeToken.DEEDS, request.getPageToken(), stretch -> read(call, selection, stretch));
  }

  private void read(
      UnaryCall<?, ListDeedsResponse> call, PostingPage.Selection selection, Stretch stretch) {
    PostingPage.Receiver found =
        (postings, next) ->
            call.reply(
                ListDeedsResponse.newBuilder()
                    .addAllDeeds(postings.stream().map(DeedsMethod::encode).toList())
                    .setNextPageToken(stretch.token(next))
                    .build());
    new PostingPage(services, call::isPending, selection, found).read(stretch);
  }

  private static Deed encode(Posting posting) {
    String user =
        posting.command() instanceof Command.AddLinks add ? add.forUser() : posting.user();
    Deed.Builder deed =
        Deed.newBuilder()
            .setIndex(posting.index())
            .setBy(posting.deed().by())
            .setText(text(posting.command(), user))
            .setUser(user)
            .setRule(posting.deed().rule());
    if (posting.deed().timeMs() != 0) {
      deed.setTime(PostMapping.time(posting.deed().timeMs()));
    }
    return deed.build();
  }

  private static String text(Command command, String user) {
    if (command instanceof Command.SetCommunity set) {
      return text(set.settings());
    } else if (command instanceof Command.SetStanding set) {
      return switch (set.standing()) {
        case SUSPENDED -> "suspended " + user;
        case ADMINISTRATOR -> "made %s an administrator".formatted(user);
        case MEMBER, WAITING -> "made %s a member".formatted(user);
      };
    } else if (command instanceof Command.AddLinks add) {
      return user.isEmpty()
          ? text(add)
          : "made a link that gives %s a new password".formatted(user);
    } else if (command instanceof Command.RemoveLinks remove) {
      return "withdrew invitation " + remove.index();
    } else if (command instanceof Command.CloseReport close) {
      return "closed report " + close.index();
    } else if (command instanceof Command.RemovePost) {
      return "deleted a post by " + user;
    } else if (command instanceof Command.RemoveMessage) {
      return "deleted a message by " + user;
    } else if (command instanceof Command.RemovePicture) {
      return "deleted a picture by " + user;
    } else if (command instanceof Command.RemoveUser) {
      return "deleted the account of " + user;
    } else if (command instanceof Command.SetProfile) {
      return "changed the profile of " + user;
    }
    return "posted an announcement";
  }

  private static String text(CommunitySettings settings) {
    String readers = settings.closed() ? "only members read" : "everybody reads";
    String joiners =
        switch (settings.joiners()) {
          case ANYBODY -> "everybody can join";
          case APPROVED -> "administrators approve new members";
          case INVITED -> "people join by a link";
        };
    return "changed the settings: %s, and %s".formatted(readers, joiners);
  }

  private static String text(Command.AddLinks add) {
    String people =
        switch (add.people()) {
          case 0 -> "any number of people";
          case 1 -> "one person";
          default -> add.people() + " people";
        };
    int links = add.digests().size();
    return links == 1
        ? "made a link for " + people
        : "made %d links, each for %s".formatted(links, people);
  }
}
