//! The program: its command line, database, server and request handlers.

mod access;
mod backup;
mod certify;
mod command_line;
mod desk;
mod doubts;
mod handlers;
mod manual;
mod request;
mod runoff;
mod server;
mod signing;
mod standings;
mod store;

pub use self::command_line::run;
