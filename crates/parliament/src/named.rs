//! Enums whose values have a name of their own in files and documents.
//!
//! Such a name appears in input files, results, message keys and diagrams. One list defines it for all of them.

/// Makes an enum with `ALL`, `name`, `from_name` and a serde form that is the name.
macro_rules! named {
    ($(#[$about:meta])* pub enum $Enum:ident { $($(#[$doc:meta])* $Variant:ident = $name:literal,)+ }) => {
        $(#[$about])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize, serde::Deserialize)]
        pub enum $Enum {
            $($(#[$doc])* #[serde(rename = $name)] $Variant,)+
        }

        impl $Enum {
            /// Every value, in the order of the law.
            pub const ALL: [Self; [$($name),+].len()] = [$(Self::$Variant,)+];

            /// Returns the name used in files and message keys.
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$Variant => $name,)+
                }
            }

            /// Looks up a value by name.
            pub fn from_name(name: &str) -> Option<Self> {
                Self::ALL.into_iter().find(|value| value.name() == name)
            }
        }

        impl crate::procedures::procedure::Named for $Enum {
            fn all() -> &'static [Self] {
                &Self::ALL
            }

            fn name(self) -> &'static str {
                Self::name(self)
            }
        }

        impl std::fmt::Display for $Enum {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.pad(self.name())
            }
        }

        saylau_i18n::untranslated!($Enum);
    };
}

pub(crate) use named;
