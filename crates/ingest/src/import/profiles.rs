/// The description of a publisher's file format, as `[[source]]` tables like those of `election.toml`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Profile {
    name: String,
    text: String,
}

impl Profile {
    /// Creates a profile from TOML text. The name is shown in errors.
    pub fn new(name: impl Into<String>, text: impl Into<String>) -> Self {
        Self { name: name.into(), text: text.into() }
    }

    /// Returns every built-in profile.
    pub fn shipped() -> impl Iterator<Item = Self> {
        std::iter::empty()
    }

    /// Returns the profile's name.
    pub fn name(&self) -> &str {
        &self.name
    }
}
