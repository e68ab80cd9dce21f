/** The email records of an account, which calls about passwords and the community also use. */
package parley.frontend.v1.email.state;
