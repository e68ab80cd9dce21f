package parley.frontend.pictures;

/**
 * A picture that Parley has drawn itself.
 *
 * @param file see {@link PictureFile}
 * @param width the width of the large picture, in pixels
 * @param height the height of the large picture, in pixels
 * @param blurhash see {@link BlurHash}
 * @param animated whether the large picture moves
 */
public record TranscodedPicture(
    byte[] file, int width, int height, String blurhash, boolean animated) {}
