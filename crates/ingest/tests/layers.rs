//! The top-level modules use each other in one direction.

use std::fs;
use std::path::Path;

/// Each module may use only those before it.
const LAYERS: [&str; 7] = ["exports", "count", "dictionary", "table", "questions", "import", "builder"];

/// Returns the first segment of each path that starts at the crate's root.
fn used_modules(text: &str) -> impl Iterator<Item = &str> {
    let code = text.lines().filter(|line| !line.trim_start().starts_with("//"));
    code.flat_map(|line| line.split("crate::").skip(1)).map(|path| path.split([':', ';', '(']).next().unwrap())
}

fn check(path: &Path, allowed: &[&str], depth: usize) {
    if path.is_dir() {
        return fs::read_dir(path).unwrap().for_each(|entry| check(&entry.unwrap().path(), allowed, depth + 1));
    }
    let text = fs::read_to_string(path).unwrap();
    let text = text.split("#[cfg(test)]").next().unwrap();
    for module in used_modules(text) {
        assert!(allowed.contains(&module), "{} uses crate::{module}", path.display());
    }
    let to_root = "super::".repeat(depth + usize::from(!path.ends_with("mod.rs")));
    assert!(!text.contains(&to_root), "{} reaches the root through `super`", path.display());
}

#[test]
fn modules_use_only_earlier_ones() {
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    assert_eq!(fs::read_dir(&source).unwrap().count(), LAYERS.len() + 1, "every module besides lib.rs is a layer");
    for (index, layer) in LAYERS.iter().enumerate() {
        check(&source.join(layer), &LAYERS[..=index], 0);
    }
}
