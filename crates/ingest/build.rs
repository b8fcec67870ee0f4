//! Indexes the dictionary and the built-in profiles, so that a run need not parse them.

#[path = "src/dictionary/keys.rs"]
#[expect(unreachable_pub, reason = "the library exports `normalise`")]
mod keys;

use std::collections::BTreeMap;
use std::error::Error;
use std::fmt::Write;
use std::ops::BitOr;
use std::path::{Path, PathBuf};
use std::{env, fs};

use self::keys::{SLOTS, normalise, slots, word_starts};

type Result<T> = std::result::Result<T, Box<dyn Error>>;

const WORDS: [&str; 2] = [include_str!("src/dictionary/words.txt"), include_str!("src/dictionary/side_words.txt")];

fn main() -> Result<()> {
    println!("cargo::rerun-if-changed=profiles");
    let out = PathBuf::from(env::var("OUT_DIR")?);
    write_dictionary(&out)?;
    write_profiles(&out)
}

/// Writes the files that `src/dictionary/index.rs` describes.
fn write_dictionary(out: &Path) -> Result<()> {
    let (mut texts, mut rules) = (BTreeMap::<String, Vec<&str>>::new(), String::new());
    for line in WORDS.iter().flat_map(|words| words.lines()).filter(|line| !line.starts_with('#')) {
        let Some((meaning, rest)) = line.split_once(' ') else { continue };
        let (sign, list) = rest.split_at(2);
        let mut keys: Vec<String> = normalise(list).split(' ').map(|word| format!(" {word}")).collect();
        if sign == "= " {
            keys.extend(list.split(", ").map(normalise).filter(|text| !text.is_empty()));
        } else {
            writeln!(rules, "{},", rule(meaning, list))?;
        }
        for key in keys {
            let meanings = texts.entry(key).or_default();
            meanings.extend((!meanings.contains(&meaning)).then_some(meaning));
        }
    }
    if 2 * texts.len() > SLOTS {
        return Err("the dictionary has outgrown `SLOTS`".into());
    }
    let (mut lines, mut offsets) = ("\n".to_owned(), vec![[0; 4]; SLOTS]);
    for (text, meanings) in texts {
        let free = slots(&text).find(|slot| offsets[*slot] == [0; 4]).ok_or("no slot is free")?;
        offsets[free] = u32::try_from(lines.len())?.to_le_bytes();
        writeln!(lines, "{text}\t{}", meanings.join(" "))?;
    }
    fs::write(out.join("texts.txt"), lines)?;
    fs::write(out.join("offsets.bin"), offsets.as_flattened())?;
    Ok(fs::write(out.join("rules.rs"), format!("[{rules}]"))?)
}

/// Returns the expression for a line of phrases.
fn rule(meaning: &str, list: &str) -> String {
    let phrases = |list: &str| -> String {
        let phrase = |text: &str| match text.strip_suffix('*') {
            Some(stem) => format!(" {}|", normalise(stem)),
            None => format!(" {} |", normalise(text)),
        };
        list.split(", ").map(phrase).collect()
    };
    let (required, excluded) =
        list.split_once(" ! ").map_or((list, String::new()), |(required, excluded)| (required, phrases(excluded)));
    let required: Vec<String> = required.split(" & ").map(phrases).collect();
    let starts = required[0].split_terminator('|').map(|phrase| word_starts(phrase).next().unwrap_or(u128::MAX));
    let starts = starts.fold(0, u128::bitor).to_le_bytes();
    format!(
        "Rule {{ meaning: {meaning:?}, starts: u128::from_le_bytes({starts:?}), required: &{required:?}, excluded: {excluded:?} }}"
    )
}

/// Writes the list of `src/import/profiles.rs`.
fn write_profiles(out: &Path) -> Result<()> {
    let mut profiles = BTreeMap::new();
    for entry in fs::read_dir("profiles")? {
        let path = entry?.path();
        if let Some(name) = path.file_name().and_then(|name| name.to_str()?.strip_suffix(".toml")) {
            profiles.insert(name.to_owned(), fs::read_to_string(&path)?);
        }
    }
    let mut list = String::new();
    for (name, text) in profiles {
        let profile: toml::Table = text.parse()?;
        let sources = profile.get("source").and_then(toml::Value::as_array).ok_or("a profile has no sources")?;
        // A source with a sheet cannot read a text.
        let clues: Vec<&str> = sources.iter().filter(|source| source.get("sheet").is_none()).map(clue).collect();
        writeln!(list, "Shipped {{ name: {name:?}, text: {text:?}, clues: &{clues:?} }},")?;
    }
    Ok(fs::write(out.join("profiles.rs"), format!("[{list}]"))?)
}

/// Returns a word that every text has near its start if `source` can read it: the longest in the names of its columns.
fn clue(source: &toml::Value) -> &str {
    if source.get("each").is_some() {
        return "<";
    } else if source.get("turned").is_some() {
        return "";
    }
    let columns = source.get("columns").and_then(toml::Value::as_table).into_iter().flat_map(toml::Table::values);
    let names = columns.flat_map(|names| names.as_array().map_or(std::slice::from_ref(names), Vec::as_slice));
    let words = names.filter_map(toml::Value::as_str).flat_map(|name| name.split([' ', '/', '*']));
    words.max_by_key(|word| word.len()).unwrap_or_default()
}
