//! Assembles `verify.html` by replacing each `@include FILE` line of `verify/frame.html` with that file.

use std::path::{Path, PathBuf};
use std::{env, fs, io};

fn main() -> io::Result<()> {
    let mut page = String::new();
    for line in read_part("frame.html")?.split_inclusive('\n') {
        match line.strip_prefix("@include ") {
            Some(name) => page += &read_part(name.trim_end())?,
            None => page += line,
        }
    }
    let out = PathBuf::from(env::var_os("OUT_DIR").ok_or_else(|| io::Error::other("OUT_DIR is not set"))?);
    fs::write(out.join("verify.html"), page)
}

fn read_part(name: &str) -> io::Result<String> {
    let path = Path::new("verify").join(name);
    println!("cargo::rerun-if-changed={}", path.display());
    fs::read_to_string(&path).map_err(|error| io::Error::other(format!("{}: {error}", path.display())))
}
