/**
 * The methods of {@code parley.v1} that upload, describe and delete pictures.
 *
 * <p>Files enter in pieces. They leave for the hosts' disks, drawn anew by {@code
 * parley.frontend.pictures}, and commands name them in the log. Begin with {@link
 * parley.frontend.v1.pictures.PictureUpload}. Posts and profiles find their pictures through {@link
 * parley.frontend.v1.pictures.UploadedPictures}.
 */
package parley.frontend.v1.pictures;
