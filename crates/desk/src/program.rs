//! The program: a database, a server, and what each address answers.

mod access;
mod answers;
mod certify;
mod command_line;
mod copying;
mod counting;
mod desk;
mod manual;
mod request;
mod server;
mod signing;
mod store;

pub use self::command_line::run;
pub use self::server::{Opened, open};
