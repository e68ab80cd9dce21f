/** The certificate authorities for outgoing connections, which ACME, push and sign-on share. */
package parley.frontend.trust;
