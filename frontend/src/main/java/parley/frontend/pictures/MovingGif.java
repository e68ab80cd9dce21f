package parley.frontend.pictures;

import java.awt.AlphaComposite;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.ImageWriter;
import javax.imageio.metadata.IIOMetadata;
import javax.imageio.metadata.IIOMetadataNode;
import javax.imageio.stream.MemoryCacheImageOutputStream;
import parley.proto.v1.ErrorReason;

/**
 * Writes a GIF of several pictures anew, so that it still moves, and chooses the one that stands
 * for it in lists. This is the first picture, unless a later one has more than twice its contrast:
 * many GIFs begin with black.
 */
final class MovingGif {
  /** The side of the small pictures whose contrast is compared. */
  private static final int SAMPLE = 16;

  private final BufferedImage canvas;
  private BufferedImage still;
  private double contrast = -1;

  private MovingGif(PictureSize size) {
    canvas = new BufferedImage(size.width(), size.height(), BufferedImage.TYPE_INT_ARGB);
  }

  static TranscodedPicture transcode(BareFile file) throws UnreadablePictureException {
    ByteBuffer header = ByteBuffer.wrap(file.bytes()).order(ByteOrder.LITTLE_ENDIAN);
    PictureSize size = new PictureSize(header.getShort(6) & 0xffff, header.getShort(8) & 0xffff);
    checkSize(size);
    MovingGif gif = new MovingGif(size);
    byte[] large = PixelReader.decode(file, gif::write);
    byte[] both = PictureFile.join(Drawing.small(gif.still), large);
    if (both.length > PictureFile.BYTES_MAX) {
      throw tooLarge();
    }
    return new TranscodedPicture(both, size.width(), size.height(), BlurHash.of(gif.still), true);
  }

  private static void checkSize(PictureSize size) throws UnreadablePictureException {
    if (!size.large().equals(size)) {
      throw tooLarge();
    }
  }

  private static UnreadablePictureException tooLarge() {
    return new UnreadablePictureException(
        ErrorReason.PICTURE_TOO_LARGE,
        "a GIF that moves can have up to 4 million pixels and 8 MB; send a smaller one");
  }

  private byte[] write(ImageReader reader) throws IOException {
    ImageWriter writer = ImageIO.getImageWriter(reader);
    ByteArrayOutputStream gif = new ByteArrayOutputStream();
    try (MemoryCacheImageOutputStream output = new MemoryCacheImageOutputStream(gif)) {
      writer.setOutput(output);
      writer.prepareWriteSequence(reader.getStreamMetadata());
      for (int i = 0; i < reader.getNumImages(true); i++) {
        checkSize(new PictureSize(reader.getWidth(i), reader.getHeight(i)));
        IIOImage picture = reader.readAll(i, null);
        writer.writeToSequence(picture, null);
        show((BufferedImage) picture.getRenderedImage(), picture.getMetadata());
      }
      writer.endWriteSequence();
    } finally {
      writer.dispose();
    }
    return gif.toByteArray();
  }

  /** Draws the next picture over the earlier ones, as a browser does. */
  private void show(BufferedImage picture, IIOMetadata metadata) {
    int x = Integer.parseInt(read(metadata, "ImageDescriptor", "imageLeftPosition"));
    int y = Integer.parseInt(read(metadata, "ImageDescriptor", "imageTopPosition"));
    String disposal = read(metadata, "GraphicControlExtension", "disposalMethod");
    BufferedImage before = disposal.equals("restoreToPrevious") ? copy(canvas) : null;
    Graphics2D graphics = canvas.createGraphics();
    graphics.drawImage(picture, x, y, null);
    compare();
    if (disposal.equals("restoreToBackgroundColor")) {
      graphics.setComposite(AlphaComposite.Clear);
      graphics.fillRect(x, y, picture.getWidth(), picture.getHeight());
    } else if (before != null) {
      before.copyData(canvas.getRaster());
    }
    graphics.dispose();
  }

  private static String read(IIOMetadata metadata, String element, String attribute) {
    IIOMetadataNode root =
        (IIOMetadataNode) metadata.getAsTree(metadata.getNativeMetadataFormatName());
    return ((IIOMetadataNode) root.getElementsByTagName(element).item(0)).getAttribute(attribute);
  }

  private static BufferedImage copy(BufferedImage pixels) {
    return new BufferedImage(pixels.getColorModel(), pixels.copyData(null), false, null);
  }

  private void compare() {
    BufferedImage sample =
        Shrinker.shrink(
            canvas,
            new PictureSize(
                Math.min(SAMPLE, canvas.getWidth()), Math.min(SAMPLE, canvas.getHeight())));
    double other =
        contrast(
            sample.getRGB(0, 0, sample.getWidth(), sample.getHeight(), null, 0, sample.getWidth()));
    if (other > 2 * contrast) {
      contrast = other;
      still = copy(canvas);
    }
  }

  /** Returns the standard deviation of the brightness, on a ground of medium gray. */
  private static double contrast(int[] pixels) {
    double sum = 0;
    double squares = 0;
    for (int pixel : pixels) {
      double light = ((pixel >> 16 & 0xff) + (pixel >> 8 & 0xff) + (pixel & 0xff)) / 3.0 - 0x80;
      double seen = light * (pixel >>> 24);
      sum += seen;
      squares += seen * seen;
    }
    double mean = sum / pixels.length;
    return Math.sqrt(Math.max(0, squares / pixels.length - mean * mean));
  }
}
