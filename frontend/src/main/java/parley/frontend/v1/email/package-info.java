/** Members' email addresses, and password resets by email (design/operators/email.md). */
package parley.frontend.v1.email;
