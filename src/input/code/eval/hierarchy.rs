//! Inheritance: the order in which members are looked up, and what subclasses may override.

use std::{rc::Rc, sync::Arc};

use super::names::{ANY_OBJECT, ClassRef, Global, Resolver, find_client_target};
use crate::input::code::{
    ir::{CompilationUnit, Name, simple_name},
    target::ClientTarget,
};

const MAX_RELATIVES: usize = 32;

/// Python base classes that do not alter the attributes of their subclasses.
const PLAIN_BASES: &[&str] = &["ABC", "Generic", "Process", "Protocol", "TestCase", "Thread", "object"];

impl Resolver<'_> {
    /// Returns the direct supertypes that the module declares.
    pub(super) fn parents(&self, class: &ClassRef) -> Vec<ClassRef> {
        class.parents.iter().filter_map(|parent| self.resolve_class(class, parent)).collect()
    }

    /// Returns the client class that a class extends directly.
    pub(super) fn client_parent(&self, class: &ClassRef) -> Option<&'static ClientTarget> {
        class.parents.iter().find_map(|parent| match self.resolve(class, parent) {
            Global::External(path) => find_client_target(&class.unit, &path),
            _ => None,
        })
    }

    /// Whether a Python base class is defined outside the module and has unknown behaviour.
    fn is_unknown_base(&self, class: &ClassRef, base: &str) -> bool {
        match self.resolve(class, base) {
            Global::Class(_) => false,
            Global::Member(..) => true,
            Global::External(path) => {
                !PLAIN_BASES.contains(&simple_name(&path)) && find_client_target(&class.unit, &path).is_none()
            }
        }
    }

    /// Whether an unknown decorator or base class may generate a Python class's attributes, as in a dataclass
    /// or an enum. The class body then holds only defaults or declarations.
    pub(super) fn may_generate_attributes(&self, class: &ClassRef) -> bool {
        class.unit.dialect.is_python()
            && self.lineage(class).iter().any(|class| {
                class.modifiers.has_unknown_decorator()
                    || class.parents.iter().any(|base| self.is_unknown_base(class, base))
            })
    }

    /// Returns a class and its supertypes in the module, in the order in which members are looked up.
    pub(super) fn lineage(&self, class: &ClassRef) -> Rc<[ClassRef]> {
        self.lineage_to_depth(class, MAX_RELATIVES)
    }

    fn lineage_to_depth(&self, class: &ClassRef, depth: usize) -> Rc<[ClassRef]> {
        if let Some(cached) = self.lineages.borrow().get(class) {
            return cached.clone();
        }
        // A class may inherit from itself in code that does not compile.
        self.lineages.borrow_mut().insert(class.clone(), Rc::new([class.clone()]));

        let dialect = class.unit.dialect;
        // In Python, an unknown base may hide any member of the bases after it.
        let visible = class
            .parents
            .iter()
            .take_while(|base| !dialect.is_python() || !self.is_unknown_base(class, base));
        let mut parents: Vec<_> =
            visible.filter_map(|base| self.resolve_class(class, base)).take(depth).collect();
        if dialect.name == "scala" {
            parents.reverse();
        }

        let mut orders: Vec<_> =
            parents.iter().map(|parent| self.lineage_to_depth(parent, depth - 1).to_vec()).collect();
        let mut inherited = if dialect.is_python() {
            orders.push(parents);
            merge_c3(orders)
        } else {
            dedup_keeping_last(&orders.concat())
        };
        inherited.retain(|other| other != class);

        let lineage: Rc<[_]> = [class.clone()].into_iter().chain(inherited).take(MAX_RELATIVES).collect();
        self.lineages.borrow_mut().insert(class.clone(), lineage.clone());
        lineage
    }

    /// Returns the class that declares a field of `class`.
    pub(super) fn field_owner(&self, class: &ClassRef, name: &str) -> Option<ClassRef> {
        self.lineage(class).iter().find(|class| class.field(name).is_some()).cloned()
    }

    /// Whether a subclass in the module may override a member, by itself or through another supertype.
    pub(super) fn is_overridden(&self, class: &ClassRef, member: &Name) -> bool {
        let search = || {
            let inherited = self.lineage(class);
            let subclasses = self.subclasses(class)?;
            let adds_member = |subclass: &ClassRef| {
                self.lineage(subclass)
                    .iter()
                    .any(|other| !inherited.contains(other) && other.declares(member))
            };
            if subclasses.iter().any(adds_member) {
                return Some(true);
            }

            // An anonymous class may override the member too.
            for parent in subclasses.iter().chain([class]) {
                let name = simple_name(&parent.name);
                let units = self.files_using(parent, None)?;
                let mut anonymous = units.iter().chain([&parent.unit]).flat_map(|unit| &unit.anonymous);
                if anonymous.any(|other| {
                    other.parents.iter().any(|parent| **parent == *name)
                        && (other.parents.len() > 1 || other.members.contains(member))
                }) {
                    return Some(true);
                }
            }
            Some(false)
        };

        let key = (class.clone(), member.clone());
        *self.overridden.borrow_mut().entry(key).or_insert_with(|| search().unwrap_or(true))
    }

    /// Returns the files that may call an instance method, including those that never name its class. Returns
    /// `None` if there are too many.
    pub(super) fn callers(&self, class: &ClassRef, method: &Name) -> Option<Vec<Arc<CompilationUnit>>> {
        let mut units = self.environment.files_mentioning(ANY_OBJECT, method)?;
        for owner in self.lineage(class).iter().filter(|owner| *owner == class || owner.declares(method)) {
            for unit in self.files_using(owner, Some(method))? {
                if !units.iter().any(|listed| Arc::ptr_eq(listed, &unit)) {
                    units.push(unit);
                }
            }
        }
        Some(units)
    }

    /// Returns the direct and indirect subclasses in the module, or `None` if there are too many.
    pub(super) fn subclasses(&self, class: &ClassRef) -> Option<Vec<ClassRef>> {
        if class.name.is_empty() {
            return Some(Vec::new());
        }
        let mut family = vec![class.clone()];
        for index in 0..MAX_RELATIVES {
            let Some(parent) = family.get(index).cloned() else { return Some(family.split_off(1)) };
            for unit in self.files_using(&parent, None)? {
                family.extend(
                    ClassRef::all_in_unit(&unit).filter(|class| self.parents(class).contains(&parent)),
                );
            }
        }
        None
    }
}

/// Removes all but the last occurrence of each class. This gives the JVM languages' look-up order, in which a
/// common ancestor follows all classes that extend it.
fn dedup_keeping_last(classes: &[ClassRef]) -> Vec<ClassRef> {
    let is_last = |(index, class): &(usize, &ClassRef)| !classes[index + 1..].contains(class);
    classes.iter().enumerate().filter(is_last).map(|(_, class)| class.clone()).collect()
}

/// Computes Python's C3 method resolution order. Stops early if the orders contradict each other.
fn merge_c3(mut orders: Vec<Vec<ClassRef>>) -> Vec<ClassRef> {
    let mut merged = Vec::new();
    loop {
        let is_free =
            |head: &&ClassRef| orders.iter().all(|order| !order.iter().skip(1).any(|later| later == *head));
        let Some(next) = orders.iter().filter_map(|order| order.first()).find(is_free).cloned() else {
            return merged;
        };
        for order in &mut orders {
            order.retain(|class| *class != next);
        }
        merged.push(next);
    }
}
