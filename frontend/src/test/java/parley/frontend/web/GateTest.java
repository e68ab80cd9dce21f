package parley.frontend.web;

import static org.assertj.core.api.Assertions.assertThat;
import static parley.frontend.fake.Simulation.runUntil;
import static parley.frontend.fake.Simulation.runUntilAsserted;

import com.google.common.io.Resources;
import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.stub.ClientCalls;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import parley.frontend.fake.Browser;
import parley.frontend.fake.ClientStream;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakeStore;
import parley.frontend.fake.IdleMeter;
import parley.frontend.fake.ManualPlatform;
import parley.frontend.fake.ParleyClient;
import parley.frontend.fake.Photos;
import parley.frontend.fake.StreamedBody;
import parley.frontend.fake.TestClient;
import parley.frontend.loop.Congestion;
import parley.frontend.mastodon.MastodonApi;
import parley.frontend.v1.ParleyService;
import parley.log.Command;
import parley.log.CommunitySettings.Joiners;
import parley.log.Standing;
import parley.proto.hw2.MessengerServerGrpc;
import parley.proto.v1.Cluster;
import parley.proto.v1.ParleyGrpc;
import parley.testing.Sampled;

/**
 * Knocks at each door of a frontend as each kind of caller: every route of the HTTP port, and every
 * method of gRPC. A door that the tables do not know fails the build, because its author has to say
 * who gets in.
 */
class GateTest {
  private static final String FILE = "0".repeat(64);

  /** A form whose file is no picture, so that only the gate comes before its refusal. */
  private static final String FORM =
      "--b\r\n"
          + "content-disposition: form-data; name=\"file\"; filename=\"a\"\r\n\r\n"
          + "text\r\n"
          + "--b--\r\n";

  /**
   * Five statuses, the route, and what it needs of a query or a body. The first status is for a
   * stranger in an open community. The others are for a closed one: a stranger, a user who waits, a
   * member, and an administrator. Callers with a token act in their own name, and others in Ann's.
   * NAME and POST stand for this name and its post. FORM sends a file, and JSON asks for no page.
   *
   * <p>401 asks to sign in, and 403 needs another standing. 422 is for what Parley lacks. 400 and
   * 404 come from behind the gate, if the request has not all that it needs.
   */
  private static final String DOORS =
      """
      200 200 200 200 200 GET /livez
      200 200 200 200 200 GET /readyz
      200 200 200 200 200 GET /metrics
      200 200 200 200 200 POST /v1/users {"name":"newNAME","password":"12345678"}
      200 401 403 200 200 GET /v1/users
      200 401 403 200 200 GET /v1/users:batchGet ?names=NAME
      200 401 403 200 200 GET /v1/users/{name}
      401 401 403 200 200 PATCH /v1/users/{name}
      401 401 200 200 200 DELETE /v1/users/{name}
      401 401 401 401 401 POST /v1/users/{name}/tokens {"password":"wrong"}
      401 401 401 401 401 POST /v1/tokens {"name":"NAME","password":"wrong"}
      412 412 412 412 412 POST /v1/passkey-challenges
      401 401 200 200 200 GET /v1/users/{user}/second-factors
      401 401 403 403 200 DELETE /v1/users/{user}/second-factors
      401 401 403 200 200 POST /v1/users/{user}/authenticator-secrets
      401 401 403 400 400 PUT /v1/users/{user}/authenticator {"secret":"GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ"}
      401 401 403 200 200 DELETE /v1/users/{user}/authenticator
      401 401 403 412 412 POST /v1/users/{user}/recovery-codes
      401 401 403 200 200 POST /v1/users/{user}/script-tokens {"label":"x","access":"READ"}
      401 401 401 401 401 POST /hooks/{token} {"text":"x"}
      401 401 401 401 401 GET /hooks/{token}/calendar.ics
      401 401 403 412 412 POST /v1/users/{user}/passkey-options
      401 401 403 412 412 POST /v1/users/{user}/passkeys {"label":"x"}
      401 401 403 404 404 PATCH /v1/users/{user}/passkeys/{id} {"label":"x"}
      401 401 403 404 404 DELETE /v1/users/{user}/passkeys/{id}
      401 401 403 200 200 GET /v1/users/{name}/tokens
      401 401 403 200 200 POST /v1/users/{user}/archive
      401 401 200 200 200 DELETE /v1/users/{name}/tokens
      401 401 404 404 404 DELETE /v1/users/{name}/tokens/{tokenId}
      401 401 403 412 412 PUT /v1/users/{user}/push
      401 401 403 404 404 GET /v1/users/{user}/push
      401 401 403 200 200 DELETE /v1/users/{user}/push
      401 401 403 403 400 POST /v1/push-key
      401 401 401 401 401 PUT /v1/users/{name}/password {"oldPassword":"wrong","newPassword":"12345678"}
      401 401 403 200 200 PUT /v1/users/{follower}/followees/{followee}
      401 401 403 200 200 DELETE /v1/users/{follower}/followees/{followee}
      200 401 403 200 200 GET /v1/users/{user}/followees
      200 401 403 200 200 GET /v1/users/{user}/followers
      401 401 403 200 200 DELETE /v1/users/{user}/followers/{follower}
      401 401 403 200 200 PUT /v1/users/{user}/locked
      401 401 403 200 200 GET /v1/users/{user}/followRequests
      401 401 403 200 200 PUT /v1/users/{user}/followRequests/{follower}
      401 401 403 200 200 DELETE /v1/users/{user}/followRequests/{follower}
      401 401 403 200 200 POST /v1/users/{author}/posts {"text":"x","requestId":"1"}
      401 401 403 200 200 POST /v1/users/{author}/posts:stream {"opening":{"writer":7}}
      401 401 403 412 412 POST /v1/users/{author}/followers-posts {"text":"x","requestId":"2"}
      401 401 403 400 400 POST /v1/users/{user}/pictures
      401 401 403 404 404 GET /v1/users/{user}/pictures/{id}
      401 401 403 404 404 PATCH /v1/users/{user}/pictures/{id}
      403 401 403 403 404 DELETE /v1/pictures/{name}
      401 401 403 400 400 POST /v1/users/{user}/clips
      401 401 403 404 404 DELETE /v1/users/{user}/clips/{id}
      401 401 403 400 400 POST /v1/users/{user}/documents ?name=a.pdf
      404 401 403 404 404 GET /v1/posts/{index}/documents/{position}
      200 401 403 200 200 GET /v1/users/{author}/posts
      401 401 403 200 200 DELETE /v1/users/{author}/posts/{index}
      401 401 403 200 200 PUT /v1/users/{author}/posts/{index} {"text":"x"}
      200 401 403 200 200 GET /v1/announcements
      401 401 403 404 404 GET /v1/users/{author}/posts/{index}/receipts
      401 401 403 200 200 PUT /v1/users/{user}/reactions/{reaction}/{index}
      401 401 403 200 200 DELETE /v1/users/{user}/reactions/{reaction}/{index}
      200 401 403 200 200 GET /v1/users/{user}/reactions/{reaction}
      401 401 403 200 200 GET /v1/users/{user}/notifications
      200 401 403 200 200 GET /api/v1/preferences
      200 401 403 200 200 GET /api/v1/filters
      200 401 403 200 200 GET /api/v2/filters
      401 401 403 200 200 GET /v1/users/{user}/filters
      401 401 403 200 200 POST /v1/users/{user}/filters {"requestId":"1","change":{"title":"x","contexts":["HOME"]}}
      401 401 403 200 200 PUT /v1/users/{user}/muted-threads/{index}
      401 401 403 200 200 DELETE /v1/users/{user}/muted-threads/{index}
      401 401 403 200 200 PUT /v1/posts/{index}/pin {"user":"NAME"}
      401 401 403 200 200 DELETE /v1/posts/{index}/pin ?user=NAME
      200 401 403 200 200 GET /v1/pins/{owner}
      401 401 403 200 200 GET /v1/users/{user}/preferences
      401 401 403 200 200 PATCH /v1/users/{user}/preferences
      401 401 403 200 200 GET /v1/users/{user}/email
      401 401 403 200 200 PATCH /v1/users/{user}/email
      401 401 403 200 200 DELETE /v1/users/{user}/email
      401 401 403 412 412 PUT /v1/users/{user}/email {"code":"12345678"}
      401 401 403 400 400 POST /v1/users/{user}/email/verification {"address":"a@example.org"}
      401 401 403 200 200 DELETE /v1/users/{user}/email/verification
      412 412 412 412 412 POST /v1/password-resets {"account":"ann"}
      401 401 403 200 200 GET /v1/users/{user}/relationships ?ids=1
      401 401 403 200 200 PATCH /v1/users/{user}/relationships/{other} {"note":"x"}
      401 401 403 200 200 POST /api/v1/filters {"phrase":"x","context":["home"]}
      401 401 403 200 200 POST /api/v2/filters {"title":"x","context":["home"]}
      401 401 403 200 200 POST /api/v1/statuses/{id}/mute
      401 401 403 200 200 POST /api/v1/accounts/{id}/note
      401 401 403 404 404 PATCH /v1/users/{user}/filters/{id}
      401 401 403 404 404 DELETE /v1/users/{user}/filters/{id}
      401 401 403 404 404 GET /api/v1/filters/{id}
      401 401 403 404 404 PUT /api/v1/filters/{id}
      401 401 403 404 404 PATCH /api/v1/filters/{id}
      401 401 403 404 404 DELETE /api/v1/filters/{id}
      401 401 403 404 404 GET /api/v2/filters/{id}
      401 401 403 404 404 PUT /api/v2/filters/{id}
      401 401 403 404 404 PATCH /api/v2/filters/{id}
      401 401 403 404 404 DELETE /api/v2/filters/{id}
      401 401 403 404 404 GET /api/v2/filters/keywords/{id}
      401 401 403 404 404 PUT /api/v2/filters/keywords/{id}
      401 401 403 404 404 PATCH /api/v2/filters/keywords/{id}
      401 401 403 404 404 DELETE /api/v2/filters/keywords/{id}
      401 401 403 404 404 GET /api/v2/filters/statuses/{id}
      401 401 403 404 404 DELETE /api/v2/filters/statuses/{id}
      401 401 403 404 404 GET /api/v2/filters/{id}/keywords
      401 401 403 404 404 POST /api/v2/filters/{id}/keywords
      401 401 403 404 404 GET /api/v2/filters/{id}/statuses
      401 401 403 404 404 POST /api/v2/filters/{id}/statuses
      401 401 403 200 200 PUT /v1/users/{user}/muted/{muted}
      401 401 403 200 200 DELETE /v1/users/{user}/muted/{muted}
      401 401 403 200 200 GET /v1/users/{user}/muted
      200 401 403 200 200 GET /v1/posts
      200 401 403 200 200 GET /v1/posts:search ?query=tea
      200 401 403 200 200 GET /v1/posts/{index}
      200 401 403 200 200 GET /v1/posts:batchGet
      200 401 403 200 200 GET /v1/posts/{index}/thread
      404 401 403 404 404 GET /v1/posts/{index}/poll
      404 401 403 404 404 GET /v1/posts/{index}/event.ics
      401 401 403 404 404 POST /v1/posts/{index}/poll/votes {"user":"NAME","choices":[0]}
      401 401 403 404 404 PUT /v1/posts/{index}/sheet/answers/{user} {"choices":[0]}
      401 401 403 404 404 GET /v1/posts/{index}/sheet/answers ?user=NAME
      401 401 403 404 404 PATCH /v1/posts/{index}/sheet {"user":"NAME","end":true}
      401 401 403 200 200 GET /v1/users/{user}/answer-names
      401 401 403 200 200 DELETE /v1/users/{user}/answer-names/{id}
      400 401 403 400 400 POST /v1/series {"post":{"author":"NAME","requestId":"a"}}
      401 401 403 404 404 GET /v1/users/{user}/series/{id}
      401 401 403 404 404 PATCH /v1/users/{user}/series/{id} {"number":0,"skipped":true}
      401 401 403 200 200 GET /v1/users/{user}/series
      401 401 403 404 404 POST /v1/users/{user}/series/{id}/absences {"firstDay":"2090-01-01","lastDay":"2090-01-01"}
      401 401 403 404 404 GET /v1/users/{user}/series/{id}/answers
      401 401 403 404 404 DELETE /v1/users/{user}/series/{id}
      401 401 403 404 404 POST /v1/posts/{index}/sheet/reminders {"user":"NAME"}
      401 401 403 404 404 POST /v1/posts/{index}/sheet/removals {"user":"NAME","answer":1}
      404 401 403 404 404 GET /api/v1/polls/{id}
      401 401 403 404 404 POST /api/v1/polls/{id}/votes {"choices":[0]}
      200 401 403 200 200 GET /v1/posts/{index}/reactions/{reaction}
      200 401 403 200 200 GET /v1/posts/{index}/quotes
      401 401 403 404 404 DELETE /v1/users/{user}/quotes/{index}
      401 401 403 200 200 PATCH /v1/users/{author}/posts/{index}/policy {}
      401 401 403 200 200 GET /v1/users/{user}/reply-rules/{index}
      401 401 403 403 200 PUT /v1/posts/{index}/closure {"reopen":true}
      401 401 403 200 200 GET /v1/users/{user}/home
      401 401 403 200 200 PUT /v1/users/{user}/home/read {"index":1}
      401 401 403 200 200 GET /v1/users/{user}/home/events
      401 401 403 200 200 GET /v1/users/{user}/lists
      401 401 403 200 200 POST /v1/users/{user}/lists {"title":"x","requestId":"1"}
      401 401 403 404 404 GET /v1/users/{user}/lists/{id}
      401 401 403 404 404 PATCH /v1/users/{user}/lists/{id}
      401 401 403 404 404 DELETE /v1/users/{user}/lists/{id}
      401 401 403 200 200 GET /v1/users/{user}/tags
      401 401 403 200 200 GET /v1/users/{user}/tags/{tag}
      401 401 403 200 200 PUT /v1/users/{user}/tags/{tag}
      401 401 403 200 200 DELETE /v1/users/{user}/tags/{tag}
      401 401 403 200 200 GET /v1/users/{user}/talks
      401 401 403 404 404 GET /v1/users/{user}/talks/{talk}
      401 401 403 404 404 DELETE /v1/users/{user}/talks/{talk}
      401 401 403 404 404 POST /v1/users/{user}/talks/{talk}/hide
      200 401 403 200 200 GET /v1/tags:history ?tags=tea
      200 401 403 200 200 GET /v1/tags:trending
      401 401 403 404 404 POST /v1/users/{author}/messages {"talk":1,"requestId":"1"}
      401 401 403 404 404 DELETE /v1/users/{author}/messages/{index}
      401 401 403 200 200 POST /v1/groups {"group":"ofNAME"}
      200 401 403 200 200 GET /v1/groups
      200 401 403 200 200 GET /v1/groups/{group}
      401 401 403 403 200 PATCH /v1/groups/{group} {"about":"x"}
      401 401 403 200 200 POST /v1/groups/{group}/members
      403 401 403 403 200 GET /v1/groups/{group}/members
      401 401 403 403 200 PUT /v1/groups/{group}/members/{member}
      401 401 403 200 200 DELETE /v1/groups/{group}/members/{member}
      401 401 403 403 403 PATCH /v1/groups/{group}/choices
      401 401 403 412 412 POST /v1/groups/{group}/posts {"post":{"author":"NAME","requestId":"1"}}
      401 401 403 403 403 GET /v1/groups/{group}/posts ?features=groups
      200 401 403 200 200 GET /v1/pending-deletions
      401 401 403 403 200 DELETE /v1/pending-deletions/{name}
      401 401 403 403 200 DELETE /v1/groups/{group}
      200 200 200 200 200 GET /v1/cluster
      200 200 200 200 200 GET /v1/community ?invitation=x
      401 401 403 403 200 PATCH /v1/community {"about":"Tea"}
      401 401 403 403 200 GET /v1/community/deeds
      200 200 200 200 200 GET /v1/community/notices
      401 401 403 403 200 PATCH /v1/community/notices {}
      200 200 200 200 200 GET /v1/community/logo
      401 401 403 403 200 PUT /v1/community/logo {}
      303 303 303 303 303 GET /logo.png
      200 200 200 200 200 GET /v1/retention
      401 401 403 403 200 GET /v1/retention/preview ?days=30
      401 401 403 403 200 PUT /v1/retention {"days":30}
      401 401 403 403 200 POST /v1/retention/resume {}
      401 401 403 403 412 POST /v1/restore/sign-out {}
      401 401 403 403 200 PUT /v1/users/{name}/standing {"standing":"MEMBER"}
      401 401 403 403 200 PUT /v1/users/{name}/staff {"staff":false}
      401 401 403 403 200 POST /v1/invitations
      401 401 403 403 412 POST /v1/mail/invitations {"invitees":[{"address":"a@example.org"}]}
      401 401 403 403 200 GET /v1/invitations
      401 401 403 403 404 DELETE /v1/invitations/{index}
      401 401 403 403 404 GET /v1/invitations/{index}/links
      401 401 403 403 404 DELETE /v1/invitations/{index}/links/{number}
      401 401 403 403 200 POST /v1/qr-codes
      401 401 403 200 200 PUT /v1/users/{user}/blocked/{blocked}
      401 401 403 200 200 DELETE /v1/users/{user}/blocked/{blocked}
      401 401 403 200 200 GET /v1/users/{user}/blocked
      401 401 403 200 200 POST /v1/reports {"user":"NAME","about":"bob"}
      401 401 403 403 200 GET /v1/reports
      401 401 403 403 404 DELETE /v1/reports/{index}
      404 404 404 404 404 GET /media/{name}
      404 404 404 404 404 GET /media/{name}/small
      404 404 404 404 404 GET /media/own/{key}/{name}
      404 404 404 404 404 GET /media/own/{key}/{name}/small
      200 200 200 200 200 GET /avatars/{name}
      200 200 200 200 200 GET /
      200 200 200 200 200 GET /@{name}
      200 200 200 200 200 GET /@{name}/{index}
      200 200 200 200 200 GET /posts/{index}
      200 200 200 200 200 GET /public
      200 200 200 200 200 GET /search
      200 200 200 200 200 GET /settings
      200 200 200 200 200 GET /cluster
      200 200 200 200 200 GET /people
      200 200 200 200 200 GET /welcome
      200 200 200 200 200 GET /groups
      200 200 200 200 200 GET /groups/{group}
      200 200 200 200 200 GET /lists
      200 200 200 200 200 GET /lists/{id}
      200 200 200 200 200 GET /documents/{index}/{position}/file
      200 200 200 200 200 GET /documents/{index}/{position}
      200 200 200 200 200 GET /tags
      200 200 200 200 200 GET /notifications
      200 200 200 200 200 GET /announcements
      200 200 200 200 200 GET /messages
      200 200 200 200 200 GET /messages/{talk}
      200 200 200 200 200 GET /tags/{name}
      200 200 200 200 200 GET /community
      200 200 200 200 200 GET /privacy
      200 200 200 200 200 GET /legal
      200 200 200 200 200 GET /invite/{code}
      401 401 401 401 401 GET /invite/{code} JSON
      200 200 200 200 200 GET /login
      200 200 200 200 200 GET /signup
      200 200 200 200 200 GET /forgot-password
      200 200 200 200 200 GET /setup
      303 303 303 303 303 GET /about
      303 303 303 303 303 GET /about/more
      303 303 303 303 303 GET /privacy-policy
      303 303 303 303 303 GET /terms
      303 303 303 303 303 GET /terms-of-service
      303 303 303 303 303 GET /admin/reports
      303 303 303 303 303 GET /admin/reports/{id}
      303 303 303 303 303 GET /auth/password/new
      303 303 303 303 303 GET /auth/sign_in
      303 303 303 303 303 GET /posts/{index}/sheet
      303 303 303 303 303 GET /auth/sign_up
      303 303 303 303 303 GET /auth/edit
      303 303 303 303 303 GET /settings/delete
      303 303 303 303 303 GET /settings/preferences
      303 303 303 303 303 GET /settings/profile
      200 200 200 200 200 GET /api
      200 200 200 200 200 GET /api/v1/instance
      200 200 200 200 200 GET /api/v2/instance
      200 200 200 200 200 GET /.well-known/nodeinfo
      200 200 200 200 200 GET /nodeinfo/2.0
      200 200 200 200 200 GET /.well-known/host-meta
      200 401 403 200 200 GET /.well-known/webfinger ?resource=acct:NAME@localhost
      200 200 200 200 200 GET /.well-known/oauth-authorization-server
      200 200 200 200 200 POST /api/v1/apps {"client_name":"x","redirect_uris":"urn:ietf:wg:oauth:2.0:oob"}
      401 401 403 200 200 GET /api/v1/apps/verify_credentials
      400 400 400 400 400 GET /oauth/authorize
      400 400 400 400 400 GET /oauth/authorize/
      400 400 400 400 400 POST /oauth/authorize
      400 400 400 400 400 POST /oauth/token
      200 200 200 200 200 POST /oauth/revoke
      200 200 200 200 200 GET /api/v1/accounts/familiar_followers ?id=1
      200 401 403 200 200 GET /api/v1/announcements
      401 401 403 200 200 POST /api/v1/announcements/{id}/dismiss
      200 401 403 200 200 GET /api/v1/blocks
      200 401 403 200 200 GET /api/v1/conversations
      200 401 403 200 200 GET /api/v1/conversations/
      401 401 403 404 404 POST /api/v1/conversations/{id}/read
      422 422 422 422 422 POST /api/v1/conversations/{id}/unread
      401 401 403 404 404 DELETE /api/v1/conversations/{id}
      200 200 200 200 200 GET /api/v1/custom_emojis
      200 200 200 200 200 GET /api/v1/domain_blocks
      200 200 200 200 200 GET /api/v1/endorsements
      200 200 200 200 200 GET /api/v1/featured_tags
      200 200 200 200 200 GET /api/v1/featured_tags/suggestions
      200 401 403 200 200 GET /api/v1/follow_requests
      401 401 403 404 404 POST /api/v1/follow_requests/{id}/authorize
      401 401 403 404 404 POST /api/v1/follow_requests/{id}/reject
      200 401 403 200 200 GET /api/v1/followed_tags
      200 200 200 200 200 GET /api/v1/instance/peers
      200 200 200 200 200 GET /api/v1/instance/rules
      200 200 200 200 200 GET /api/v1/instance/activity
      200 200 200 200 200 GET /api/v1/instance/domain_blocks
      200 200 200 200 200 GET /api/v1/instance/extended_description
      404 404 404 404 404 GET /api/v1/instance/privacy_policy
      404 404 404 404 404 GET /api/v1/instance/terms_of_service
      404 404 404 404 404 GET /api/v1/instance/terms_of_service/{date}
      200 200 200 200 200 GET /api/v1/instance/languages
      200 200 200 200 200 GET /api/v1/instance/translation_languages
      200 200 200 200 200 GET /api/v1/notifications/requests
      200 200 200 200 200 GET /api/v1/notifications/requests/merged
      200 200 200 200 200 GET /api/v1/suggestions
      200 200 200 200 200 GET /api/v1/trends
      200 401 403 200 200 GET /api/v1/lists
      401 401 403 404 404 GET /api/v1/lists/{id}
      401 401 403 404 404 PUT /api/v1/lists/{id}
      401 401 403 404 404 DELETE /api/v1/lists/{id}
      401 401 403 404 404 GET /api/v1/lists/{id}/accounts
      401 401 403 404 404 POST /api/v1/lists/{id}/accounts
      401 401 403 404 404 DELETE /api/v1/lists/{id}/accounts
      401 401 403 404 404 GET /api/v1/timelines/list/{id}
      401 401 403 404 404 GET /api/v1/streaming/list ?list=1
      401 401 403 200 200 GET /api/v1/scheduled_statuses
      401 401 403 404 404 GET /api/v1/scheduled_statuses/{id}
      401 401 403 404 404 PUT /api/v1/scheduled_statuses/{id}
      401 401 403 404 404 DELETE /api/v1/scheduled_statuses/{id}
      400 401 403 400 400 POST /v1/scheduled
      401 401 403 200 200 GET /v1/users/{user}/scheduled
      400 401 403 400 400 PATCH /v1/users/{user}/scheduled/{id}
      400 401 403 400 400 PUT /v1/users/{user}/scheduled/{id}
      401 401 403 404 404 DELETE /v1/users/{user}/scheduled/{id}
      200 200 200 200 200 GET /scheduled
      200 200 200 200 200 GET /drafts
      200 200 200 200 200 GET /upcoming
      200 200 200 200 200 GET /series/{id}
      401 401 403 200 200 GET /v1/users/{user}/upcoming
      401 401 403 200 200 GET /v1/users/{user}/upcoming ?forCalendar=true
      200 200 200 200 200 GET /follow-requests
      200 200 200 200 200 GET /api/v1/trends/links
      200 200 200 200 200 GET /api/v1/trends/statuses
      200 200 200 200 200 GET /api/v1/trends/tags
      200 200 200 200 200 GET /api/v2/suggestions
      200 401 403 200 200 GET /api/v1/accounts/{id}/featured_tags
      200 401 403 200 200 GET /api/v1/accounts/{id}/lists
      200 401 403 200 200 GET /api/v1/accounts/{id}/endorsements
      200 401 403 200 200 GET /api/v1/accounts/{id}/identity_proofs
      200 401 403 200 200 GET /api/v1/directory
      401 401 403 200 200 POST /api/v1/statuses/{id}/pin
      422 422 422 422 422 POST /api/v1/accounts/{id}/endorse
      422 422 422 422 422 POST /api/v1/accounts/{id}/pin
      422 422 422 422 422 POST /api/v1/statuses/{id}/translate
      401 401 403 200 200 POST /api/v1/reports {"account_id":"1"}
      401 401 403 422 422 POST /api/v1/push/subscription {"subscription":{"endpoint":"x"}}
      401 401 403 404 404 GET /api/v1/push/subscription
      401 401 403 422 422 PUT /api/v1/push/subscription
      401 401 403 200 200 DELETE /api/v1/push/subscription
      422 422 422 422 422 POST /api/v1/domain_blocks
      422 422 422 422 422 POST /api/v1/featured_tags
      401 401 403 200 200 POST /api/v1/accounts/{id}/remove_from_followers
      401 401 403 200 200 POST /api/v1/tags/{tag}/follow
      401 401 403 200 200 POST /api/v1/accounts/{id}/block
      401 401 401 401 401 POST /api/v1/accounts {"username":"NAME","password":"12345678","agreement":true}
      422 422 422 422 422 POST /api/v1/emails/confirmations
      401 401 403 200 200 POST /api/v1/lists {"title":"x"}
      422 422 422 422 422 POST /api/v1/tags/{tag}/feature
      401 401 403 200 200 POST /api/v1/tags/{tag}/unfollow
      401 401 403 200 200 POST /api/v1/accounts/{id}/unblock
      200 401 403 200 200 POST /api/v1/statuses/{id}/unpin
      401 401 403 200 200 POST /api/v1/accounts/{id}/unpin
      401 401 403 200 200 POST /api/v1/accounts/{id}/unendorse
      200 401 403 200 200 POST /api/v1/statuses/{id}/unmute
      200 200 200 200 200 POST /api/v1/tags/{tag}/unfeature
      401 401 403 200 200 GET /api/v1/accounts/verify_credentials
      401 401 403 200 200 PATCH /api/v1/accounts/update_credentials
      401 401 403 200 200 DELETE /api/v1/profile/avatar
      401 401 403 200 200 DELETE /api/v1/profile/header
      401 401 403 200 200 GET /api/v1/accounts/relationships ?id=1
      200 401 403 200 200 GET /api/v1/accounts ?id=1
      200 401 403 200 200 GET /api/v1/accounts/lookup ?acct=NAME
      200 401 403 200 200 GET /api/v1/accounts/search ?q=NAME
      200 401 403 200 200 GET /api/v1/accounts/{id}
      200 401 403 200 200 GET /api/v1/accounts/{id}/statuses
      200 401 403 200 200 GET /api/v1/accounts/{id}/following
      200 401 403 200 200 GET /api/v1/accounts/{id}/followers
      401 401 403 200 200 POST /api/v1/accounts/{id}/follow
      401 401 403 200 200 POST /api/v1/accounts/{id}/unfollow
      401 401 403 200 200 POST /api/v1/accounts/{id}/mute
      401 401 403 200 200 POST /api/v1/accounts/{id}/unmute
      401 401 403 200 200 GET /api/v1/mutes
      401 401 403 200 200 GET /api/v1/timelines/home
      200 401 403 200 200 GET /api/v1/timelines/public
      200 401 403 200 200 GET /api/v1/timelines/tag/{tag}
      200 401 403 200 200 GET /api/v1/statuses ?id=POST
      401 401 403 200 200 POST /api/v1/statuses {"status":"x"}
      200 401 403 200 200 GET /api/v1/statuses/{id}
      401 401 403 200 200 DELETE /api/v1/statuses/{id}
      401 401 403 200 200 PUT /api/v1/statuses/{id} {"status":"x"}
      200 401 403 200 200 GET /api/v1/statuses/{id}/history
      200 401 403 200 200 GET /api/v1/statuses/{id}/source
      200 401 403 200 200 GET /api/v1/statuses/{id}/context
      401 401 403 422 422 POST /api/v1/media FORM
      401 401 403 422 422 POST /api/v2/media FORM
      401 401 403 404 404 GET /api/v1/media/{id}
      401 401 403 404 404 PUT /api/v1/media/{id}
      401 401 403 404 404 DELETE /api/v1/media/{id}
      401 401 403 200 200 POST /api/v1/statuses/{id}/favourite
      401 401 403 200 200 POST /api/v1/statuses/{id}/unfavourite
      401 401 403 200 200 POST /api/v1/statuses/{id}/bookmark
      401 401 403 200 200 POST /api/v1/statuses/{id}/unbookmark
      401 401 403 200 200 POST /api/v1/statuses/{id}/reblog
      401 401 403 200 200 POST /api/v1/statuses/{id}/unreblog
      200 401 403 200 200 GET /api/v1/statuses/{id}/favourited_by
      200 401 403 200 200 GET /api/v1/statuses/{id}/reblogged_by
      200 401 403 200 200 GET /api/v1/statuses/{id}/quotes
      401 401 403 404 404 POST /api/v1/statuses/{id}/quotes/{index}/revoke
      401 401 403 200 200 PUT /api/v1/statuses/{id}/interaction_policy {"quote_approval_policy":"public"}
      401 401 403 200 200 GET /api/v1/favourites
      401 401 403 200 200 GET /api/v1/bookmarks
      200 200 200 200 200 GET /api/v1/tags/{tag}
      401 401 403 200 200 GET /api/v1/notifications
      401 401 403 200 200 GET /api/v1/notifications/unread_count
      401 401 403 200 200 POST /api/v1/notifications/clear
      401 401 403 404 404 GET /api/v1/notifications/{id}
      401 401 403 404 404 POST /api/v1/notifications/{id}/dismiss
      401 401 403 200 200 GET /api/v2/notifications
      401 401 403 200 200 GET /api/v2/notifications/unread_count
      401 401 403 200 200 POST /api/v2/notifications/clear
      401 401 403 200 200 GET /api/v2/notifications/policy
      401 401 403 200 200 PATCH /api/v2/notifications/policy
      401 401 403 200 200 PUT /api/v2/notifications/policy
      401 401 403 404 404 GET /api/v2/notifications/{id}
      401 401 403 404 404 GET /api/v2/notifications/{id}/accounts
      401 401 403 404 404 POST /api/v2/notifications/{id}/dismiss
      401 401 403 200 200 GET /api/v1/markers
      401 401 403 200 200 POST /api/v1/markers
      200 401 403 200 200 GET /api/v2/search ?q=tea
      401 401 403 200 200 GET /api/v1/streaming
      401 401 403 200 200 GET /api/v1/streaming/user
      401 401 403 200 200 GET /api/v1/streaming/user/notification
      401 401 403 200 200 GET /api/v1/streaming/public
      401 401 403 200 200 GET /api/v1/streaming/public/local
      401 401 403 200 200 GET /api/v1/streaming/public/remote
      401 401 403 200 200 GET /api/v1/streaming/hashtag ?tag=tea
      401 401 403 200 200 GET /api/v1/streaming/hashtag/local ?tag=tea
      401 401 403 200 200 GET /api/v1/streaming/direct
      200 200 200 200 200 GET /api/v1/streaming/health
      404 404 404 404 404 POST /api/v1/accounts/{id}/{action}
      404 404 404 404 404 POST /api/v1/statuses/{id}/{action}
      """;

  /**
   * The methods of gRPC, by the first kind of caller that the gate of a closed community lets
   * through.
   */
  private static final Map<Caller, String> METHODS =
      Map.of(
          Caller.STRANGER,
          "Login CreateUser SignIn SetPassword RequestPasswordReset GetCluster GetCommunity"
              + " GetRetention CreatePasskeyChallenge GetNotices GetLogo",
          Caller.WAITING,
          """
          SignOut DeleteUser GetSecondFactors CreateAuthenticatorSecret SetAuthenticator
          DeleteAuthenticator RenewRecoveryCodes CreatePasskeyOptions AddPasskey UpdatePasskey
          DeletePasskey\
          """,
          Caller.MEMBER,
          """
          List Join Leave Chat GetUser BatchGetUsers UpdateUser ListTokens ListUsers FollowUser
          SetPush GetPush DeletePush CreateScriptToken
          GetEmail SendEmailCode CancelEmailCode VerifyEmail UpdateEmail DeleteEmail
          ListFilters CreateFilter UpdateFilter DeleteFilter MuteThread UnmuteThread
          PinPost UnpinPost ListPinnedPosts ListQuotes DetachQuote UpdatePostPolicy GetReplyRule CloseThread
          GetPreferences UpdatePreferences ListRelationships UpdateRelationship
          UnfollowUser RemoveFollower ListFollowees ListFollowers CreatePost StreamPosts DeletePost AddPicture
          UpdatePost ListAnnouncements GetReadReceipts AddDocument DownloadDocument AddClip CancelClip
          GetPicture UpdatePicture ListPosts ListHomeTimeline WatchHomeTimeline ListPublicTimeline
          SearchPosts BatchGetPosts GetPost MarkRead GetThread AddReaction RemoveReaction ListReactedPosts
          GetPoll Vote SchedulePost ListScheduledPosts MoveScheduledPost CancelScheduledPost
          EditScheduledPost AnswerSheet ListSheetAnswers UpdateSheet RemindSheet RemoveSheetAnswer ListUpcoming
          ListAnswerNames RemoveAnswerName CreateSeries GetSeries UpdateSeries EndSeries
          ListSeries SetAbsence ListSeriesAnswers
          ListReactors ListNotifications MuteUser UnmuteUser ListMuted BlockUser UnblockUser
          SendMessage ListTalks ListMessages LeaveTalk HideTalk DeleteMessage
          ListUserLists GetUserList CreateUserList UpdateUserList DeleteUserList
          ListFollowedTags GetTag GetTagHistory ListTrendingTags FollowTag UnfollowTag
          SetLocked ListFollowRequests ApproveFollowRequest RejectFollowRequest
          CreateGroup GetGroup ListGroups UpdateGroup DeleteGroup JoinGroup SetGroupMember
          RemoveGroupMember ListGroupMembers UpdateGroupChoices CreateGroupPost ListGroupPosts
          ListPendingDeletions UndoDeletion
          CreateFollowersPost ListBlocked AddReport DeletePicture\
          """,
          Caller.ADMINISTRATOR,
          """
          UpdateCommunity SetStanding SetStaff AddInvitations ListInvitations RemoveInvitation
          ListInvitationLinks WithdrawInvitationLink MailInvitations EncodeQrCodes ResetSecondFactors
          UpdateNotices SetLogo SignOutEverybody
          ListReports CloseReport RenewPushKey ListDeeds GetRetentionPreview SetRetention ResumeRetention\
          """);

  private static final Pattern MISSING = Pattern.compile("\"scope\":\"([\\w:]+)\"");

  /** These answers differ from one call to the next. Tests of their own look at them. */
  private static final Set<String> DIFFER_BY_CHANCE =
      Set.of("GET /metrics", "GET /v1/cluster", "POST /api/v1/apps");

  @AutoClose private final FakeCluster cluster = new FakeCluster();
  private final FakeStore store = cluster.store();
  private int visitors;

  /** The kinds of callers, each with its column of {@link #DOORS}. */
  private enum Caller {
    STRANGER_WHILE_OPEN(0),
    STRANGER(1),
    SUSPENDED(1),
    SIGNED_OUT(1),
    DELETED(1),
    WAITING(2),
    MEMBER(3),
    ADMINISTRATOR(4);

    final int column;

    Caller(int column) {
      this.column = column;
    }
  }

  private record Door(List<Integer> statuses, String route, String needs) {
    static Door of(String line) {
      String[] words = line.split(" ", 8);
      return new Door(
          Stream.of(words).limit(5).map(Integer::valueOf).toList(),
          words[5] + " " + words[6],
          words.length > 7 ? words[7] : "");
    }

    static List<Door> all() {
      return DOORS.lines().map(Door::of).toList();
    }
  }

  /**
   * Somebody who knocks.
   *
   * @param name the user whom requests name
   * @param token empty for none
   * @param post the post that requests name
   */
  private record Visitor(String name, String token, long post) {}

  private record Answer(int status, String body, String headers) {}

  @Test
  void eachRouteHasARow() {
    assertThat(Door.all().stream().map(Door::route).distinct())
        .containsExactlyInAnyOrderElementsOf(routes());
  }

  @Test
  void eachMethodHasARoute() {
    Set<String> methods = new TreeSet<>();
    ParleyRoutes.ROUTES.forEach(route -> methods.add(route.call().getFullMethodName()));
    assertThat(methods)
        .containsExactlyInAnyOrderElementsOf(
            ParleyGrpc.getServiceDescriptor().getMethods().stream()
                .map(method -> method.getFullMethodName())
                .toList());
  }

  @ParameterizedTest
  @EnumSource
  @Sampled
  void eachRouteAnswersAsItsRowSays(Caller caller) throws Exception {
    long annsPost = populate(store);
    if (caller != Caller.STRANGER_WHILE_OPEN) {
      store.setCommunity(true, Joiners.APPROVED);
    }
    awaitServing(cluster);
    List<String> wrong = new ArrayList<>();
    for (Door door : Door.all()) {
      Answer answer = knock(cluster, door, visitor(caller, annsPost));
      int expected = door.statuses().get(caller.column);
      if (answer.status() != expected) {
        wrong.add("%s: %d, not %d".formatted(door.route(), answer.status(), expected));
      }
    }
    assertThat(wrong).isEmpty();
  }

  /**
   * The requests are empty, so a call that the gate lets through mostly fails for another reason.
   */
  @ParameterizedTest
  @EnumSource(names = "STRANGER_WHILE_OPEN", mode = EnumSource.Mode.EXCLUDE)
  void eachMethodIsForThoseWhomItsRowNames(Caller caller) {
    long annsPost = populate(store);
    store.setCommunity(true, Joiners.APPROVED);
    Map<String, Boolean> expected = new TreeMap<>();
    METHODS.forEach((first, names) ->
        Stream.of(names.split("\\s"))
            .forEach(name -> expected.put(name, caller.column >= first.column)));
    String token = visitor(caller, annsPost).token();
    ParleyClient client =
        token.isEmpty() ? cluster.parleyClient(1) : cluster.parleyClient(1, "Bearer " + token);
    Map<String, Boolean> isIn = new TreeMap<>();
    for (var service :
        List.of(MessengerServerGrpc.getServiceDescriptor(), ParleyGrpc.getServiceDescriptor())) {
      boolean maySignIn = caller.column == 1 && service.getName().equals(ParleyGrpc.SERVICE_NAME);
      for (MethodDescriptor<?, ?> method : service.getMethods()) {
        Code code = callEmpty(client, method).getCode();
        boolean isRefused = code == Code.UNAUTHENTICATED || code == Code.PERMISSION_DENIED;
        assertThat(code)
            .as(method.getBareMethodName())
            .isIn(
                Code.OK,
                // This community has no HTTPS name, and was never restored.
                method.equals(ParleyGrpc.getCreatePasskeyChallengeMethod())
                        || method.equals(ParleyGrpc.getSignOutEverybodyMethod())
                    ? Code.FAILED_PRECONDITION
                    : Code.INVALID_ARGUMENT,
                maySignIn ? Code.UNAUTHENTICATED : Code.PERMISSION_DENIED);
        isIn.put(method.getBareMethodName(), !isRefused);
      }
    }
    assertThat(isIn).isEqualTo(expected);
  }

  /**
   * Compares two closed communities. Ann and Bob are members of one, and the other has nobody but
   * the caller. So an answer that differs tells something about members.
   */
  @ParameterizedTest
  @EnumSource(names = {"STRANGER", "WAITING"})
  @Tag("exhaustive")
  void noAnswerToAnOutsiderDependsOnMembers(Caller caller) throws Exception {
    try (FakeCluster empty = new FakeCluster()) {
      String token = outsider(store, caller);
      String othersToken = outsider(empty.store(), caller);
      long post = populate(store);
      awaitServing(cluster);
      awaitServing(empty);
      List<String> telling = new ArrayList<>();
      for (String name : List.of("ann", "ANN", "bob")) {
        for (Door door : Door.all()) {
          Answer one = knock(cluster, door, new Visitor(name, token, post));
          Answer other = knock(empty, door, new Visitor(name, othersToken, post));
          if (!one.equals(other) && !DIFFER_BY_CHANCE.contains(door.route())) {
            telling.add("%s for %s: %s, or %s".formatted(door.route(), name, one, other));
          }
        }
        Door signUp =
            new Door(List.of(), "POST /v1/users", "{\"name\":\"NAME\",\"password\":\"12345678\"}");
        assertThat(knock(cluster, signUp, new Visitor(name, token, post)))
            .isEqualTo(knock(empty, signUp, new Visitor(name, othersToken, post)));
        assertThat(cluster.client(1).login(name))
            .isEqualTo(empty.client(1).login(name))
            .isEqualTo("Invalid Username");
      }
      assertThat(telling).isEmpty();
    }
  }

  @Test
  void eachMethodDeclaresItsScopes() {
    assertThat(ParleyService.calls().filter(call -> !call.declaresScopes()))
        .map(call -> call.method().getBareMethodName())
        .as("calls without Rpc.needs")
        .isEmpty();
  }

  /** A route that {@code scopes.txt} does not list must need the whole account. */
  @Test
  @Tag("exhaustive")
  void eachRouteNeedsExactlyItsScopes() throws Exception {
    long annsPost = populate(store);
    store.setCommunity(true, Joiners.APPROVED);
    awaitServing(cluster);
    Set<String> found = new TreeSet<>();
    List<String> wrong = new ArrayList<>();
    for (Door door : Door.all()) {
      Visitor admin = visitor(Caller.ADMINISTRATOR, annsPost);
      List<String> needed = new ArrayList<>();
      Answer answer;
      Optional<String> missing;
      do {
        String token = store.signIn(admin.name(), "none " + String.join(" ", needed));
        answer = knock(cluster, door, new Visitor(admin.name(), token, admin.post()));
        missing = MISSING.matcher(answer.body()).results().map(it -> it.group(1)).findFirst();
      } while (missing.isPresent() && !needed.contains(missing.get()) && needed.add(missing.get()));
      if (answer.status()
          != (missing.isPresent() ? 403 : door.statuses().get(Caller.MEMBER.column))) {
        wrong.add(door.route() + ": " + answer);
      }
      boolean isPublic =
          needed.isEmpty() && answer.status() == door.statuses().get(Caller.STRANGER.column);
      // Mastodon's routes get no default, because apps are rarely given the whole account.
      if (!isPublic && (!needed.contains("account") || door.route().contains(" /api/"))) {
        found.add((needed.isEmpty() ? "any" : String.join("+", needed)) + " " + door.route());
      }
    }
    assertThat(wrong).isEmpty();
    assertThat(found)
        .containsExactlyInAnyOrderElementsOf(
            Resources.readLines(
                Resources.getResource(getClass(), "scopes.txt"), StandardCharsets.UTF_8));
  }

  @Test
  void overGrpcATokenWithoutScopesGetsLittleMoreThanAStranger() {
    store.signUp("ann");
    store.setStanding("ann", Standing.ADMINISTRATOR);
    ParleyClient client = cluster.parleyClient(1, "Bearer " + store.signIn("ann", "none"));
    assertThat(
            Stream.of(MessengerServerGrpc.getServiceDescriptor(), ParleyGrpc.getServiceDescriptor())
                .flatMap(service -> service.getMethods().stream())
                .filter(method ->
                    !callEmpty(client, method)
                        .toString()
                        .matches("(?s).*PERMISSION_DENIED.* scope.*"))
                .map(method -> method.getBareMethodName()))
        .containsExactlyInAnyOrder(
            "CreateUser",
            "SignIn",
            "RequestPasswordReset",
            "CreatePasskeyChallenge",
            "GetCluster",
            "GetCommunity",
            "GetRetention",
            "GetNotices",
            "GetLogo",
            "ListTokens",
            "SignOut");
  }

  @Test
  void strangersLearnWhichHostsServeAndNoNumbers() throws Exception {
    String member = "Bearer " + store.signUp("ann");
    store.setCommunity(true, Joiners.INVITED);
    awaitServing(cluster);
    ParleyClient ann = cluster.parleyClient(1, member);
    // An answer has no numbers if the replicas have taken more than 500 ms.
    runUntil(() -> ann.call(ParleyGrpc.getGetClusterMethod(), "").getUsers() > 0);
    Cluster told = cluster.parleyClient(1).call(ParleyGrpc.getGetClusterMethod(), "");
    assertThat(told.getAllFields().keySet())
        .map(field -> field.getName())
        .containsExactly("hosts", "answering_host");
    assertThat(told.getHosts(0).getAllFields().keySet())
        .map(field -> field.getName())
        .contains("id", "web_address")
        .isSubsetOf("id", "address", "role", "web_address", "problem", "serving", "epoch");
  }

  @Test
  void onlyAdministratorsLearnWhatTheHostLacksToKeepSecrets() {
    ParleyClient member = cluster.parleyClient(1, "Bearer " + store.signUp("ann"));
    assertThat(member.call(ParleyGrpc.getGetCommunityMethod(), "").getWarningsList()).isEmpty();
    assertThat(cluster.operator(1).call(ParleyGrpc.getGetCommunityMethod(), "").getWarningsList())
        .singleElement()
        .asString()
        .contains("can't sign in", "web.plaintext=yes");
  }

  @Test
  void onlyThisMachineGetsMetricsAboutMembers() throws Exception {
    List<String> aboutMembers =
        List.of("parley_users", "parley_sessions", "parley_posts_", "parley_deliveries");
    awaitServing(cluster);
    Browser browser = cluster.browser(1);
    String[] throughProxy = {"x-forwarded-for", "192.0.2.7"};
    runUntil(() -> browser.get("/metrics", throughProxy).body().contains("parley_users"));

    store.setCommunity(true, Joiners.INVITED);
    assertThat(browser.get("/v1/users").statusCode()).isEqualTo(401);
    // An answer lacks the number of users if the replicas have taken more than 500 ms.
    runUntilAsserted(() -> assertThat(browser.get("/metrics").body()).contains(aboutMembers));
    assertThat(browser.get("/metrics", throughProxy).body())
        .doesNotContain(aboutMembers)
        .contains("\nparley_commands_under_way ", "\nparley_client_memory_bytes ");
  }

  @Test
  void noSharedCacheKeepsWhatMembersRead() throws Exception {
    String member = "Bearer " + store.signUp("ann");
    store.setCommunity(true, Joiners.INVITED);
    byte[] file = Photos.jpeg(9, 9);
    Browser browser = cluster.browser(1);
    for (String path : List.of("/v1/posts", "/api/v1/timelines/public", "/v1/users/nobody")) {
      assertThat(browser.get(path, "authorization", member).headers().allValues("cache-control"))
          .containsExactly("no-store");
    }
    String name = cluster.parleyClient(1, member).upload("ann", "", file).picture().getName();
    HttpResponse<String> picture = browser.get("/media/" + name);
    assertThat(picture.statusCode()).as("apps load pictures without a token").isEqualTo(200);
    assertThat(picture.headers().firstValue("cache-control").orElseThrow()).startsWith("private");
  }

  /** An error repeats the name, so the user's own spelling would show that the user exists. */
  @Test
  void otherLettersFindNoUserWhoIsHiddenFromTheCaller() {
    ParleyClient bob = cluster.parleyClient(1, "Bearer " + store.signUp("bob"));
    store.signUp("ann");
    assertThat(bob.call(ParleyGrpc.getGetUserMethod(), "name: 'ANN'").getName()).isEqualTo("ann");
    store.commit(new Command.Block("ann", "bob", false));
    ParleyClient.assertRefused(
        Code.NOT_FOUND,
        "no user named 'ANN'",
        () -> bob.call(ParleyGrpc.getGetUserMethod(), "name: 'ANN'"));
  }

  /**
   * Compares what a member gets for a user who blocks the member, and for a name that nobody has.
   */
  @Test
  void noAnswerTellsABlockedMemberOfTheOtherUser() throws Exception {
    try (FakeCluster without = new FakeCluster()) {
      String token = store.signUp("bob");
      String othersToken = without.store().signUp("bob");
      store.signUp("ann");
      long post = store.post("ann", "#tea");
      store.commit(new Command.Block("ann", "bob", false));
      without.store().signUp("eve");
      without.store().commit(new Command.RemovePost("eve", without.store().post("eve", "#tea")));
      store.setCommunity(true, Joiners.INVITED);
      without.store().setCommunity(true, Joiners.INVITED);
      List<String> telling = new ArrayList<>();
      for (Door door : Door.all()) {
        // Bob names Ann, and then himself together with her post.
        boolean hasPost = door.route().matches(".*(posts|reaction}|statuses)/\\{(index|id)}.*");
        boolean hasName = door.route().contains("/v1/users/{") || door.needs().contains("NAME");
        for (String name : List.of("ann", "bob")) {
          if (name.equals("ann") ? hasName : hasPost) {
            Answer one = knock(cluster, door, new Visitor(name, token, post));
            Answer other = knock(without, door, new Visitor(name, othersToken, post));
            if (!one.equals(other)) {
              telling.add("%s for %s: %s, or %s".formatted(door.route(), name, one, other));
            }
          }
        }
      }
      assertThat(telling).isEmpty();
    }
  }

  /** Clients of {@code hw2} know no passwords. So names with one are closed to them. */
  @Test
  void existingClientsActInNoNameWithAPassword() {
    cluster.store().signUp("ann");
    cluster.store().createUsers("bob");
    TestClient client = cluster.client(1);
    assertThat(client.login("ann")).isEqualTo("Invalid Username");
    List<Runnable> calls =
        List.of(
            () -> client.list("ann"),
            () -> client.join("ann", "bob"),
            () -> client.leave("ann", "bob"));
    for (Runnable call : calls) {
      assertThat(ParleyClient.failure(call).getCode()).isEqualTo(Code.PERMISSION_DENIED);
    }
    assertThat(client.chat("ann").end().getCode()).isEqualTo(Code.PERMISSION_DENIED);
    assertThat(client.list("bob").getAllRoomsList()).containsExactly("ann", "bob");
  }

  /** Returns all routes of the HTTP port. */
  static List<String> routes() {
    WebSettings settings = new WebSettings(true, Set.of(), 64, 4_096, false);
    try (Web web =
        new Web(
            new ManualPlatform(),
            null,
            new Congestion(() -> 0),
            IdleMeter.create(),
            List.of(),
            List.of(),
            name -> CompletableFuture.failedStage(Status.NOT_FOUND.asRuntimeException()),
            settings,
            () -> 0,
            () -> 0)) {
      MastodonApi.addTo(
          web.router(),
          BlockingHandlers.Pools.on(new ManualPlatform()),
          () -> 0,
          settings,
          (reader, other) -> true,
          (user, until) -> {});
      // The package app adds this route, from parts that need a running frontend.
      return Stream.concat(web.router().routes().stream(), Stream.of("GET /metrics")).toList();
    }
  }

  /** Adds Ann, who has a password, and Bob, who has none. Returns the index of Ann's post. */
  private static long populate(FakeStore store) {
    store.signUp("ann");
    store.createUsers("bob");
    store.createGroup("club", "ann");
    return store.post("ann", "#tea");
  }

  private static void awaitServing(FakeCluster cluster) {
    runUntil(() -> cluster.browser(1).get("/readyz").statusCode() == 200);
  }

  /** Closes a community that needs links, and returns the caller's token in it. */
  private static String outsider(FakeStore store, Caller caller) {
    store.setCommunity(true, Joiners.APPROVED);
    String token = caller == Caller.WAITING ? store.signUpWaiting("wendy") : "";
    store.setCommunity(true, Joiners.INVITED);
    return token;
  }

  /** Makes a new user for each knock, because some doors delete the user or end the token. */
  private Visitor visitor(Caller caller, long annsPost) {
    String name = "visitor" + ++visitors;
    if (caller == Caller.STRANGER_WHILE_OPEN || caller == Caller.STRANGER) {
      return new Visitor("ann", "", annsPost);
    } else if (caller == Caller.WAITING) {
      return new Visitor(name, store.signUpWaiting(name), annsPost);
    }
    String token = store.signUp(name);
    long post = store.post(name, "mine");
    switch (caller) {
      case SUSPENDED -> store.setStanding(name, Standing.SUSPENDED);
      case SIGNED_OUT -> store.commit(new Command.RemoveToken(name, ByteString.EMPTY));
      case DELETED -> store.commit(new Command.RemoveUser(name));
      case ADMINISTRATOR -> store.setStanding(name, Standing.ADMINISTRATOR);
      default -> {}
    }
    return new Visitor(name, token, post);
  }

  private static <Q, R> Status callEmpty(ParleyClient client, MethodDescriptor<Q, R> method) {
    ClientStream<Q, R> stream = new ClientStream<>(1);
    ClientCalls.asyncBidiStreamingCall(
        client.channel().newCall(method, CallOptions.DEFAULT), stream);
    stream.send(ParleyClient.request(method, ""));
    stream.halfClose();
    return stream.end();
  }

  /** Asks, and returns the answer without the port in it. Does not read an endless body. */
  private static Answer knock(FakeCluster cluster, Door door, Visitor visitor) throws Exception {
    String[] words =
        door.route()
            .replace(
                "DELETE /v1/users/{user}/second-factors", "DELETE /v1/users/bob/second-factors")
            .replace("/accounts/{id}", "/accounts/1")
            .replaceAll("\\{(id|index|talk)}", Long.toString(visitor.post()))
            .replace("/pictures/{name}", "/pictures/" + FILE)
            .replace("/followers/{follower}", "/followers/bob")
            .replace("/followRequests/{follower}", "/followRequests/bob")
            .replace("{name}/standing", "bob/standing")
            .replace("{name}/staff", "bob/staff")
            .replaceAll("\\{(name|user|author|follower|member|owner)}", visitor.name())
            .replaceAll("\\{(followee|muted|other|blocked)}", "bob")
            .replace("{reaction}", "LIKE")
            .replace("{position}", "0")
            .replace("{number}", "1")
            .replace("{group}", "club")
            .replace("{tag}", "tea")
            .replace("{key}", "ab")
            .replaceAll("\\{(action|code|date)}", "x")
            .replace("{tokenId}", "ab")
            .replace("{token}", "x")
            .split(" ");
    boolean isForm = door.needs().equals("FORM");
    String needs =
        isForm
            ? FORM
            : door.needs().replace("NAME", visitor.name()).replace("POST", "" + visitor.post());
    boolean isQuery = needs.startsWith("?");
    boolean wantsJson = needs.equals("JSON");
    Browser browser = cluster.browser(1);
    HttpRequest.Builder request =
        browser
            .request(words[1] + (isQuery ? needs : ""))
            .header("content-type", isForm ? "multipart/form-data; boundary=b" : "application/json")
            .header("accept", wantsJson ? "application/json" : "*/*")
            .method(
                words[0],
                isQuery || wantsJson || needs.isEmpty()
                    ? BodyPublishers.noBody()
                    : BodyPublishers.ofString(needs));
    if (!visitor.token().isEmpty()) {
      request.header("authorization", "Bearer " + visitor.token());
    }
    HttpResponse<InputStream> answer = browser.client().send(request.build(), StreamedBody.HANDLER);
    try (InputStream body = answer.body()) {
      boolean isEndless = answer.headers().firstValue("content-length").isEmpty();
      String text = isEndless ? "" : new String(body.readAllBytes(), StandardCharsets.ISO_8859_1);
      String port = ":" + browser.port();
      Map<String, List<String>> headers = new TreeMap<>(answer.headers().map());
      headers
          .keySet()
          .removeAll(Set.of("connection", "content-length", "date", "x-ratelimit-reset"));
      return new Answer(
          answer.statusCode(), text.replace(port, ""), headers.toString().replace(port, ""));
    }
  }
}
