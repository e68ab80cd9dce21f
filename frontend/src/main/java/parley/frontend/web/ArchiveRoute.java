package parley.frontend.web;

import com.google.protobuf.ByteString;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.archive.Archive;
import parley.frontend.archive.FormerMemberArchive;
import parley.frontend.archive.MemberArchive;
import parley.frontend.error.ApiError;
import parley.frontend.error.Bugs;
import parley.frontend.i18n.Language;
import parley.frontend.loop.Platform;
import parley.frontend.pictures.PictureSource;
import parley.log.TokenScope;
import parley.proto.archive.FormerMembersGrpc;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.ListTokensRequest;
import parley.proto.v1.ListTokensResponse;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.SignInRequest;

/**
 * Streams the archive of a member, or that of a former member for the fields of a {@link
 * SignInRequest}. The token may be a field of a form, because browsers stream the answer to a form
 * to disk. Each download has a thread, which waits while the client does not read.
 */
final class ArchiveRoute implements Router.Handler {
  static final String ROUTE = "POST /v1/users/{user}/archive";

  private static final Logger LOG = LoggerFactory.getLogger(ArchiveRoute.class);
  private static final int DOWNLOADS_MAX = 4;
  private static final int CHUNK_BYTES = 64 << 10;

  /** Unlike the usual policy, it lets the page receive the answer in a frame. */
  private static final String POLICY = "default-src 'none'";

  private final BlockingHandlers threads;
  private final PictureSource pictures;
  private final LongSupplier clusterMs;

  ArchiveRoute(Platform platform, PictureSource pictures, LongSupplier clusterMs) {
    this.threads = new BlockingHandlers(platform, "archive", DOWNLOADS_MAX, 0);
    this.pictures = pictures;
    this.clusterMs = clusterMs;
  }

  @Override
  public CompletionStage<Response> answer(Request request) {
    SignInRequest credentials =
        SignInRequest.newBuilder()
            .setPassword(bodyField(request, "password"))
            .setTicket(bodyField(request, "ticket"))
            .setCode(bodyField(request, "code"))
            .setPasskey(bodyField(request, "passkey"))
            .build();
    boolean isMember = credentials.equals(SignInRequest.getDefaultInstance());
    return (isMember ? forMember(request) : forFormerMember(request, credentials))
        .exceptionally(Errors::answer)
        .thenApply(response -> response.with(Web.POLICY, POLICY));
  }

  /** A secret in the query would end up in the logs of proxies. */
  private static String bodyField(Request request, String name) {
    return request.bodyFields().stream()
        .filter(field -> field.getKey().equals(name) && !field.getValue().isEmpty())
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse("");
  }

  private CompletionStage<Response> forFormerMember(Request request, SignInRequest credentials) {
    return request
        .call(
            FormerMembersGrpc.getAuthorizeMethod(),
            credentials.toBuilder().setName(request.part("user")).build())
        .thenCompose(grant ->
            start(
                request,
                grant.getProfile().getName(),
                waiter ->
                    new FormerMemberArchive(new ArchiveReads(request, waiter, pictures), grant)));
  }

  private CompletionStage<Response> forMember(Request request) {
    Metadata headers = new Metadata();
    headers.put(HttpRequestCalls.FEATURES, "groups");
    request
        .value(Request.TOKEN)
        .ifPresent(token -> headers.put(HttpRequestCalls.AUTHORIZATION, "Bearer " + token));
    Request asMember = request.withHeaders(headers).withScope(TokenScope.ACCOUNT);
    String name = request.part("user");
    String domain = request.origin().replaceFirst("^https?://", "");
    return asMember
        .call(
            ParleyGrpc.getListTokensMethod(), ListTokensRequest.newBuilder().setName(name).build())
        .thenAccept(tokens -> requireOwnToken(name, tokens))
        .thenCompose(authorized ->
            start(
                request,
                name,
                waiter ->
                    new MemberArchive(new ArchiveReads(asMember, waiter, pictures), name, domain)));
  }

  /** Refuses operators, and users without a password. */
  private static void requireOwnToken(String name, ListTokensResponse tokens) {
    if (tokens.getTokensList().stream().noneMatch(ListTokensResponse.Token::getCurrent)) {
      throw new ApiError(
              ErrorReason.WRONG_USER,
              "only '{name}' can download this archive: sign in as this user",
              name)
          .toGrpc();
    }
  }

  private CompletionStage<Response> start(
      Request request, String name, Function<BlockingHandlers.Waiter, Archive> archive) {
    // Browsers may know newer zones than this JVM. The archive names the one that it uses.
    ZoneId zone =
        ZoneId.of(
            request
                .value("time_zone")
                .filter(ZoneId.getAvailableZoneIds()::contains)
                .orElse("UTC"));
    ZonedDateTime now = Instant.ofEpochMilli(clusterMs.getAsLong()).atZone(zone);
    Language language =
        request.value("language").flatMap(Language::find).orElseGet(request::language);
    Transfer transfer = new Transfer("parley-%s-%s.zip".formatted(name, now.toLocalDate()));
    threads
        .run(
            request,
            waiter -> {
              try {
                archive
                    .apply(waiter)
                    .writeTo(
                        new BufferedOutputStream(transfer.body(waiter), CHUNK_BYTES),
                        now,
                        language);
                return transfer.head;
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            })
        .whenComplete((head, failure) -> transfer.end(failure));
    return transfer.response;
  }

  /**
   * The response begins with its first chunk, so that an earlier failure still gets an error
   * status.
   */
  private static final class Transfer {
    private final CompletableFuture<Response> response = new CompletableFuture<>();
    private final CompletableFuture<Response.Outlet> client = new CompletableFuture<>();
    private final Response head;

    Transfer(String fileName) {
      head =
          Response.live(Response.FILE_TYPE, client::complete)
              .with("content-disposition", DocumentAnswer.disposition(fileName));
    }

    OutputStream body(BlockingHandlers.Waiter waiter) {
      return new OutputStream() {
        @Override
        public void write(int value) {
          write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
          ByteString chunk = ByteString.copyFrom(bytes, offset, length);
          waiter.await(() -> send(chunk));
        }
      };
    }

    private CompletionStage<Void> send(ByteString chunk) {
      response.complete(head);
      return client.thenCompose(outlet -> {
        CompletableFuture<Void> writable = new CompletableFuture<>();
        outlet.send(chunk, () -> writable.complete(null));
        return writable;
      });
    }

    void end(Throwable failure) {
      if (failure != null && !response.completeExceptionally(failure)) {
        if (failure instanceof StatusRuntimeException) {
          LOG.info("The download of an archive is aborted: {}", failure.getMessage());
        } else {
          Bugs.report("The download of an archive", failure);
        }
      }
      var _ = client.thenAccept(failure == null ? Response.Outlet::end : Response.Outlet::abort);
    }
  }
}
