package parley.frontend.v1;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Futures;
import com.google.protobuf.Any;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.rpc.BadRequest;
import com.google.rpc.BadRequest.FieldViolation;
import com.google.rpc.Code;
import com.google.rpc.ErrorInfo;
import com.google.rpc.PreconditionFailure;
import com.google.rpc.PreconditionFailure.Violation;
import com.google.rpc.ResourceInfo;
import com.google.rpc.Status;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.ClientCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import parley.frontend.call.EncodedMarshaller;
import parley.frontend.fake.ClientStream;
import parley.frontend.fake.FakeCluster;
import parley.frontend.fake.FakePasskey;
import parley.frontend.fake.Loopback;
import parley.frontend.fake.ParleyClient;
import parley.log.Command;
import parley.log.RecordKind;
import parley.proto.v1.ErrorReason;
import parley.proto.v1.Filter;
import parley.proto.v1.ParleyGrpc;

/**
 * Every refusal that the interface promises, by method and field: each one names the field of the
 * request that is at fault, and those that cannot name one say so.
 */
class CallErrorTest {
  /** Method, field at fault, messages with {@code &} between, and text where it matters. */
  private static final String REFUSALS =
      """
      INVALID_ARGUMENT
      CreateUser         | name                 | name: ''                              | the name is empty
      CreateUser         | name                 | name: 'a\\nb'
      CreateUser         | name                 | name: 'ü{33}'                         | the name 'ü{33}' is too long: it has 66 bytes, and the limit is 64
      CreateUser         | name                 | name: 'é'                             | the name 'é' can't contain 'é' (U+00E9): use a-z, digits, '_', '-' and '.'
      CreateUser         | name                 | name: '..'                            | the name '..' is reserved; choose another one
      CreateUser         | password             | name: 'c' password: 'short'
      CreateUser         | display_name         | name: 'c' display_name: 'a\\nb'
      CreateUser         | about                | name: 'c' about: 'x{1001}'
      GetUser            | name                 | name: ''
      GetUser            | viewer               | name: 'ann' viewer: 'x{65}'
      BatchGetUsers      | names                | names: ''
      BatchGetUsers      | names                | (names: 'a' ){1001}
      BatchGetUsers      | ids                  | ids: 0
      BatchGetUsers      | viewer               | viewer: 'x{65}'
      UpdateUser         | name                 | about: 'x'
      UpdateUser         | display_name         | name: 'ann' display_name: '\\033'
      UpdateUser         | picture              | name: 'ann' picture: -1
      UpdateUser         | header               | name: 'ann' header: -1
      UpdateUser         | fields.items         | name: 'ann' fields { items { value: 'x' } }
      UpdateUser         | fields.items.name    | name: 'ann' fields { items { name: 'x{256}' } }
      UpdateUser         | fields.items.value   | name: 'ann' fields { items { name: 'x' value: '\\033' } }
      UpdateUser         | fields               | name: 'ann' fields { (items { name: 'x' } ){5} }
      UpdateUser         | about                | name: 'ann' about: 'x{1001}'
      ListUsers          | query                | query: 'a\\nb'
      ListUsers          | viewer               | viewer: 'x{65}'
      ListUsers          | group                | group: 'x{65}'
      ListPosts          | author_id            | author_id: -1                         | the author_id is -1; ids start at 1
      ListUsers          | page_size            | page_size: -1                         | the page_size is -1; use 0 to 1000
      ListUsers          | page_size            | page_size: 1001                       | the page_size is 1001; use 0 to 1000
      ListUsers          | page_token           | page_token: 'x'                       | the page_token 'x' is not valid: use one from a response
      ListUsers          | page_token           | page_token: 'u1.0.0.zzz'              | the page_token is beyond the end of the timeline
      DeleteUser         | name                 | name: ''
      SignIn             | name                 | password: 'x'
      SignIn             | password             | name: 'ann'
      SignIn             | device               | name: 'ann' password: 'x' device: 'x{201}'
      SignOut            | name                 | token_id: 'abcd'
      SignOut            | token_id             | name: 'ann' token_id: '?'
      ListTokens         | name                 | name: ''
      SetPassword        | name                 | old_password: '12345678' new_password: '12345678'
      SetPassword        | old_password         | name: 'ann' new_password: '12345678'
      SetPassword        | new_password         | name: 'ann' old_password: '12345678' new_password: 'x{73}'
      SignIn             | scope                | name: 'ann' password: 'x' scope: 'x{2001}'
      SignIn             | code                 | name: 'ann' password: 'x' code: '1{201}'
      SignIn             | ticket               | name: 'ann' ticket: 'x{201}'
      SignIn             | passkey              | passkey: 'x{16385}'
      SetPassword        | code                 | name: 'ann' old_password: '12345678' new_password: '12345678' code: '1{201}'
      CreatePasskeyChallenge | name                 | ticket: 'x'
      CreatePasskeyChallenge | ticket               | name: 'ann' ticket: 'x{201}'
      GetSecondFactors   | user                 | user: ''
      ResetSecondFactors | user                 | user: ''
      CreateAuthenticatorSecret | user                 | user: ''
      SetAuthenticator   | user                 | secret: 'B{32}'
      SetAuthenticator   | secret               | user: 'eve' secret: 'B{8}'
      SetAuthenticator   | secret               | user: 'eve' secret: 'A{32}'
      SetAuthenticator   | code                 | user: 'eve' secret: 'B{32}' code: 'x'
      DeleteAuthenticator | user                 | user: ''
      RenewRecoveryCodes | user                 | user: ''
      CreateScriptToken  | user                 | label: 'x' access: READ
      CreateScriptToken  | label                | user: 'ann' label: ' ' access: READ
      CreateScriptToken  | access               | user: 'ann' label: 'x'
      CreateScriptToken  | group                | user: 'ann' label: 'x' access: POST_TO_GROUP
      CreateScriptToken  | group                | user: 'ann' label: 'x' access: POST group: 'club'
      CreatePasskeyOptions | user                 | user: ''
      AddPasskey         | user                 | label: 'x'
      AddPasskey         | label                | user: 'eve' label: ' '
      AddPasskey         | passkey              | user: 'eve' label: 'x' passkey: '[]'
      UpdatePasskey      | user                 | label: 'x'
      UpdatePasskey      | label                | user: 'eve' label: 'x{201}'
      UpdatePasskey      | id                   | user: 'eve' label: 'x' id: 'x{1401}'
      DeletePasskey      | user                 | id: 'x'
      DeletePasskey      | id                   | user: 'eve' id: 'x{1401}'
      ListUserLists      | user                 | user: ''
      GetUserList        | user                 | user: ''
      CreateUserList     | user                 | user: ''
      UpdateUserList     | user                 | user: ''
      DeleteUserList     | user                 | user: ''
      GetUserList        | id                   | user: 'ann' id: '1{65}'
      UpdateUserList     | id                   | user: 'ann' id: '1{65}'
      DeleteUserList     | id                   | user: 'ann' id: '1{65}'
      CreateUserList     | request_id           | user: 'ann' title: 'x'
      CreateUserList     | title                | user: 'ann' request_id: 'a' title: 'x{101}'
      CreateUserList     | replies_policy       | user: 'ann' request_id: 'a' title: 'x' replies_policy: 9
      CreateUserList     | add_member_ids       | user: 'ann' request_id: 'a' title: 'x' (add_member_ids: 1 ){501}
      UpdateUserList     | title                | user: 'ann' title: ''
      UpdateUserList     | replies_policy       | user: 'ann' replies_policy: 9
      UpdateUserList     | add_member_ids       | user: 'ann' (add_member_ids: 1 ){501}
      UpdateUserList     | remove_member_ids    | user: 'ann' (remove_member_ids: 1 ){501}
      ListHomeTimeline   | list                 | user: 'ann' list: '1{65}'
      ListFollowedTags   | user                 | user: ''
      GetTagHistory      | tags                 | tags: 'a b'
      GetTagHistory      | tags                 | (tags: 'a' ){101}
      ListTrendingTags   | page_size            | page_size: -1
      ListTrendingTags   | viewer               | viewer: 'x{65}'
      GetTag             | user                 | tag: 'tea'
      GetTag             | tag                  | user: 'ann' tag: 'a b'
      FollowTag          | user                 | tag: 'tea'
      FollowTag          | tag                  | user: 'ann' tag: 'a b'
      UnfollowTag        | user                 | tag: 'tea'
      UnfollowTag        | tag                  | user: 'ann' tag: 'a b'
      MarkRead           | user                 | index: 1
      MarkRead           | index                | user: 'ann'
      MarkRead           | notifications_index  | user: 'ann' index: 1 notifications_index: -1
      MarkRead           | cleared_index        | user: 'ann' index: 1 cleared_index: -1
      FollowUser         | follower             | followee: 'ann'                       | the follower is empty
      FollowUser         | followee             | follower: 'ann'                       | the followee is empty
      FollowUser         | followee             | follower: 'ann' followee: 'ann'       | follower and followee are both 'ann'; users can't follow themselves
      UnfollowUser       | follower             | followee: 'ann'
      UnfollowUser       | followee             | follower: 'ann'
      UnfollowUser       | followee             | follower: 'ann' followee: 'ann'
      SetLocked          | user                 | locked: true
      ListFollowRequests | user                 | page_size: 1
      ListFollowRequests | page_size            | user: 'ann' page_size: -1
      ListFollowRequests | page_token           | user: 'ann' page_token: 'm1.0.0.1'
      ApproveFollowRequest | user                 | follower: 'ann'
      ApproveFollowRequest | follower             | user: 'ann' follower: 'ann'
      RejectFollowRequest | user                 | follower: 'ann'
      RejectFollowRequest | follower             | user: 'ann' follower: 'ann'
      RemoveFollower     | user                 | follower: 'ann'
      RemoveFollower     | follower             | user: 'ann'
      RemoveFollower     | follower             | user: 'ann' follower: 'ann'
      ListFollowees      | user                 | page_size: 1
      ListFollowees      | page_size            | user: 'ann' page_size: -1
      ListFollowees      | page_token           | user: 'ann' page_token: 'x'
      ListFollowees      | page_token           | user: 'ann' page_token: 'e1.0.zzz'    | the page_token is beyond the end of the timeline
      ListFollowers      | user                 | page_size: 1
      ListFollowers      | user_id              | user_id: -1
      ListFollowees      | user_id              | user_id: -1
      ListFollowers      | page_size            | user: 'ann' page_size: -1
      ListFollowers      | page_token           | user: 'ann' page_token: 'x'
      ListFollowers      | page_token           | user: 'ann' page_token: 'r1.0.0.zzz'  | the page_token is beyond the end of the timeline
      CreatePost         | author               | text: 'x' request_id: 'id'            | the author is empty
      CreatePost         | text                 | author: 'ann' request_id: 'id' text: 'x{4097}' | the text 'x{40}…' is too long: it has 4097 bytes, and the limit is 4096
      CreatePost         | author_time          | author: 'ann' request_id: 'id' author_time { seconds: 9223372036854775807 } | the author_time of 9223372036854775807 seconds and 0 nanos is out of range; the nearest valid time is 9999-12-31T23:59:59Z
      CreatePost         | author_time          | author: 'ann' request_id: 'id' author_time { nanos: -1 }
      CreatePost         | reply_to             | author: 'ann' request_id: 'id' reply_to: -1
      CreatePost         | warning              | author: 'ann' request_id: 'id' text: 'x{4000}' warning: 'w{97}' | the warning 'w{40}…' and the text are too long: together they have 4097 bytes, and the limit is 4096
      CreatePost         | quote_of             | author: 'ann' request_id: 'id' quote_of: -1
      CreatePost         | reply_policy         | author: 'ann' request_id: 'id' reply_policy: FOLLOWERS
      CreatePost         | reply_policy         | author: 'ann' request_id: 'id' reply_policy: NOBODY reply_to: 1
      CreatePost         | quote_policy         | author: 'ann' request_id: 'id' quote_policy: 9
      CreatePost         | quote_of             | author: 'ann' request_id: 'id' quote_of: 1 announce: true | an announcement can't quote: write the post's address into its text
      CreatePost         | language             | author: 'ann' request_id: 'id' language: 'German' | the language 'German' is no code of ISO 639, such as 'de'
      CreatePost         | request_id           | author: 'ann'                         | the request_id is empty; without one the call cannot be repeated safely
      CreatePost         | request_id           | author: 'ann' request_id: 'i{65}'     | the request_id 'i{40}…' is too long: it has 65 bytes, and the limit is 64
      CreatePost         | pictures             | author: 'ann' request_id: 'id' (pictures { id: 1 } ){5}
      CreatePost         | pictures.id          | author: 'ann' request_id: 'id' pictures {}
      CreatePost         | pictures.description | author: 'ann' request_id: 'id' pictures { id: 1 description: 'x{1501}' }
      CreatePost         | documents            | author: 'ann' request_id: 'id' (documents { id: 1 } ){5}
      CreatePost         | documents.id         | author: 'ann' request_id: 'id' documents {}
      CreatePost         | documents.name       | author: 'ann' request_id: 'id' documents { id: 1 name: 'a.html' }
      DeletePost         | author               | index: 1
      DeletePost         | index                | author: 'ann'
      AddPicture         | opening              |
      AddPicture         | opening.user         | opening {}
      AddPicture         | opening.description  | opening { user: 'eve' description: 'x{1501}' }
      AddPicture         | opening.size_bytes   | opening { user: 'eve' size_bytes: 9000000 }
      AddPicture         | piece                | opening { user: 'eve' }
      AddPicture         | piece                | opening { user: 'eve' } & opening { user: 'eve' }
      AddPicture         | piece                | opening { user: 'eve' } & piece: 'x'
      AddPicture         | piece                | opening { user: 'eve' } & piece: 'x{65537}'
      AddDocument        | opening              |
      AddDocument        | opening.user         | opening {}
      AddDocument        | opening.name         | opening { user: 'eve' }
      AddDocument        | opening.size_bytes   | opening { user: 'eve' name: 'a.pdf' size_bytes: 9000000 }
      AddDocument        | piece                | opening { user: 'eve' name: 'a.pdf' }
      AddDocument        | piece                | opening { user: 'eve' name: 'a.pdf' } & piece: 'x'
      AddClip            | opening              |
      AddClip            | opening.user         | opening {}
      AddClip            | opening.description  | opening { user: 'eve' description: 'x{1501}' }
      AddClip            | opening.size_bytes   | opening { user: 'eve' size_bytes: 400000000 }
      AddClip            | piece                | opening { user: 'eve' }
      AddClip            | piece                | opening { user: 'eve' } & piece: 'x'
      CancelClip         | user                 | id: 1
      CancelClip         | id                   | user: 'ann'
      DownloadDocument   | index                |
      DownloadDocument   | position             | index: 1 position: -1
      GetPicture         | user                 | id: 1
      GetPicture         | id                   | user: 'ann'
      UpdatePicture      | user                 | id: 1
      UpdatePicture      | id                   | user: 'ann'
      UpdatePicture      | description          | user: 'ann' id: 1 description: 'x{1501}'
      DeletePicture      | name                 | name: 'x'
      StreamPosts        | opening              | post { sequence: 1 }                  | the first message must have an opening
      StreamPosts        | opening.author       | opening { writer: 7 }                 | the opening.author is empty
      StreamPosts        | opening.writer       | opening { author: 'ann' }             | the opening.writer can't be 0: choose a random number
      StreamPosts        | post                 | opening { author: 'ann' writer: 7 } & opening { author: 'ann' writer: 7 } | each message after the first must have a post
      StreamPosts        | post                 | opening { author: 'ann' writer: 7 } & | each message after the first must have a post
      StreamPosts        | post.sequence        | opening { author: 'ann' writer: 7 } & post {} | the post.sequence is 0; the first post of a writer has 1
      StreamPosts        | post.text            | opening { author: 'ann' writer: 7 } & post { sequence: 1 text: 'x{4097}' } | the post.text 'x{40}…' is too long: it has 4097 bytes, and the limit is 4096
      StreamPosts        | post.author_time     | opening { author: 'ann' writer: 7 } & post { sequence: 1 author_time { seconds: -9000000000000000000 } }
      StreamPosts        | post.reply_to        | opening { author: 'ann' writer: 7 } & post { sequence: 1 reply_to: -1 }
      StreamPosts        | post.quote_of        | opening { author: 'ann' writer: 7 } & post { sequence: 1 quote_of: -1 }
      StreamPosts        | post.reply_policy    | opening { author: 'ann' writer: 7 } & post { sequence: 1 reply_policy: 9 }
      StreamPosts        | post.quote_policy    | opening { author: 'ann' writer: 7 } & post { sequence: 1 quote_policy: MENTIONED }
      StreamPosts        | post.language        | opening { author: 'ann' writer: 7 } & post { sequence: 1 language: 'd' }
      StreamPosts        | post.warning         | opening { author: 'ann' writer: 7 } & post { sequence: 1 warning: 'x{4097}' }
      AddReaction        | user                 | reaction: LIKE index: 1
      AddReaction        | reaction             | user: 'ann' index: 1                  | the reaction must be LIKE, BOOST or BOOKMARK
      AddReaction        | index                | user: 'ann' reaction: LIKE
      RemoveReaction     | user                 | reaction: LIKE index: 1
      RemoveReaction     | reaction             | user: 'ann' index: 1
      RemoveReaction     | index                | user: 'ann' reaction: LIKE
      MuteUser           | user                 | muted: 'ann'
      MuteUser           | muted                | user: 'ann' muted: 'ann'
      MuteUser           | seconds              | user: 'ann' muted: 'eve' seconds: -1  | the seconds are -1; use 0 for a mute without an end, or up to 3153600000
      UnmuteUser         | user                 | muted: 'ann'
      UnmuteUser         | muted                | user: 'ann'
      CreateFilter       | user                 | user: ''
      CreateFilter       | request_id           | user: 'ann'
      CreateFilter       | change               | user: 'ann' request_id: 'id' change { title: 'a' contexts: HOME LARGE_FILTER }
      CreateFilter       | change.title         | user: 'ann' request_id: 'id' change { title: 'x{101}' }
      CreateFilter       | change.contexts      | user: 'ann' request_id: 'id' change { title: 'a' contexts: HOME contexts: 0 }
      CreateFilter       | change.action        | user: 'ann' request_id: 'id' change { title: 'a' contexts: HOME action: 9 }
      CreateFilter       | change.seconds       | user: 'ann' request_id: 'id' change { title: 'a' contexts: HOME seconds: -9000000000 }
      CreateFilter       | change.keywords      | user: 'ann' request_id: 'id' change { title: 'a' contexts: HOME (keywords { text: 'a' } ){401} }
      CreateFilter       | change.keywords.id   | user: 'ann' request_id: 'id' change { title: 'a' contexts: HOME keywords { id: -1 } }
      CreateFilter       | change.keywords.text | user: 'ann' request_id: 'id' change { title: 'a' contexts: HOME keywords { text: ' ' } }
      CreateFilter       | change.add_posts     | user: 'ann' request_id: 'id' change { title: 'a' contexts: HOME add_posts: 0 }
      CreateFilter       | change.remove_posts  | user: 'ann' request_id: 'id' change { title: 'a' contexts: HOME remove_posts: 0 }
      DeleteFilter       | user                 | user: '' id: 1
      DeleteFilter       | id                   | user: 'ann'
      DeleteFilter       | only_keyword         | user: 'ann' id: 1 only_keyword: -1
      GetPreferences     | user                 | user: ''
      ListFilters        | user                 | user: ''
      ListRelationships  | user                 | user: ''
      ListRelationships  | ids                  | user: 'ann' (ids: 1 ){1001}
      MuteThread         | user                 | user: ''
      MuteThread         | index                | user: 'ann'
      UnmuteThread       | user                 | user: ''
      UnmuteThread       | index                | user: 'ann'
      SchedulePost       | group                | group: 'x{65}'
      SchedulePost       | post                 | group: 'g'
      SchedulePost       | publish_time         | post { author: 'ann' request_id: 'id' }
      ListScheduledPosts | user                 | user: ''
      MoveScheduledPost  | user                 | user: ''
      MoveScheduledPost  | id                   | user: 'ann'
      MoveScheduledPost  | publish_time         | user: 'ann' id: 1 publish_time { nanos: -1 }
      EditScheduledPost  | user                 | user: ''
      EditScheduledPost  | id                   | user: 'ann'
      EditScheduledPost  | publish_time         | user: 'ann' id: 1 publish_time { nanos: -1 }
      EditScheduledPost  | text                 | user: 'ann' id: 1 text: 'x{4097}'
      EditScheduledPost  | warning              | user: 'ann' id: 1 text: 'x{4000}' warning: 'w{97}'
      EditScheduledPost  | sheet_end_time       | user: 'ann' id: 1 sheet_end_time { nanos: -1 }
      CancelScheduledPost | user                | user: ''
      CancelScheduledPost | id                  | user: 'ann'
      PinPost            | user                 | user: ''
      PinPost            | index                | user: 'ann'
      UnpinPost          | user                 | user: ''
      UnpinPost          | index                | user: 'ann'
      ListPinnedPosts    | owner                | owner: ''
      ListPinnedPosts    | viewer               | owner: 'ann' viewer: 'x{65}'
      UpdateFilter       | user                 | user: '' id: 1
      UpdateFilter       | id                   | user: 'ann'
      UpdateFilter       | change               | user: 'ann' id: 1 change { title: 'a' contexts: HOME LARGE_FILTER }
      UpdateFilter       | change.title         | user: 'ann' id: 1 change { title: 'x{101}' }
      UpdateFilter       | change.contexts      | user: 'ann' id: 1 change { title: 'a' contexts: HOME contexts: 0 }
      UpdateFilter       | change.action        | user: 'ann' id: 1 change { title: 'a' contexts: HOME action: 9 }
      UpdateFilter       | change.seconds       | user: 'ann' id: 1 change { title: 'a' contexts: HOME seconds: -9000000000 }
      UpdateFilter       | change.keywords      | user: 'ann' id: 1 change { title: 'a' contexts: HOME (keywords { text: 'a' } ){401} }
      UpdateFilter       | change.keywords.id   | user: 'ann' id: 1 change { title: 'a' contexts: HOME keywords { id: -1 } }
      UpdateFilter       | change.keywords.text | user: 'ann' id: 1 change { title: 'a' contexts: HOME keywords { text: ' ' } }
      UpdateFilter       | change.add_posts     | user: 'ann' id: 1 change { title: 'a' contexts: HOME add_posts: 0 }
      UpdateFilter       | change.remove_posts  | user: 'ann' id: 1 change { title: 'a' contexts: HOME remove_posts: 0 }
      GetEmail           | user                 | user: ''
      UpdateEmail        | user                 | user: ''
      DeleteEmail        | user                 | user: ''
      CancelEmailCode    | user                 | user: ''
      VerifyEmail        | user                 | user: ''
      SendEmailCode      | user                 | user: ''
      SendEmailCode      | address              | user: 'ann' address: 'a@example.org\\nBcc: b@example.org'
      SendEmailCode      | password             | user: 'ann' address: 'a@example.org' password: 'x{73}'
      VerifyEmail        | code                 | user: 'ann' code: '123'
      RequestPasswordReset | account              | account: ' '
      RequestPasswordReset | account              | account: 'x{255}'
      UpdatePreferences  | user                 | user: ''
      UpdatePreferences  | language             | user: 'ann' language: 'German'
      UpdatePreferences  | locale               | user: 'ann' locale: 'German'
      UpdatePreferences  | device_locale        | user: 'ann' device_locale: 'German'
      UpdateRelationship | user                 | user: ''
      UpdateRelationship | other                | user: 'ann'
      UpdateRelationship | note                 | user: 'ann' other: 'bob' note: 'x{2001}'
      ListMuted          | user                 | page_size: 1
      ListMuted          | page_size            | user: 'ann' page_size: -1
      ListMuted          | page_token           | user: 'ann' page_token: 'x'
      ListPosts          | author               | page_size: 1
      ListPosts          | page_size            | author: 'ann' page_size: -1
      ListPosts          | page_token           | author: 'ann' page_token: 'e1.0.1'
      ListPosts          | page_token           | author: 'ann' page_token: 'p1.0.zzz'  | the page_token is beyond the end of the timeline
      ListPosts          | page_token           | author: 'ann' page_token: 'p1.7.1'    | the page_token is from before this cluster was restored: start again without it
      ListPosts          | viewer               | author: 'ann' viewer: 'x{65}'
      ListPosts          | range                | author: 'ann' range { after: 1 } page_token: 'x' | use either a page_token or a range, not both
      ListPosts          | range.before         | author: 'ann' range { before: -1 }
      ListPosts          | range.after          | author: 'ann' range { after: -1 }     | the range.after is -1; indexes start at 1
      ListHomeTimeline   | user                 | page_size: 1
      ListHomeTimeline   | page_size            | user: 'ann' page_size: -1
      ListHomeTimeline   | page_token           | user: 'ann' page_token: 'x'
      ListHomeTimeline   | page_token           | user: 'ann' page_token: 'h1.0.1.zzz'  | the page_token is beyond the end of the timeline
      ListHomeTimeline   | page_token           | user: 'ann' page_token: 'h1.0.3.2'    | the page_token 'h1.0.3.2' is not valid: use one from a response
      ListHomeTimeline   | range                | user: 'ann' range { after: 1 } page_token: 'x'
      ListHomeTimeline   | range.before         | user: 'ann' range { before: -1 }
      ListHomeTimeline   | range.after          | user: 'ann' range { after: -1 }
      WatchHomeTimeline  | user                 | cursor: ''
      WatchHomeTimeline  | cursor               | user: 'ann' cursor: 'tomorrow'        | the cursor 'tomorrow' is not valid: use one from a response
      WatchHomeTimeline  | cursor               | user: 'ann' cursor: 'c1.0.zzz'        | the cursor is beyond the end of the timeline
      ListPublicTimeline | page_size            | page_size: -1
      ListPublicTimeline | page_token           | page_token: 'x'
      ListPublicTimeline | viewer               | viewer: 'x{65}'
      ListPublicTimeline | range                | range { after: 1 } page_token: 'x'
      ListPublicTimeline | range.before         | range { before: -1 }
      ListPublicTimeline | range.after          | range { after: -1 }
      SearchPosts        | query                | query: ' '                            | the query has no words
      SearchPosts        | author               | query: 'x' author: 'x{65}'
      SearchPosts        | page_size            | query: 'x' page_size: -1
      SearchPosts        | page_token           | query: 'x' page_token: 'x'
      SearchPosts        | viewer               | query: 'x' viewer: 'x{65}'
      SearchPosts        | tag                  | tag: 'no tag'
      SearchPosts        | or_tags              | tag: 'tea' or_tags: 'no tag'
      SearchPosts        | and_tags             | tag: 'tea' and_tags: 'no tag'
      SearchPosts        | not_tags             | tag: 'tea' not_tags: ['a', 'b', 'c', 'd', 'e'] | 5 tags are too many: the limit is 4 in not_tags
      SearchPosts        | range                | tag: 'tea' range { after: 1 } page_token: 'x'
      SearchPosts        | range.before         | tag: 'tea' range { before: -1 }
      SearchPosts        | range.after          | tag: 'tea' range { after: -1 }
      GetPost            | index                | index: 0                              | the index is 0; indexes start at 1
      GetPost            | viewer               | index: 1 viewer: 'x{65}'
      BatchGetPosts      | indexes              | indexes: 0
      BatchGetPosts      | viewer               | indexes: 1 viewer: 'x{65}'
      GetThread          | index                | index: 0
      GetThread          | viewer               | index: 1 viewer: 'x{65}'
      GetThread          | page_token           | index: 1 page_token: 'x'
      GetThread          | page_size            | index: 1 page_size: -1
      ListReactedPosts   | user                 | reaction: LIKE
      ListReactedPosts   | reaction             | user: 'ann'
      ListReactedPosts   | page_size            | user: 'ann' reaction: LIKE page_size: -1
      ListReactedPosts   | page_token           | user: 'ann' reaction: LIKE page_token: 'x'
      ListReactedPosts   | viewer               | user: 'ann' reaction: LIKE viewer: 'x{65}'
      GetPoll            | index                | viewer: 'ann'
      GetPoll            | viewer               | index: 1 viewer: 'x{65}'
      Vote               | user                 | index: 1 choices: 0
      Vote               | index                | user: 'ann' choices: 0
      Vote               | choices              | user: 'ann' index: 1                  | the vote is empty: choose an option
      CreatePost         | poll                 | author: 'ann' request_id: 'id' poll { options: 'a' } | a poll needs 2 to 10 options, not 1
      CreatePost         | poll                 | author: 'ann' request_id: 'id' poll { (options: 'a' ){11} }
      CreatePost         | poll.options         | author: 'ann' request_id: 'id' poll { options: ['a', ' '] }
      CreatePost         | poll.options         | author: 'ann' request_id: 'id' poll { options: ['a', 'a '] } | the post has the option 'a' twice: remove one
      CreatePost         | poll.options         | author: 'ann' request_id: 'id' poll { options: ['a', 'b\\nc'] }
      CreatePost         | poll.options         | author: 'ann' request_id: 'id' poll { options: ['a', 'x{101}'] }
      CreatePost         | poll.duration_seconds | author: 'ann' request_id: 'id' poll { options: ['a', 'b'] duration_seconds: 299 } | a poll lasts from 5 minutes to 31 days, not 299 seconds
      CreatePost         | poll.duration_seconds | author: 'ann' request_id: 'id' poll { options: ['a', 'b'] duration_seconds: 2678401 }
      StreamPosts        | post.poll            | opening { author: 'ann' writer: 7 } & post { sequence: 1 poll {} }
      StreamPosts        | post.poll.options    | opening { author: 'ann' writer: 7 } & post { sequence: 1 poll { options: ['a', ''] } }
      StreamPosts        | post.poll.duration_seconds | opening { author: 'ann' writer: 7 } & post { sequence: 1 poll { options: ['a', 'b'] } }
      AnswerSheet        | user                 | index: 1
      AnswerSheet        | index                | user: 'ann'
      AnswerSheet        | choices              | user: 'ann' index: 1 (choices: 0 ){31}
      AnswerSheet        | replaces             | user: 'ann' index: 1 replaces: -1
      CreatePost         | poll.sheet.event.start_time | author: 'ann' request_id: 'id' poll { options: ['a', 'b'] sheet { names: AUTHOR event { start_time { seconds: -1 } } } }
      CreatePost         | poll.sheet.event.end_time | author: 'ann' request_id: 'id' poll { options: ['a', 'b'] sheet { names: AUTHOR event { end_time { seconds: 9 } } } }
      CreatePost         | poll.sheet.event.location | author: 'ann' request_id: 'id' poll { options: ['a', 'b'] sheet { names: AUTHOR event { location: 'x{201}' } } }
      CreatePost         | poll.sheet           | author: 'ann' request_id: 'id' poll { options: ['a', 'b'] hide_totals: true sheet { names: AUTHOR } }
      CreatePost         | poll.sheet.names     | author: 'ann' request_id: 'id' poll { options: ['a', 'b'] sheet {} }
      CreatePost         | poll.sheet.places    | author: 'ann' request_id: 'id' poll { options: ['a', 'b'] sheet { names: AUTHOR places: 1 } }
      CreatePost         | poll.sheet.places    | author: 'ann' request_id: 'id' poll { options: ['a', 'b'] sheet { names: AUTHOR places: [0, 10001] } }
      CreatePost         | poll.duration_seconds | author: 'ann' request_id: 'id' poll { options: ['a', 'b'] duration_seconds: 31622401 sheet { names: AUTHOR } }
      ListSheetAnswers   | user                 | index: 1
      ListSheetAnswers   | index                | user: 'ann'
      ListSheetAnswers   | page_size            | user: 'ann' index: 1 page_size: -1
      ListSheetAnswers   | page_token           | user: 'ann' index: 1 page_token: '-1'
      RemindSheet        | user                 | index: 1
      RemindSheet        | index                | user: 'ann'
      RemoveSheetAnswer  | user                 | index: 1 answer: 1
      RemoveSheetAnswer  | index                | user: 'ann' answer: 1
      RemoveSheetAnswer  | answer               | user: 'ann' index: 1
      ListUpcoming       | user                 | any: true
      ListUpcoming       | page_size            | user: 'ann' page_size: -1
      ListUpcoming       | page_token           | user: 'ann' page_token: 'x'
      AnswerSheet        | member               | user: 'ann' index: 1 member: 'x{65}'
      ListUpcoming       | group                | user: 'ann' group: 'x{65}'
      AnswerSheet        | people               | user: 'ann' index: 1 (people {} ){11}
      AnswerSheet        | people.choices       | user: 'ann' index: 1 people { (choices: 0 ){31} }
      AnswerSheet        | people.name          | user: 'ann' index: 1 people { name: 'x{51}' }
      AnswerSheet        | people.id            | user: 'ann' index: 1 people { id: -1 }
      ListAnswerNames    | user                 | user: ''
      RemoveAnswerName   | user                 | id: 1
      RemoveAnswerName   | id                   | user: 'ann'
      CreateSeries       | post                 | post { announce: true }
      CreateSeries       | group                | group: 'x{65}' post { author: 'eve' request_id: 'id' poll { options: 'I' sheet { names: AUTHOR event { start_time { seconds: 1900000000 } time_zone: 'UTC' } } } }
      CreateSeries       | days_ahead           | group: 'club' days_ahead: 29 post { author: 'eve' request_id: 'id' poll { options: 'I' sheet { names: AUTHOR event { start_time { seconds: 1900000000 } time_zone: 'UTC' } } } }
      CreateSeries       | every_weeks          | group: 'club' post { author: 'eve' request_id: 'id' poll { options: 'I' sheet { names: AUTHOR event { start_time { seconds: 1900000000 } time_zone: 'UTC' } } } }
      CreateSeries       | last_day             | group: 'club' every_weeks: 1 post { author: 'eve' request_id: 'id' poll { options: 'I' sheet { names: AUTHOR event { start_time { seconds: 1900000000 } time_zone: 'UTC' } } } }
      GetSeries          | user                 | id: 1
      GetSeries          | id                   | user: 'eve'
      CreateSeries       | utc_offsets_minutes  | (utc_offsets_minutes: 0 ){55} post { author: 'eve' request_id: 'id' poll { options: 'I' sheet { names: AUTHOR event { start_time { seconds: 1900000000 } time_zone: 'UTC' } } } }
      ListSeries         | user                 | user: ''
      ListSeries         | group                | user: 'eve' group: 'x{65}'
      ListSeries         | page_size            | user: 'eve' page_size: -1
      ListSeries         | page_token           | user: 'eve' page_token: 'x'
      ListSeriesAnswers  | user                 | id: 1
      ListSeriesAnswers  | id                   | user: 'eve'
      ListSeriesAnswers  | page_token           | user: 'eve' id: $series page_token: 'x'
      SetAbsence         | user                 | id: 1
      SetAbsence         | id                   | user: 'eve' first_day: '2030-03-17' last_day: '2030-03-17'
      SetAbsence         | first_day            | user: 'eve' id: $series first_day: '2030-02-30'
      SetAbsence         | last_day             | user: 'eve' id: $series first_day: '2030-03-17' last_day: '2030-03-16'
      SetAbsence         | person               | user: 'eve' id: $series first_day: '2030-03-17' last_day: '2030-03-17' person { name: 'Mia' }
      SetAbsence         | person.id            | user: 'eve' id: $series person { id: -1 }
      SetAbsence         | person.name          | user: 'eve' id: $series person { name: 'x{51}' }
      EndSeries          | user                 | id: 1
      EndSeries          | id                   | user: 'eve'
      UpdateSeries       | user                 | id: 1
      UpdateSeries       | id                   | user: 'eve'
      UpdateSeries       | number               | user: 'eve' id: $series number: 1 location: 'x'
      UpdateSeries       | number               | user: 'eve' id: $series skipped: true
      UpdateSeries       | last_day             | user: 'eve' id: $series last_day: '2040-01-01'
      UpdateSeries       | deadline_time        | user: 'eve' id: $series deadline_time { seconds: 1 }
      UpdateSeries       | text                 | user: 'eve' id: $series text: ' '
      UpdateSeries       | start_time           | user: 'eve' id: $series start_time { seconds: 1 }
      UpdateSeries       | duration_minutes     | user: 'eve' id: $series duration_minutes: -1
      UpdateSeries       | location             | user: 'eve' id: $series location: 'x{201}'
      UpdateSeries       | options              | user: 'eve' id: $series (options {} ){31}
      UpdateSeries       | options.position     | user: 'eve' id: $series options { position: 5 }
      UpdateSeries       | options.text         | user: 'eve' id: $series options { text: ' ' }
      UpdateSeries       | options.places       | user: 'eve' id: $series options { places: -1 }
      StreamPosts        | post.poll.sheet      | opening { author: 'ann' writer: 7 } & post { sequence: 1 poll { sheet {} } }
      UpdateSheet        | user                 | index: 1
      UpdateSheet        | index                | user: 'ann'
      UpdateSheet        | text                 | user: 'eve' index: $sheet text: 'x{70000}'
      UpdateSheet        | options              | user: 'eve' index: $sheet (options {} ){31}
      UpdateSheet        | options.position     | user: 'eve' index: $sheet options { position: 5 }
      UpdateSheet        | options.text         | user: 'eve' index: $sheet options { text: ' ' }
      UpdateSheet        | options.places       | user: 'eve' index: $sheet options { places: -1 }
      UpdateSheet        | end_time             | user: 'eve' index: $sheet end_time { seconds: 9000000000 }
      UpdateSheet        | event.start_time     | user: 'ann' index: 1 event { start_time { seconds: -1 } }
      UpdateSheet        | event.end_time       | user: 'ann' index: 1 event { end_time { seconds: 9 } }
      UpdateSheet        | event.location       | user: 'ann' index: 1 event { location: 'x{201}' }
      ListQuotes         | index                | page_size: 1
      ListQuotes         | page_size            | index: 1 page_size: -1
      ListQuotes         | page_token           | index: 1 page_token: 'x'
      ListQuotes         | viewer               | index: 1 viewer: 'x{65}'
      ListQuotes         | range                | index: 1 range { after: 1 } page_token: 'x'
      ListQuotes         | range.before         | index: 1 range { before: -1 }
      ListQuotes         | range.after          | index: 1 range { after: -1 }
      DetachQuote        | user                 | user: ''
      DetachQuote        | index                | user: 'ann'
      UpdatePostPolicy   | author               | author: ''
      UpdatePostPolicy   | index                | author: 'ann'
      UpdatePostPolicy   | reply_policy         | author: 'ann' index: 1 reply_policy: FOLLOWERS
      UpdatePostPolicy   | quote_policy         | author: 'ann' index: 1 quote_policy: MENTIONED
      GetReplyRule       | user                 | user: ''
      GetReplyRule       | index                | user: 'ann'
      CloseThread        | index                | index: -1
      CloseThread        | rule                 | index: 1 rule: 9
      UpdateNotices      | privacy              | privacy: 'x{20001}'
      UpdateNotices      | legal                | legal: 'x{20001}'
      SetLogo            | picture              | picture: -1
      SetLogo            | user                 | picture: 1
      UpdatePreferences  | quote_policy         | user: 'ann' quote_policy: MENTIONED
      ListReactors       | index                | reaction: LIKE
      ListReactors       | reaction             | index: 1 reaction: BOOKMARK           | bookmarks are private: ask for LIKE or BOOST
      ListReactors       | page_size            | index: 1 reaction: LIKE page_size: -1
      ListReactors       | page_token           | index: 1 reaction: LIKE page_token: 'x'
      ListReactors       | viewer               | index: 1 reaction: LIKE viewer: 'x{65}'
      ListNotifications  | user                 | page_size: 1
      ListNotifications  | page_size            | user: 'ann' page_size: -1
      ListNotifications  | page_token           | user: 'ann' page_token: 'x'
      ListNotifications  | range                | user: 'ann' range { after: 1 } page_token: 'x'
      ListNotifications  | range.before         | user: 'ann' range { before: -1 }
      ListNotifications  | range.after          | user: 'ann' range { after: -1 }
      ListNotifications  | kinds                | user: 'ann' kinds: KIND_UNSPECIFIED
      ListNotifications  | grouped_kinds        | user: 'ann' grouped_kinds: MENTION
      ListNotifications  | group_key            | user: 'ann' group_key: 'x'
      CreateUser         | invitation           | name: 'c' invitation: 'x{201}'        | the invitation is too long: send only the part of the link behind /invite/
      SetPassword        | invitation           | name: 'ann' invitation: 'x{201}'
      UpdateUser         | rule                 | name: 'ann' rule: 1                   | the community has no rule 1; use 0 to name none
      DeleteUser         | rule                 | name: 'ann' rule: -1
      DeletePost         | rule                 | author: 'ann' index: 1 rule: 1
      DeletePicture      | rule                 | name: 'a{64}' rule: 1
      ListUsers          | order                | order: 9
      ListUsers          | order                | skip: 1
      ListUsers          | order                | order: NEWEST query: 'a'
      ListUsers          | skip                 | order: NEWEST skip: -1
      ListUsers          | standing             | standing: 9
      GetCommunity       | invitation           | invitation: 'x{201}'
      UpdateCommunity    | readers              | readers: INVITED                      | the readers can be EVERYBODY or MEMBERS
      UpdateCommunity    | joiners              | joiners: MEMBERS                      | the joiners can be EVERYBODY, APPROVED or INVITED
      UpdateCommunity    | name                 | name: 'x{201}'                        | the name 'x{40}…' is too long: it has 201 characters, and the limit is 200
      UpdateCommunity    | name                 | name: 'a\\nb'
      UpdateCommunity    | about                | about: 'x{2001}'
      UpdateCommunity    | messages             | messages: 9
      UpdateCommunity    | contact              | contact: 'x{501}'
      UpdateCommunity    | rules                | rules { (texts: 'x' ){31} }           | 31 rules are too many: the limit is 30
      UpdateCommunity    | rules.texts          | rules { texts: 'x{501}' }
      SetStaff           | name                 | staff: true
      SetStaff           | if_state             | name: 'eve' if_state: 99
      SetStanding        | if_state             | name: 'eve' standing: MEMBER if_state: 99
      DeleteUser         | if_state             | name: 'ann' if_state: 99
      GetRetention       | group                | group: 'x{65}'
      GetRetentionPreview | group                | days: 1 group: 'x{65}'
      SetRetention       | group                | days: 1 group: 'x{65}'
      GetRetentionPreview | days                 | days: 0                               | days is 0; it must be from 1 to 36500
      SetRetention       | days                 | days: -1                              | days is -1; it must be from 0 to 36500
      SetRetention       | days                 | days: 36501
      SetStanding        | name                 | standing: MEMBER
      SetStanding        | standing             | name: 'eve'
      SetStanding        | standing             | name: 'eve' standing: 9               | the standing can be MEMBER, WAITING, SUSPENDED or ADMINISTRATOR
      SetStanding        | rule                 | name: 'eve' standing: SUSPENDED rule: 1
      CreateGroup        | user                 | group: 'g' user: 'x{65}'
      CreateGroup        | group                | group: ''
      CreateGroup        | display_name         | group: 'g' display_name: 'x{201}'
      CreateGroup        | about                | group: 'g' about: 'x{1001}'
      GetGroup           | group                | group: ''
      ListGroups         | query                | query: 'x{4097}'
      ListGroups         | ids                  | ids: 0
      ListGroups         | page_size            | page_size: -1
      ListGroups         | page_token           | page_token: 'x'
      UpdateGroup        | user                 | group: 'g' user: 'x{65}'
      UpdateGroup        | group                | group: ''
      UpdateGroup        | display_name         | group: 'g' display_name: 'x{201}'
      UpdateGroup        | about                | group: 'g' about: 'x{1001}'
      DeleteGroup        | user                 | group: 'g' user: 'x{65}'
      DeleteGroup        | group                | group: ''
      UndoDeletion       | name                 | name: ''
      ListPendingDeletions | page_size          | page_size: -1
      ListPendingDeletions | page_token         | page_token: 'x'
      JoinGroup          | user                 | group: 'g' user: 'x{65}'
      JoinGroup          | group                | group: ''
      JoinGroup          | invitation           | group: 'g' invitation: '!{201}'
      SetGroupMember     | user                 | group: 'g' member: 'ann' user: 'x{65}'
      SetGroupMember     | group                | member: 'ann' group: ''
      SetGroupMember     | member               | group: 'g' member: ''
      SetGroupMember     | role                 | group: 'g' member: 'ann' role: REQUESTED
      RemoveGroupMember  | user                 | group: 'g' member: 'ann' user: 'x{65}'
      SetGroupMember     | if_role              | group: 'g' member: 'ann' if_role: 9
      RemoveGroupMember  | if_role              | group: 'g' member: 'ann' if_role: 9
      RemoveGroupMember  | group                | member: 'ann' group: ''
      RemoveGroupMember  | member               | group: 'g' member: ''
      ListGroupMembers   | group                | group: ''
      ListGroupMembers   | page_size            | group: 'g' page_size: -1
      ListGroupMembers   | page_token           | group: 'g' page_token: 'x'
      UpdateGroupChoices | user                 | group: 'g' user: 'x{65}'
      UpdateGroupChoices | group                | group: ''
      UpdateGroupChoices | read_index           | group: 'g' read_index: -1
      CreateGroupPost    | group                | group: ''
      CreateGroupPost    | post                 | group: 'g'
      ListGroupPosts     | group                | group: ''
      ListGroupPosts     | viewer               | group: 'g' viewer: 'x{65}'
      ListGroupPosts     | query                | group: 'g' query: 'x{4097}'
      ListGroupPosts     | tag                  | group: 'g' tag: 'no tag'
      ListGroupPosts     | page_size            | group: 'g' page_size: -1
      ListGroupPosts     | page_token           | group: 'g' page_token: 'x'
      ListGroupPosts     | range                | group: 'g' range { after: 1 } page_token: 'x'
      ListGroupPosts     | range.before         | group: 'g' range { before: -1 }
      ListGroupPosts     | range.after          | group: 'g' range { after: -1 }
      GetGroup           | id                   | id: -1
      AddInvitations     | groups               | (groups: 'g' ){21}
      AddInvitations     | groups               | for_user: 'eve' groups: 'g'
      ListInvitations    | group                | group: 'x{65}'
      AddInvitations     | links                | links: 1001                           | the links are 1001; use 0 to 1000
      AddInvitations     | people               | people: -1
      AddInvitations     | days                 | days: 36501
      AddInvitations     | for_user             | for_user: 'eve' links: 2
      MailInvitations    | invitees             | (invitees {} ){1001}
      MailInvitations    | invitees.address     | invitees { address: 'x{1001}' }
      MailInvitations    | invitees.name        | invitees { name: 'x{1001}' }
      MailInvitations    | invitees.groups      | invitees { groups: 'x{1001}' }
      MailInvitations    | invitees.language    | invitees { language: 'x{1001}' }
      MailInvitations    | days                 | days: 36501
      ListInvitations    | page_size            | page_size: -1
      ListInvitations    | page_token           | page_token: 'x'
      RemoveInvitation   | index                | index: 0
      AddInvitations     | labels               | links: 2 labels: 'a'                  | 2 links need as many labels, not 1
      AddInvitations     | labels               | labels: 'x{101}'
      AddInvitations     | labels               | labels: 'a\\nb'
      AddInvitations     | labels               | (labels: 'a' ){1001}
      AddInvitations     | labels               | for_user: 'eve' labels: 'a'
      ListInvitationLinks | index               | index: 0
      WithdrawInvitationLink | index            | number: 1
      WithdrawInvitationLink | number           | index: 1
      EncodeQrCodes      | texts                | (texts: 'a' ){11}
      EncodeQrCodes      | texts                | texts: 'x{321}'                       | one of the texts has 321 bytes, and the limit is 320
      BlockUser          | user                 | blocked: 'ann'
      BlockUser          | blocked              | user: 'ann' blocked: 'ann'            | user and blocked are both 'ann'; users can't block themselves
      UnblockUser        | user                 | blocked: 'ann'
      UnblockUser        | blocked              | user: 'ann'
      ListBlocked        | user                 | page_size: 1
      ListBlocked        | page_size            | user: 'ann' page_size: -1
      ListBlocked        | page_token           | user: 'ann' page_token: 'm1.0.0.1'
      AddReport          | user                 | about: 'ann'
      AddReport          | about                | user: 'ann' about: 'ann'
      AddReport          | about_id             | user: 'ann' about_id: 1               | users can't report themselves
      CreateUser         | join_reason          | name: 'c' join_reason: 'x{5000}'
      MarkRead           | announcement         | user: 'ann' announcement: -1
      UpdatePost         | replaces             | author: 'ann' index: 1 replaces { nanos: -1 }
      AddReport          | text                 | user: 'ann' about: 'bob' text: 'x{1001}'
      AddReport          | posts                | user: 'ann' about: 'bob' posts: 0
      AddReport          | posts                | user: 'ann' about: 'bob' posts: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11] | 11 posts are too many: the limit is 10 for a report
      ListReports        | page_size            | page_size: -1
      ListReports        | page_token           | page_token: 'x'
      CloseReport        | index                | index: 0
      CloseReport        | result               | index: 1 result: 9
      AddReport          | rules                | user: 'ann' about: 'bob' rules: 9     | the community has no rule 9
      ListDeeds          | page_size            | page_size: -1
      ListDeeds          | page_token           | page_token: 'x'
      UpdatePost         | author               | index: 1
      UpdatePost         | index                | author: 'ann'
      UpdatePost         | text                 | author: 'ann' index: 1 text: 'x{4097}'
      UpdatePost         | warning              | author: 'ann' index: 1 text: 'x{4000}' warning: 'w{97}'
      UpdatePost         | pictures             | author: 'ann' index: 1 (pictures { id: 1 } ){5}
      UpdatePost         | pictures.id          | author: 'ann' index: 1 pictures {}
      UpdatePost         | pictures.description | author: 'ann' index: 1 pictures { id: 1 description: 'x{1501}' }
      UpdatePost         | language             | author: 'ann' index: 1 language: 'German'
      ListAnnouncements  | viewer               | viewer: 'x{65}'
      ListAnnouncements  | page_size            | page_size: -1
      ListAnnouncements  | page_token           | page_token: 'x'
      GetReadReceipts    | author               | index: 1
      GetReadReceipts    | index                | author: 'ann'
      GetReadReceipts    | page_size            | author: 'ann' index: 1 page_size: -1
      GetReadReceipts    | page_token           | author: 'ann' index: 1 page_token: 'x'
      MarkRead           | announcement_version | user: 'ann' announcement: 1 announcement_version: -1
      MarkRead           | talk                 | user: 'ann' talk: -1 talk_index: 1
      MarkRead           | talk_index           | user: 'ann' talk: 1 talk_index: -1
      SendMessage        | author               | talk: 1 request_id: 'id'
      SendMessage        | people               | author: 'eve' request_id: 'id'
      SendMessage        | people               | author: 'eve' request_id: 'id' people: '' | one of the names is empty
      SendMessage        | talk                 | author: 'eve' request_id: 'id' talk: -1
      SendMessage        | text                 | author: 'eve' request_id: 'id' talk: 1 text: 'x{4097}'
      SendMessage        | request_id           | author: 'eve' talk: 1
      SendMessage        | reply_to             | author: 'eve' request_id: 'id' talk: 1 reply_to: -1
      SendMessage        | warning              | author: 'eve' request_id: 'id' talk: 1 text: 'x{4000}' warning: 'w{97}'
      SendMessage        | pictures             | author: 'eve' request_id: 'id' talk: 1 (pictures { id: 1 } ){5}
      SendMessage        | pictures.id          | author: 'eve' request_id: 'id' talk: 1 pictures {}
      SendMessage        | pictures.description | author: 'eve' request_id: 'id' talk: 1 pictures { id: 1 description: 'x{1501}' }
      SendMessage        | language             | author: 'eve' request_id: 'id' talk: 1 language: 'German'
      SendMessage        | documents            | author: 'eve' request_id: 'id' talk: 1 (documents { id: 1 } ){5}
      SendMessage        | documents.id         | author: 'eve' request_id: 'id' talk: 1 documents {}
      SendMessage        | documents.name       | author: 'eve' request_id: 'id' talk: 1 documents { id: 1 }
      ListTalks          | user                 | page_size: 1
      ListTalks          | people               | user: 'eve' people: 'eve'
      ListTalks          | page_size            | user: 'eve' page_size: -1
      ListTalks          | page_token           | user: 'eve' page_token: 'x'
      ListTalks          | range                | user: 'eve' page_token: 'x' range { before: 1 }
      ListTalks          | range.before         | user: 'eve' range { before: -1 }
      ListTalks          | range.after          | user: 'eve' range { after: -1 }
      ListMessages       | user                 | talk: 1
      ListMessages       | talk                 | user: 'eve'
      ListMessages       | page_size            | user: 'eve' talk: 1 page_size: -1
      ListMessages       | page_token           | user: 'eve' talk: 1 page_token: 'x'
      ListMessages       | range                | user: 'eve' talk: 1 page_token: 'x' range { before: 1 }
      ListMessages       | range.before         | user: 'eve' talk: 1 range { before: -1 }
      ListMessages       | range.after          | user: 'eve' talk: 1 range { after: -1 }
      LeaveTalk          | user                 | talk: 1
      LeaveTalk          | talk                 | user: 'eve'
      HideTalk           | user                 | talk: 1
      HideTalk           | talk                 | user: 'eve'
      DeleteMessage      | author               | index: 1
      DeleteMessage      | index                | author: 'eve'
      DeleteMessage      | rule                 | author: 'eve' index: 1 rule: 1
      SetPush            | user                 | policy: 'all'
      SetPush            | endpoint             | user: 'eve' endpoint: 'x'
      SetPush            | p256dh               | user: 'eve' endpoint: 'https://push.invalid/1'
      SetPush            | auth                 | user: 'eve' endpoint: 'https://push.invalid/1' p256dh: 'KEY'
      SetPush            | origin               | user: 'eve' endpoint: 'https://push.invalid/1' p256dh: 'KEY' auth: 'A{22}' origin: 'x'
      SetPush            | alerts               | user: 'eve' alerts: 'a b'
      SetPush            | policy               | user: 'eve' policy: 'some'
      GetPush            | user                 | user: ''
      DeletePush         | user                 | user: ''
      RenewPushKey       | replaces             | replaces: 'x'
      NOT_FOUND
      ResetSecondFactors | user                 | user: 'none'                          | there is no user named 'none'
      UpdatePasskey      | id                   | user: 'eve' label: 'x' id: 'x'        | you have no passkey with the id 'x'
      DeletePasskey      | id                   | user: 'eve' id: 'x'                   | you have no passkey with the id 'x'
      GetUser            | name                 | name: 'é'                             | there is no user named 'é'
      UpdateUser         | name                 | name: 'none'                          | there is no user named 'none'
      UpdateUser         | picture              | name: 'ann' picture: 1                | 'ann' has no picture with the id 1
      DeleteUser         | name                 | name: 'none'                          | there is no user named 'none'
      SignOut            | name                 | name: 'none' token_id: 'abcd'         | there is no user named 'none'
      SignOut            | token_id             | name: 'ann' token_id: 'abcd'          | there is no token with the id 'abcd'
      ListTokens         | name                 | name: 'none'                          | there is no user named 'none'
      SetPassword        | name                 | name: 'none' old_password: '12345678' new_password: '12345678' | there is no user named 'none'
      MarkRead           | user                 | user: 'none' index: 1                 | there is no user named 'none'
      FollowUser         | follower             | follower: 'none' followee: 'ann'      | there is no user named 'none'
      FollowUser         | followee             | follower: 'ann' followee: 'none'      | there is no user named 'none'
      UnfollowUser       | follower             | follower: 'none' followee: 'ann'      | there is no user named 'none'
      UnfollowUser       | followee             | follower: 'ann' followee: 'none'      | there is no user named 'none'
      RemoveFollower     | user                 | user: 'none' follower: 'ann'          | there is no user named 'none'
      RemoveFollower     | follower             | user: 'ann' follower: 'none'          | there is no user named 'none'
      ListFollowees      | user                 | user: 'none'                          | there is no user named 'none'
      ListFollowers      | user                 | user: 'none'                          | there is no user named 'none'
      CreatePost         | author               | author: 'none' request_id: 'id'       | there is no user named 'none'
      CreatePost         | reply_to             | author: 'ann' request_id: 'id' reply_to: 99 | there is no post at index 99
      CreatePost         | pictures.id          | author: 'ann' request_id: 'id' pictures { id: 1 } | 'ann' has no picture with the id 1
      DeletePost         | author               | author: 'none' index: 1               | there is no user named 'none'
      DeletePost         | index                | author: 'ann' index: 99               | there is no post by 'ann' at index 99
      AddPicture         | opening.user         | opening { user: 'none' }              | there is no user named 'none'
      GetPicture         | user                 | user: 'none' id: 1                    | there is no user named 'none'
      GetPicture         | id                   | user: 'ann' id: 1                     | 'ann' has no picture with the id 1
      UpdatePicture      | id                   | user: 'ann' id: 1                     | 'ann' has no picture with the id 1
      StreamPosts        | opening.author       | opening { author: 'none' writer: 7 }  | there is no user named 'none'
      StreamPosts        | post.reply_to        | opening { author: 'ann' writer: 7 } & post { sequence: 1 reply_to: 99 } | there is no post at index 99
      AddReaction        | user                 | user: 'none' reaction: LIKE index: 1  | there is no user named 'none'
      RemoveReaction     | user                 | user: 'none' reaction: LIKE index: 1  | there is no user named 'none'
      MuteUser           | user                 | user: 'none' muted: 'bob'             | there is no user named 'none'
      MuteUser           | muted                | user: 'ann' muted: 'none'             | there is no user named 'none'
      ListMuted          | user                 | user: 'none'                          | there is no user named 'none'
      ListPosts          | author               | author: 'none'                        | there is no user named 'none'
      ListHomeTimeline   | user                 | user: 'none'                          | there is no user named 'none'
      WatchHomeTimeline  | user                 | user: 'none'                          | there is no user named 'none'
      WatchHomeTimeline  | user                 | user: 'none' cursor: 'c1.0.1'         | there is no user named 'none'
      SearchPosts        | author               | query: 'x' author: 'none'             | there is no user named 'none'
      GetPost            | index                | index: 1                              | there is no post at index 1
      GetPost            | index                | index: 99                             | there is no post at index 99
      GetThread          | index                | index: 99                             | there is no post at index 99
      ListReactedPosts   | user                 | user: 'none' reaction: LIKE           | there is no user named 'none'
      ListNotifications  | user                 | user: 'none'                          | there is no user named 'none'
      SetRetention       | group                | group: 'none' days: 1                 | there is no group named 'none'
      SetStaff           | name                 | name: 'none' staff: true              | there is no user named 'none'
      SetStanding        | name                 | name: 'none' standing: SUSPENDED      | there is no user named 'none'
      AddInvitations     | for_user             | for_user: 'none'                      | there is no user named 'none'
      RemoveInvitation   | index                | index: 1                              | there is no invitation at index 1
      ListInvitationLinks | index               | index: 1                              | there is no invitation at index 1
      WithdrawInvitationLink | index            | index: 1 number: 1                    | there is no invitation at index 1
      BlockUser          | user                 | user: 'none' blocked: 'ann'           | there is no user named 'none'
      BlockUser          | blocked              | user: 'ann' blocked: 'none'           | there is no user named 'none'
      ListBlocked        | user                 | user: 'none'                          | there is no user named 'none'
      AddReport          | user                 | user: 'none' about: 'ann'             | there is no user named 'none'
      AddReport          | about                | user: 'ann' about: 'none'             | there is no user named 'none'
      AddReport          | posts                | user: 'ann' about: 'bob' posts: 99    | there is no post by 'bob' at index 99
      CloseReport        | index                | index: 1                              | there is no open report at index 1
      ALREADY_EXISTS
      CreateUser         | name                 | name: 'ann'                           | the name 'ann' is already taken
      FAILED_PRECONDITION
      StreamPosts        | post.sequence        | opening { author: 'ann' writer: 7 } & post { sequence: 2 } | post 2 is out of order: an earlier post of this writer is missing, or the writer is unknown
      """;

  /**
   * The fields without a refusal of their own. A stream refuses a whole sheet, an event may be
   * empty, an unknown zone means UTC, a wrong revision is a conflict, a new sheet's end is clamped,
   * and unknown kinds are ignored. A series checks its post with the code of CreatePost.
   */
  private static final String NEVER_INVALID =
      "StreamPosts .*sheet\\..*|.*[ .]event(\\.time_zone)?|Update(Sheet|Series) replaces|.*"
          + " poll\\.sheet\\.end_time|.* known_(kinds|version)|CreateSeries post\\..*|SetAbsence"
          + " person\\.choices";

  /** The methods that would refuse a stranger before they look at the request. */
  private static final String BY_OPERATOR =
      "UpdateNotices|SetLogo|(Add|Delete)Picture|UpdateCommunity|SetStanding|SetStaff|.*Invitation.*|EncodeQrCodes|ListReports|CloseReport|RenewPushKey|ListDeeds|.*Retention.*|ResetSecondFactors|SignOutEverybody";

  /** The methods that need a token of their user. */
  private static final String BY_EVE =
      ".*(Messages?|Talks?|Document|Clip|Push|Authenticator|Passkey)|UpdateSheet|.*Series|SetAbsence";

  /** Stands for KEY in a request: the phone's public key in the example of RFC 8291. */
  private static final String KEY =
      "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4";

  /** Keywords that are within their own limits, but too large for one record. */
  private static final String LARGE_FILTER =
      IntStream.range(0, 90)
          .mapToObj("keywords { text: '%0100d' }"::formatted)
          .collect(Collectors.joining(" "));

  /** Repeats a character, as in {@code x{65}}, or a part in round brackets. */
  private static final Pattern REPEATED = Pattern.compile("(?:\\((.*?)\\)|(.))\\{(\\d+)}");

  /** The largest message that gRPC takes unless it is told otherwise. */
  private static final int MESSAGE_BYTES_MAX = 4 << 20;

  /** A length of 127 bytes, and then none: no message of any type. */
  private static final byte[] NO_MESSAGE = {0x0a, 0x7f};

  /** An opening whose author is a lone byte of Latin 1. */
  private static final byte[] LATIN_1_OPENING = {0x0a, 0x03, 0x0a, 0x01, (byte) 0xe4};

  @AutoClose
  private static final FakeCluster CLUSTER =
      FakeCluster.with(Map.of("push", true, "webAddress", FakePasskey.ORIGIN));

  private static final ParleyClient CLIENT = CLUSTER.parleyClient(1);
  private static final ParleyClient OPERATOR = CLUSTER.operator(1);
  private static ParleyClient eve;
  private static long sheet;
  private static long series;

  private record Refusal(Code code, String method, String field, String requests, String text) {
    Refusal forFollowers() {
      return new Refusal(code, "CreateFollowersPost", field, requests, text);
    }

    Refusal scheduled() {
      return new Refusal(code, "SchedulePost", field, "post { %s }".formatted(requests), text);
    }

    Refusal inGroup() {
      return new Refusal(
          code, "CreateGroupPost", field, "group: 'g' post { %s }".formatted(requests), text);
    }

    MethodDescriptor<?, ?> descriptor() {
      return methods()
          .filter(called -> method.equals(called.getBareMethodName()))
          .findFirst()
          .orElseThrow();
    }

    @Override
    public String toString() {
      return "%s: %s in %s".formatted(method, code, field);
    }
  }

  @BeforeAll
  static void createUsers() {
    CLUSTER.store().createUsers("ann", "bob");
    CLUSTER
        .store()
        .commit(
            RecordKind.FILTER.put(
                "ann",
                1,
                Filter.newBuilder().setId(1).build().toByteString(),
                Command.RecordWrite.NEW));
    // Only users with a password upload pictures, and write messages.
    eve = CLUSTER.groupClient(1, "Bearer " + CLUSTER.store().signUp("eve"));
    sheet =
        eve.call(
                ParleyGrpc.getCreatePostMethod(),
                "author: 'eve' text: 'Who?' request_id: 'sheet' poll { options: 'I'"
                    + " duration_seconds: 86400 sheet { names: AUTHOR } }")
            .getIndex();
    CLUSTER.store().createGroup("club", "eve");
    series =
        eve.call(
                ParleyGrpc.getCreateSeriesMethod(),
                """
                group: 'club' every_weeks: 1 last_day: '2030-03-17' post { author: 'eve' request_id: 'series' poll {
                options: 'I' sheet { names: AUTHOR event { start_time { seconds: 1900000000 } time_zone: 'UTC' } } } }
                """)
            .getId();
  }

  static List<Refusal> refusals() {
    List<Refusal> refusals = new ArrayList<>();
    Code code = Code.OK;
    for (String line :
        REFUSALS
            .replace("$sheet", Long.toString(sheet))
            .replace("$series", Long.toString(series))
            .lines()
            .toList()) {
      String[] columns = (line + "| |").split("\\|");
      if (line.contains("|")) {
        refusals.add(
            new Refusal(
                code, columns[0].strip(), columns[1].strip(), columns[2], repeat(columns[3])));
      } else {
        code = Code.valueOf(line);
      }
    }
    refusals.addAll(
        refusals.stream()
            .filter(it -> it.method.equals("CreatePost") && it.code == Code.INVALID_ARGUMENT)
            .flatMap(it -> Stream.of(it.inGroup(), it.scheduled(), it.forFollowers()))
            .toList());
    return refusals;
  }

  private static String repeat(String text) {
    return REPEATED
        .matcher(text.strip().replace("KEY", KEY).replace("LARGE_FILTER", LARGE_FILTER))
        .replaceAll(found -> {
          String repeated = found.group(1) == null ? found.group(2) : found.group(1);
          return Matcher.quoteReplacement(repeated.repeat(Integer.parseInt(found.group(3))));
        });
  }

  static Stream<MethodDescriptor<?, ?>> methods() {
    return ParleyGrpc.getServiceDescriptor().getMethods().stream().map(method -> method);
  }

  @ParameterizedTest
  @MethodSource("refusals")
  void aRefusalNamesItsFieldAndSaysWhatIsWrong(Refusal refusal) {
    MethodDescriptor<?, ?> method = refusal.descriptor();
    Status end =
        end(
            method,
            Stream.of(refusal.requests().split("&"))
                .map(text -> (Message) ParleyClient.request(method, repeat(text)))
                .map(Message::toByteArray)
                .toList());
    assertThat(end.getCode()).as(end.getMessage()).isEqualTo(refusal.code().getNumber());
    if (!refusal.text().isEmpty()) {
      assertThat(end.getMessage()).isEqualTo(refusal.text());
    }
    List<Any> details = withoutReason(end);
    assertThat(field(details.get(details.size() - 1), end.getMessage())).isEqualTo(refusal.field());
    boolean isAboutAUser = end.getMessage().matches(".*( user named | is already taken).*");
    assertThat(details).hasSize(isAboutAUser ? 2 : 1);
    if (isAboutAUser) {
      ResourceInfo user = unpack(details.get(0), ResourceInfo.class);
      assertThat(user.getResourceType()).isEqualTo("parley.v1.User");
      assertThat(end.getMessage()).contains("'" + user.getResourceName() + "'");
      assertThat(user.getDescription()).isEqualTo(end.getMessage());
    }
  }

  /** The only field that a detail names, with the error's own text. */
  private static String field(Any detail, String text) {
    if (detail.is(BadRequest.class)) {
      List<FieldViolation> violations = unpack(detail, BadRequest.class).getFieldViolationsList();
      assertThat(violations).extracting(FieldViolation::getDescription).containsExactly(text);
      return violations.get(0).getField();
    }
    List<Violation> violations = unpack(detail, PreconditionFailure.class).getViolationsList();
    assertThat(violations).extracting(Violation::getDescription).containsExactly(text);
    assertThat(violations).extracting(Violation::getType).containsExactly("SEQUENCE");
    return violations.get(0).getSubject();
  }

  private static <T extends Message> T unpack(Any detail, Class<T> type) {
    try {
      return detail.unpack(type);
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(detail.getTypeUrl(), e);
    }
  }

  @Test
  void everyFieldOfEveryRequestCanBeRefused() {
    assertThat(
            refusals().stream()
                .filter(refusal -> refusal.code() == Code.INVALID_ARGUMENT)
                .map(refusal -> refusal.method() + " " + refusal.field())
                .collect(Collectors.toSet()))
        .containsExactlyInAnyOrderElementsOf(
            methods()
                .flatMap(method ->
                    fields("", request(method)).map(f -> method.getBareMethodName() + " " + f))
                .filter(field -> !field.matches(NEVER_INVALID))
                .toList());
  }

  @ParameterizedTest
  @MethodSource("methods")
  void whatIsNoMessageIsRefusedWithoutAField(MethodDescriptor<?, ?> method) {
    boolean isUnary = method.getType() == MethodType.UNARY;
    assertNamesNoField(end(method, List.of()), Code.INVALID_ARGUMENT);
    Status unreadable = end(method, List.of(NO_MESSAGE));
    assertNamesNoField(unreadable, Code.INVALID_ARGUMENT);
    if (isUnary) {
      assertThat(unreadable.getMessage())
          .isEqualTo("the request can't be read: it must be valid UTF-8, and smaller than 128 KB");
    }
  }

  /** The limit is that of gRPC's network transport. */
  @Nested
  @Tag("system")
  class OnTheWire {
    @AutoClose private static final FakeCluster REAL = Loopback.cluster();
    private static final ParleyClient SENDER = REAL.operator(1);

    @ParameterizedTest
    @MethodSource("parley.frontend.v1.CallErrorTest#methods")
    void aMessageThatIsTooLongIsRefusedWithoutAField(MethodDescriptor<?, ?> method) {
      ClientStream<?, ?> call = send(SENDER, method, List.of(new byte[MESSAGE_BYTES_MAX + 1]));
      Futures.getUnchecked(call.ending());
      // A stream's headers have left by then, and gRPC can only break it off.
      assertNamesNoField(
          end(call),
          method.getType() == MethodType.UNARY ? Code.RESOURCE_EXHAUSTED : Code.CANCELLED);
    }
  }

  @Test
  void aStreamWithoutAReadableOpeningIsRefusedWithoutAField() {
    assertThat(end(ParleyGrpc.getStreamPostsMethod(), List.of()).getMessage())
        .isEqualTo("no message was sent");
    assertNamesNoField(
        end(ParleyGrpc.getStreamPostsMethod(), List.of(LATIN_1_OPENING)), Code.INVALID_ARGUMENT);
  }

  private static void assertNamesNoField(Status end, Code code) {
    assertThat(end.getCode()).as(end.getMessage()).isEqualTo(code.getNumber());
    assertThat(code == Code.INVALID_ARGUMENT ? withoutReason(end) : end.getDetailsList()).isEmpty();
  }

  /** Checks the last detail, and returns the others. */
  private static List<Any> withoutReason(Status end) {
    int last = end.getDetailsCount() - 1;
    ErrorInfo info = unpack(end.getDetails(last), ErrorInfo.class);
    assertThat(ErrorReason.valueOf(info.getReason()).getNumber() / 100).isEqualTo(end.getCode());
    assertThat(end.getMessage()).doesNotContainPattern("\\{\\w*}");
    return end.getDetailsList().subList(0, last);
  }

  /** The end of a call with any messages, and any number of them: stubs would not send them. */
  private static Status end(MethodDescriptor<?, ?> method, List<byte[]> messages) {
    String name = method.getBareMethodName();
    ParleyClient caller =
        name.matches(BY_OPERATOR) ? OPERATOR : name.matches(BY_EVE) ? eve : CLIENT;
    return end(send(caller, method, messages));
  }

  private static Status end(ClientStream<?, ?> stream) {
    return StatusProto.fromThrowable(stream.end().asRuntimeException(stream.trailers()));
  }

  private static ClientStream<?, ?> send(
      ParleyClient caller, MethodDescriptor<?, ?> method, List<byte[]> messages) {
    EncodedMarshaller bytes = new EncodedMarshaller();
    ClientStream<byte[], byte[]> stream = new ClientStream<>(Integer.MAX_VALUE);
    ClientCalls.asyncBidiStreamingCall(
        caller.channel().newCall(method.toBuilder(bytes, bytes).build(), CallOptions.DEFAULT),
        stream);
    messages.forEach(stream::send);
    stream.halfClose();
    return stream;
  }

  private static Descriptor request(MethodDescriptor<?, ?> method) {
    return ((ProtoMethodDescriptorSupplier) method.getSchemaDescriptor())
        .getMethodDescriptor()
        .getInputType();
  }

  /** The paths of all fields but those whose every value is right; a time is one. */
  private static Stream<String> fields(String prefix, Descriptor message) {
    return message.getFields().stream()
        .filter(field -> field.getJavaType() != JavaType.BOOLEAN)
        .flatMap(field -> {
          String path = prefix + field.getName();
          // These calls name the fields of their post as CreatePost does.
          String outer =
              message.getName().matches("(CreateGroup|Schedule)PostRequest") ? "" : path + ".";
          Stream<String> inner =
              field.getJavaType() == JavaType.MESSAGE && !isTime(field)
                  ? fields(outer, field.getMessageType())
                  : Stream.empty();
          return Stream.concat(Stream.of(path), inner);
        });
  }

  private static boolean isTime(FieldDescriptor field) {
    return field.getMessageType().equals(Timestamp.getDescriptor());
  }
}
