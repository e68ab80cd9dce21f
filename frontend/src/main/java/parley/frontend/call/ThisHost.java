package parley.frontend.call;

import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import parley.common.host.KeyMode;

/**
 * The facts about this host that its settings decide, as plain values.
 *
 * @param page the public address of the page, with which links begin, such as {@code
 *     https://talk.example.org}; empty if there is no page
 * @param warnings what this host lacks to keep a closed community secret, in sentences for people
 * @param signOnProvider the name of the single sign-on provider; empty if there is none
 * @param signOnGroups the groups of {@code oidc.groups}, in lower case
 * @param mail whether a mail server is configured
 * @param passkeyDomain the domain name to which passkeys belong; empty if they can't be used
 * @param keyMode what the cluster key, or its lack, allows
 * @param proxies the addresses of {@code web.proxies}
 */
public record ThisHost(
    int id,
    String page,
    Set<InetAddress> proxies,
    List<String> warnings,
    String signOnProvider,
    Set<String> signOnGroups,
    boolean mail,
    String passkeyDomain,
    KeyMode keyMode) {}
