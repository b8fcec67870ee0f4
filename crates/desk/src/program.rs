//! The program: a database, a server, and what each address answers.

mod access;
mod answers;
mod certify;
mod command_line;
mod copying;
mod desk;
mod manual;
mod request;
mod server;
mod store;

#[doc(hidden)]
pub use self::command_line::run;
pub use self::server::{Opened, open};
