package parley.client.v1;

/**
 * The result of {@link ParleyClient#followOrRequest}.
 *
 * @param changed false if the follow or the request existed before, perhaps from an earlier attempt
 *     of the call
 * @param requested whether the follow still needs the followee's approval
 */
public record FollowResult(boolean changed, boolean requested) {}
