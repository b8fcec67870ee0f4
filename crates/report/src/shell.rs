//! Paths in commands that are printed for people to copy.

use std::path::Path;

/// A path as one word of a command, in quotes where a shell would take it apart or change it.
pub fn shell_word(path: &Path) -> String {
    saylau_tally::text::shell_word(&path.display().to_string())
}

#[cfg(all(test, unix))]
mod tests {
    #![allow(clippy::unwrap_used, reason = "what cannot be unwrapped fails the test")]

    use std::process::Command;

    use super::*;

    #[test]
    fn a_shell_reads_the_path_that_was_meant() {
        for path in ["a b/my result", "it's", "~", "$HOME;`x`", "a\\b*?", "сайлау/нәтиже", "out"] {
            let command = format!("printf %s {}", shell_word(Path::new(path)));
            let output = Command::new("sh").args(["-c", &command]).output().unwrap();
            assert_eq!(String::from_utf8(output.stdout).unwrap(), path);
        }
        assert_eq!(shell_word(Path::new("сайлау/out-1.2")), "сайлау/out-1.2");
    }
}
