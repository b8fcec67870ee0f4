//! The program `saylau-desk`.

fn main() -> std::process::ExitCode {
    saylau_desk::program::run()
}
