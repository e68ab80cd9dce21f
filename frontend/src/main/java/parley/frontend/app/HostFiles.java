package parley.frontend.app;

import java.nio.file.Path;
import parley.common.host.PictureFolder;
import parley.frontend.clips.ClipConverter;

/**
 * A frontend's access to users' files on its own host.
 *
 * @param pictures the folder in which the timeline service keeps all stored files
 * @param uploads the folder for the originals of clips. The frontend deletes it at its start
 */
public record HostFiles(PictureFolder pictures, Path uploads, ClipConverter converter) {}
