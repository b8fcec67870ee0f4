//! The `saylau-desk` program.

fn main() -> std::process::ExitCode {
    saylau_desk::program::run()
}
