/**
 * Converts the videos and sound files that users upload. The input is an original on this host's
 * disk, and the output an MP4 file with a preview picture. The hosts store it, and the log names
 * it. Start with {@link parley.frontend.clips.ConversionQueue}.
 */
package parley.frontend.clips;
