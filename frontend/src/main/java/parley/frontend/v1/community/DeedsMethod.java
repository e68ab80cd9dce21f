package parley.frontend.v1.community;

import java.util.List;
import parley.frontend.call.Audience;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.Rpc;
import parley.log.Command;
import parley.log.CommunitySettings;
import parley.log.PostingKind;
import parley.proto.v1.Deed;
import parley.proto.v1.ListDeedsRequest;
import parley.proto.v1.ListDeedsResponse;
import parley.proto.v1.ParleyGrpc;

/**
 * Answers ListDeeds: the entries of the log that administrators and operators have sent, in plain
 * words.
 */
public record DeedsMethod(Pages pages) {
  public static final List<Rpc<DeedsMethod>> CALLS =
      List.of(
          Rpc.of(ParleyGrpc.getListDeedsMethod(), "GET /v1/community/deeds", DeedsMethod::list)
              .allow(Audience.ADMINISTRATORS));

  private ListDeedsResponse list(Call call, ListDeedsRequest request) {
    int size = PageSize.of(request.getPageSize());
    Stretch stretch = pages.range(call, ResumeToken.DEEDS, request.getPageToken());
    long list = PostingKind.DEEDS.key(PostingKind.EVERYBODY);
    Pages.Postings page = pages.postings(call, call.reader(), list, stretch, size);
    return ListDeedsResponse.newBuilder()
        .addAllDeeds(page.entries().stream().map(DeedsMethod::encode).toList())
        .setNextPageToken(page.nextPageToken())
        .build();
  }

  private static Deed encode(Posting posting) {
    String user =
        posting.command() instanceof Command.AddLinks add ? add.forUser() : posting.user();
    Deed.Builder deed =
        Deed.newBuilder()
            .setIndex(posting.index())
            .setBy(posting.deed().by())
            .setText(
                text(posting.command(), user)
                    + (posting.group().isNone()
                        ? ""
                        : " (group %s)".formatted(posting.group().name())))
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
    } else if (command instanceof Command.SetGroup set) {
      return set.deleted() ? "deleted the group" : "changed the settings";
    } else if (command instanceof Command.SetMembership set) {
      return switch (set.role()) {
        case NONE, REQUESTED -> "removed " + user;
        case MEMBER -> "made %s a member".formatted(user);
        case MANAGER -> "made %s a manager".formatted(user);
      };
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
    if (!add.groups().isEmpty()) {
      people += ", to join " + String.join(" and ", add.groups());
    }
    int links = add.digests().size();
    return links == 1
        ? "made a link for " + people
        : "made %d links, each for %s".formatted(links, people);
  }
}
