import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.GroupsApi;
import org.openapitools.client.api.MediaApi;
import org.openapitools.client.api.PostsApi;
import org.openapitools.client.api.SignInApi;
import org.openapitools.client.model.CreateGroupBody;
import org.openapitools.client.model.CreateGroupPostBody;
import org.openapitools.client.model.CreatePostRequest;
import org.openapitools.client.model.CreatePostRequestShownPicture;
import org.openapitools.client.model.Picture;
import org.openapitools.client.model.Post;
import org.openapitools.client.model.SignInBody;

/** Uses a generated client. GeneratedClientTest passes an origin, a name, a password and a photo. */
void main(String[] args) throws ApiException {
  String name = args[1];
  ApiClient client = new ApiClient().setBasePath(args[0]);
  client.setBearerToken(new SignInApi(client).signIn(name, new SignInBody().password(args[2])).getToken());

  GroupsApi groups = new GroupsApi(client);
  groups.createGroup(new CreateGroupBody().group("choir"));
  Picture picture = new MediaApi(client).addPicture(name, new File(args[3]), "A photo", null);

  PostsApi posts = new PostsApi(client);
  CreateGroupPostBody body =
      new CreateGroupPostBody()
          .post(
              new CreatePostRequest()
                  .author(name)
                  .text("Hello, choir")
                  .addPicturesItem(new CreatePostRequestShownPicture().id(picture.getId())));
  String index = posts.createGroupPost("choir", "groups", body, "first").getIndex();
  String again = posts.createGroupPost("choir", "groups", body, "first").getIndex();
  IO.println("repeated: " + (again.equals(index) ? "the same post" : "a second post"));

  Post post = posts.getPost(index, null, "groups");
  IO.println(
      "read: %s wrote '%s' in %s, with %d picture; %s may reply"
          .formatted(post.getAuthor(), post.getText(), post.getGroup(), post.getPictures().size(), post.getReplyPolicy()));
  List<Post> page =
      groups
          .listGroupPosts("choir", "groups", null, null, null, 20, null, null, null, null, null, null, null, null, null)
          .getPosts();
  IO.println("listed: " + page.stream().map(Post::getText).toList());

  IO.println("without the header: " + status(client, index, null));
  IO.println("without the token: " + status(new ApiClient().setBasePath(args[0]), index, "groups"));
}

int status(ApiClient client, String index, String features) {
  try {
    new PostsApi(client).getPost(index, null, features);
    return 200;
  } catch (ApiException refusal) {
    return refusal.getCode();
  }
}
