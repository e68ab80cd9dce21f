package parley.frontend.v1.community;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.frontend.call.Audience;
import parley.frontend.call.InputRules;
import parley.frontend.call.Write;
import parley.frontend.error.ApiError;
import parley.frontend.loop.FrontendLoop;
import parley.frontend.pictures.HostPictures;
import parley.frontend.pictures.LogoFile;
import parley.frontend.pictures.PictureFile;
import parley.frontend.pictures.PictureTranscoder;
import parley.frontend.replicas.CommunityView;
import parley.frontend.replicas.Queries;
import parley.frontend.v1.pages.PostMapping;
import parley.frontend.v1.pictures.UploadedPictures;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.CallError;
import parley.frontend.v1.steps.NamedUser;
import parley.frontend.v1.steps.Rpc;
import parley.log.Asset;
import parley.log.Picture;
import parley.log.TokenScope;
import parley.proto.store.CommunityReply;
import parley.proto.store.CommunityRequest;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.GetLogoRequest;
import parley.proto.v1.GetNoticesRequest;
import parley.proto.v1.Logo;
import parley.proto.v1.Notices;
import parley.proto.v1.ParleyGrpc;
import parley.proto.v1.SetLogoRequest;
import parley.proto.v1.UpdateNoticesRequest;

/**
 * Reads and changes the community's logo and notices. The log holds the logo itself, so nothing
 * that deletes pictures needs an exception for it.
 */
public record AssetMethods(FrontendLoop loop, HostPictures files, PictureTranscoder transcoder) {
  public static final List<Rpc<AssetMethods>> CALLS =
      List.of(
          Rpc.of(
                  ParleyGrpc.getGetNoticesMethod(),
                  "GET /v1/community/notices",
                  AssetMethods::getNotices)
              .needs(TokenScope.ANY)
              .allow(Audience.ANYBODY),
          Rpc.of(
                  ParleyGrpc.getUpdateNoticesMethod(),
                  "PATCH /v1/community/notices",
                  AssetMethods::updateNotices)
              .allow(Audience.ADMINISTRATORS),
          Rpc.of(ParleyGrpc.getGetLogoMethod(), "GET /v1/community/logo", AssetMethods::getLogo)
              .needs(TokenScope.ANY)
              .allow(Audience.ANYBODY),
          Rpc.of(ParleyGrpc.getSetLogoMethod(), "PUT /v1/community/logo", AssetMethods::setLogo)
              .allow(Audience.ADMINISTRATORS));

  private static final Logger LOG = LoggerFactory.getLogger(AssetMethods.class);
  private static final int NOTICE_CHARS_MAX = 20_000;

  private Notices getNotices(Call call, GetNoticesRequest request) {
    CommunityView view = read(call, Asset.PRIVACY_NOTICE, Asset.LEGAL_NOTICE);
    Notices.Builder notices = Notices.newBuilder();
    view.asset(Asset.PRIVACY_NOTICE).map(AssetMethods::encode).ifPresent(notices::setPrivacy);
    view.asset(Asset.LEGAL_NOTICE).map(AssetMethods::encode).ifPresent(notices::setLegal);
    return notices.build();
  }

  private static Notices.Notice encode(CommunityReply.Asset notice) {
    return Notices.Notice.newBuilder()
        .setText(notice.getContent().toStringUtf8())
        .setUpdateTime(PostMapping.time(notice.getTimeMs()))
        .build();
  }

  private Notices updateNotices(Call call, UpdateNoticesRequest request) {
    ByteString privacy = checked("privacy", request.getPrivacy());
    ByteString legal = checked("legal", request.getLegal());
    if (request.hasPrivacy()) {
      replace(call, "privacy", Asset.PRIVACY_NOTICE, privacy);
    }
    if (request.hasLegal()) {
      replace(call, "legal", Asset.LEGAL_NOTICE, legal);
    }
    return getNotices(call, GetNoticesRequest.getDefaultInstance());
  }

  private static ByteString checked(String field, String text) {
    InputRules.checkChars(field, text, NOTICE_CHARS_MAX);
    // A leading zero would count as erased.
    return ByteString.copyFromUtf8(text.replace("\0", "").strip());
  }

  private Logo getLogo(Call call, GetLogoRequest request) {
    CommunityView view = read(call, Asset.LOGO);
    return view.asset(Asset.LOGO)
        .map(CommunityReply.Asset::getContent)
        .map(png ->
            Logo.newBuilder()
                .setPng(png)
                .setSize(LogoFile.side(png.asReadOnlyByteBuffer()))
                .setPath(logoPath(view))
                .build())
        .orElse(Logo.getDefaultInstance());
  }

  static String logoPath(CommunityView view) {
    return view.asset(Asset.LOGO).map(logo -> "/logo.png?v=" + logo.getIndex()).orElse("");
  }

  private Logo setLogo(Call call, SetLogoRequest request) {
    InputRules.checkIndexIfAny("picture", request.getPicture());
    replace(
        call,
        "picture",
        Asset.LOGO,
        request.getPicture() == 0 ? ByteString.EMPTY : transcode(call, request));
    return getLogo(call, GetLogoRequest.getDefaultInstance());
  }

  private ByteString transcode(Call call, SetLogoRequest request) {
    NamedUser user = call.user("user", request.getUser());
    Picture picture = UploadedPictures.findStill(call, user, "picture", request.getPicture());
    byte[] file =
        await(call, files.read(picture.name()))
            .orElseThrow(() -> CallError.noPicture("picture", user.name(), request.getPicture()));
    byte[] png =
        await(
            call,
            CompletableFuture.completedStage(file)
                .thenCompose(
                    it -> transcoder.transcodeLogo(PictureFile.large(it), Asset.BYTES_MAX)));
    return ByteString.copyFrom(png);
  }

  private <T> T await(Call call, CompletionStage<T> work) {
    return call.await(then ->
        work.whenCompleteAsync(
            (result, failure) -> {
              if (failure == null) {
                then.accept(result);
              } else {
                LOG.warn("A logo could not be prepared", failure);
                call.fail(
                    new ApiError(
                        ErrorReason.HOST_BUSY, "this host could not prepare the logo; try again"));
              }
            },
            loop));
  }

  /** Writes nothing if the content stays the same, so a notice keeps its date. */
  private static void replace(Call call, String field, Asset kind, ByteString content) {
    if (!read(call, kind)
        .asset(kind)
        .map(CommunityReply.Asset::getContent)
        .orElse(ByteString.EMPTY)
        .equals(content)) {
      call.submit(Write.of(kind.set(content)).sizedBy(field)).asAdministrator().check();
    }
  }

  private static CommunityView read(Call call, Asset... kinds) {
    call.sync();
    CommunityRequest.Builder request = CommunityRequest.newBuilder();
    List.of(kinds).forEach(kind -> request.addAssets(kind.ordinal()));
    return call.ask(Queries.community(request));
  }
}
