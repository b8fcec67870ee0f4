//! Caches small inputs, so that each is opened only once while several interpretations are tried.

use std::any::{Any, TypeId};
use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Arc, Mutex};

use crate::lock;
use crate::opening::OpenSettings;

/// The maximum total size of the cached texts.
const MAX_BYTES: usize = 8 << 20;

type Key = (TypeId, PathBuf, OpenSettings);

/// The cache of one store.
#[derive(Default)]
pub(crate) struct Shared(Mutex<Values>);

#[derive(Default)]
struct Values {
    all: BTreeMap<Key, Arc<dyn Any + Send + Sync>>,
    /// The remaining capacity in bytes. It is 0 unless a [`Sharing`] exists.
    room: usize,
}

/// A guard that enables a store's cache until it is dropped.
#[must_use]
pub struct Sharing(Option<Arc<Shared>>);

impl Drop for Sharing {
    fn drop(&mut self) {
        if let Some(shared) = &self.0 {
            *lock(&shared.0) = Values::default();
        }
    }
}

impl Shared {
    /// Enables the cache, unless an outer guard already has.
    pub(crate) fn begin(self: &Arc<Self>) -> Sharing {
        let mut values = lock(&self.0);
        let is_outermost = values.room == 0 && values.all.is_empty();
        if is_outermost {
            values.room = MAX_BYTES;
        }
        Sharing(is_outermost.then(|| Arc::clone(self)))
    }

    pub(crate) fn has_room(&self) -> bool {
        lock(&self.0).room > 0
    }

    /// Returns the cached value, or else reads it. `read` also returns the size of its value in bytes.
    pub(crate) fn get_or_read<T: Clone + Send + Sync + 'static, E>(
        &self,
        path: PathBuf,
        wanted: &OpenSettings,
        read: impl FnOnce() -> Result<(T, usize), E>,
    ) -> Result<T, E> {
        let key = (TypeId::of::<T>(), path, wanted.clone());
        let kept = lock(&self.0).all.get(&key).cloned();
        if let Some(value) = kept.as_deref().and_then(|value| value.downcast_ref::<T>()) {
            return Ok(value.clone());
        }
        let (value, bytes) = read()?;
        let mut values = lock(&self.0);
        if values.room > 0 {
            values.room = values.room.saturating_sub(bytes);
            values.all.insert(key, Arc::new(value.clone()));
        }
        Ok(value)
    }
}
