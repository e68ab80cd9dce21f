/** The certificate authorities for outgoing connections, which ACME and push share. */
package parley.frontend.trust;
