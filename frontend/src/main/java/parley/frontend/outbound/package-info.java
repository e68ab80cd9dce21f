/**
 * The HTTP client for push services, link previews and the identity provider. A request enters, and
 * a response of bounded size leaves within a deadline. Begin with {@link
 * parley.frontend.outbound.OutboundClient}.
 */
package parley.frontend.outbound;
