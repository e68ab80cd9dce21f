/** Members' email addresses, and password resets by email (design/email.md). */
package parley.frontend.v1.email;
