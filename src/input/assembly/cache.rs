//! Values that are computed once for each type and path.

use std::{
    any::{Any, TypeId},
    ffi::OsString,
    path::Path,
    sync::{Arc, Mutex, OnceLock, PoisonError},
};

use foldhash::HashMap;

type Slot<T> = OnceLock<Arc<T>>;
type Slots = HashMap<OsString, Arc<dyn Any + Send + Sync>>;

/// Values by their type and a path. Threads wait for each other only on the same value.
#[derive(Default)]
pub(super) struct Cache(Mutex<HashMap<TypeId, Slots>>);

impl Cache {
    pub(super) fn get<T: Any + Send + Sync>(&self, path: &Path) -> Option<Arc<T>> {
        let types = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        types.get(&TypeId::of::<T>())?.get(path.as_os_str())?.downcast_ref::<Slot<T>>()?.get().cloned()
    }

    pub(super) fn get_or_init<T: Any + Send + Sync>(
        &self,
        path: &Path,
        compute: impl FnOnce() -> T,
    ) -> Arc<T> {
        self.get(path).unwrap_or_else(|| Arc::clone(self.slot(path).get_or_init(|| Arc::new(compute()))))
    }

    fn slot<T: Any + Send + Sync>(&self, path: &Path) -> Arc<Slot<T>> {
        let mut types = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let slot = types.entry(TypeId::of::<T>()).or_default().entry(path.into());
        Arc::clone(slot.or_insert_with(|| Arc::new(Slot::<T>::new()))).downcast().unwrap_or_default()
    }
}
