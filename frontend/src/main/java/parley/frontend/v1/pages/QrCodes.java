package parley.frontend.v1.pages;

import com.google.protobuf.ByteString;
import io.nayuki.qrcodegen.QrCode;
import parley.proto.v1.EncodeQrCodesResponse;

/**
 * Converts texts to the QR codes of responses. Short texts only, because the loop does the work.
 */
public final class QrCodes {
  private QrCodes() {}

  /** Encodes at most 2,331 bytes. */
  public static EncodeQrCodesResponse.Matrix encode(ByteString text) {
    QrCode code = QrCode.encodeBinary(text.toByteArray(), QrCode.Ecc.MEDIUM);
    EncodeQrCodesResponse.Matrix.Builder matrix = EncodeQrCodesResponse.Matrix.newBuilder();
    for (int y = 0; y < code.size; y++) {
      StringBuilder row = new StringBuilder(code.size);
      for (int x = 0; x < code.size; x++) {
        row.append(code.getModule(x, y) ? '1' : '0');
      }
      matrix.addRows(row.toString());
    }
    return matrix.build();
  }
}
