//! Shell quoting for paths in commands that users may copy.

use std::path::Path;

/// Formats a path as a single shell word, quoting it if necessary.
pub fn shell_word(path: &Path) -> String {
    saylau_i18n::shell::shell_word(&path.display().to_string())
}

#[cfg(all(test, unix))]
mod tests {
    #![allow(clippy::unwrap_used, reason = "a failed unwrap fails the test")]

    use std::process::Command;

    use super::*;

    #[test]
    fn quoted_path_round_trips_through_shell() {
        for path in ["a b/my result", "it's", "~", "$HOME;`x`", "a\\b*?", "сайлау/нәтиже", "out"] {
            let command = format!("printf %s {}", shell_word(Path::new(path)));
            let output = Command::new("sh").args(["-c", &command]).output().unwrap();
            assert_eq!(String::from_utf8(output.stdout).unwrap(), path);
        }
        assert_eq!(shell_word(Path::new("сайлау/out-1.2")), "сайлау/out-1.2");
    }
}
