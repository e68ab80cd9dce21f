package parley.frontend.v1.community;

import com.google.protobuf.ByteString;
import java.util.List;
import parley.frontend.call.InputRules;
import parley.frontend.call.InvalidInput;
import parley.frontend.v1.pages.QrCodes;
import parley.frontend.v1.steps.Call;
import parley.frontend.v1.steps.Rpc;
import parley.log.TokenScope;
import parley.proto.v1.EncodeQrCodesRequest;
import parley.proto.v1.EncodeQrCodesResponse;
import parley.proto.v1.ParleyGrpc;

/**
 * Answers EncodeQrCodes. The texts are secret links, so they come in the body, and no error repeats
 * one.
 */
public final class QrCodeMethod {
  public static final List<Rpc<QrCodeMethod>> CALLS =
      List.of(
          Rpc.of(ParleyGrpc.getEncodeQrCodesMethod(), "POST /v1/qr-codes", QrCodeMethod::encode)
              .needs(TokenScope.ACCOUNT));

  /** Small, because the loop does the encoding. */
  private static final int TEXTS_MAX = 10;

  /** Fits a link with the longest domain name. */
  private static final int TEXT_BYTES_MAX = 320;

  private EncodeQrCodesResponse encode(Call call, EncodeQrCodesRequest request) {
    CommunityReader.requireInviter(call);
    InputRules.checkCount("texts", request.getTextsCount(), TEXTS_MAX, "texts", "for one call");
    EncodeQrCodesResponse.Builder response = EncodeQrCodesResponse.newBuilder();
    for (ByteString text : request.getTextsList().asByteStringList()) {
      if (text.size() > TEXT_BYTES_MAX) {
        throw new InvalidInput(
            "texts",
            "one of the texts has %d bytes, and the limit is %d"
                .formatted(text.size(), TEXT_BYTES_MAX));
      }
      response.addCodes(QrCodes.encode(text));
    }
    return response.build();
  }
}
