package parley.frontend.v1.accounts;

import com.google.common.collect.Lists;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import parley.frontend.call.Audience;
import parley.frontend.error.ApiError;
import parley.frontend.replicas.PrivateAccount;
import parley.frontend.replicas.Queries;
import parley.frontend.replicas.Reader;
import parley.frontend.v1.factors.SecondFactorCheck.Proven;
import parley.frontend.v1.pages.PageSize;
import parley.frontend.v1.pages.Pages;
import parley.frontend.v1.pages.PostingPage;
import parley.frontend.v1.pages.PostingPage.Posting;
import parley.frontend.v1.pages.Profiles;
import parley.frontend.v1.pages.ResumeToken;
import parley.frontend.v1.pages.Slice;
import parley.frontend.v1.pages.Stretch;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.Rpc;
import parley.frontend.v1.talks.TalkMapping;
import parley.log.Command;
import parley.log.Picture;
import parley.log.PostingKind;
import parley.proto.archive.DocumentFile;
import parley.proto.archive.FindDocumentRequest;
import parley.proto.archive.FormerMembersGrpc;
import parley.proto.archive.Grant;
import parley.proto.archive.ListRequest;
import parley.proto.store.Profile;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListMessagesResponse;
import parley.proto.v1.ListPostsResponse;
import parley.proto.v1.SignInRequest;
import parley.proto.v1.User;

/**
 * Answers the internal service {@code FormerMembers}. Replicas refuse a former member as a reader,
 * so it reads as the host, and only from the lists of that user's own posts and messages.
 */
public record FormerMemberMethods(Passwords passwords, Pages pages) {
  private static final String NO_ROUTE = "";
  private static final Reader HOST = Reader.HOST.withGroups().withMessages();

  public static final List<Rpc<FormerMemberMethods>> CALLS =
      Stream.of(
              Rpc.of(
                  FormerMembersGrpc.getAuthorizeMethod(), NO_ROUTE, FormerMemberMethods::authorize),
              Rpc.of(
                  FormerMembersGrpc.getListPostsMethod(), NO_ROUTE, FormerMemberMethods::listPosts),
              Rpc.of(
                  FormerMembersGrpc.getListMessagesMethod(),
                  NO_ROUTE,
                  FormerMemberMethods::listMessages),
              Rpc.of(
                  FormerMembersGrpc.getFindDocumentMethod(),
                  NO_ROUTE,
                  FormerMemberMethods::findDocument))
          .map(rpc -> rpc.allow(Audience.ANYBODY))
          .toList();

  private Grant authorize(Call call, SignInRequest request) {
    Proven proven =
        new Authentication(passwords).verify(call, request, it -> requireEnded(call, it));
    String name = proven.name();
    User user =
        Profiles.encode(call.profile(HOST, name, "").orElseThrow(() -> SignInMethods.WRONG));
    User.Builder own =
        User.newBuilder()
            .setName(name)
            .setDisplayName(user.getDisplayName())
            .setAbout(user.getAbout())
            .addAllFields(user.getFieldsList());
    if (user.hasHeader()) {
      own.setHeader(user.getHeader());
    }
    if (user.hasPicture()) {
      own.setPicture(user.getPicture());
    }
    return Grant.newBuilder()
        .setProfile(own)
        .setPasswordVersion(proven.account().password().hashCode())
        .build();
  }

  private static void requireEnded(Call call, PrivateAccount account) {
    if (!account.reply().getMembershipEnded()) {
      SignInMethods.refuseSuspended(call, account);
      throw new ApiError(
          ErrorReason.SIGN_IN_REQUIRED,
          "only former members download with a password: sign in, and send the token");
    }
  }

  /** Returns the user's id. Fails if the grant is void. */
  private static int check(Call call, Grant grant) {
    call.sync();
    PrivateAccount account =
        call.account(grant.getProfile().getName())
            .filter(found -> found.password().hashCode() == grant.getPasswordVersion())
            .orElseThrow(() -> SignInMethods.WRONG);
    requireEnded(call, account);
    return account.id();
  }

  private ListPostsResponse listPosts(Call call, ListRequest request) {
    int author = check(call, request.getGrant());
    Stretch stretch = pages.range(call, ResumeToken.POSTS, request.getPageToken());
    Slice<Posting> page =
        read(
            call,
            request,
            stretch,
            List.of(PostingKind.POSTS.key(author), PostingKind.groupPosts(author)),
            Command.Post.class);
    return ListPostsResponse.newBuilder()
        .addAllPosts(PostingPage.posts(page.entries()))
        .setNextPageToken(stretch.token(page.next()))
        .build();
  }

  private ListMessagesResponse listMessages(Call call, ListRequest request) {
    int author = check(call, request.getGrant());
    Stretch stretch = pages.range(call, ResumeToken.POSTS, request.getPageToken());
    Slice<Posting> page =
        read(
            call,
            request,
            stretch,
            List.of(PostingKind.SENT.key(author)),
            Command.TalkMessage.class);
    Set<String> visible = visibleRecipients(call, request.getGrant().getProfile().getName(), page);
    var response = ListMessagesResponse.newBuilder().setNextPageToken(stretch.token(page.next()));
    for (Posting sent : page.entries()) {
      response.addMessages(
          TalkMapping.encode(
              sent.index(), (Command.InTalk) sent.command(), name -> !visible.contains(name)));
    }
    return response.build();
  }

  /** Leaves out deleted users, and those who block the author. */
  private static Set<String> visibleRecipients(Call call, String author, Slice<Posting> page) {
    List<String> names =
        page.entries().stream()
            .flatMap(sent -> ((Command.InTalk) sent.command()).others().stream())
            .distinct()
            .toList();
    return Lists.partition(names, Queries.PROFILES_MAX).stream()
        .flatMap(batch -> call.ask(Reader.HOST, Queries.profiles(batch, author)).stream())
        .map(Profile::getName)
        .collect(Collectors.toSet());
  }

  private static Slice<Posting> read(
      Call call,
      ListRequest request,
      Stretch stretch,
      List<Long> lists,
      Class<? extends Command> kind) {
    PostingPage page = new PostingPage(lists, PageSize.of(request.getPageSize()));
    return call.ask(HOST, page.where(posting -> kind.isInstance(posting.command())).read(stretch));
  }

  private DocumentFile findDocument(Call call, FindDocumentRequest request) {
    check(call, request.getGrant());
    return call.commands(HOST, List.of(request.getIndex())).values().stream()
        .filter(command -> command.user().equals(request.getGrant().getProfile().getName()))
        .flatMap(command -> Picture.shownBy(command).stream())
        .filter(Picture::document)
        .skip(request.getPosition())
        .map(document -> DocumentFile.newBuilder().setFile(document.name()).build())
        .findFirst()
        .orElse(DocumentFile.getDefaultInstance());
  }
}
