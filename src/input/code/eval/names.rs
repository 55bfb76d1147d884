//! Resolves the names of classes and top-level declarations through imports and packages.

use std::{
    cell::RefCell,
    hash::{Hash, Hasher},
    ops::Deref,
    rc::Rc,
    sync::Arc,
};

use foldhash::HashMap;

use crate::{
    base::source::Source,
    input::assembly::WrittenDefault,
    input::code::{
        constants,
        ir::{ClassDef, CompilationUnit, Field, Import, Name, THIS_PACKAGE, qualify, simple_name},
        site::Location,
        target::ClientTarget,
    },
    kafka,
};

/// A wildcard class name, used to find the callers of a method on any receiver.
pub(crate) const ANY_OBJECT: &str = "*";

/// The evaluator's access to everything outside the evaluated file: other source files, resources and
/// application properties.
///
/// All outside input goes through this trait, so an evaluation can be cached by recording its queries.
/// Implementations must always return the same `Arc` for the same file.
pub(crate) trait EvalEnvironment {
    /// Resolves a Python or Go import path to a qualified name, if it refers to code in the build.
    fn locate(&self, importer: &str, path: &str) -> Option<String>;
    /// Returns the files in the build that may declare `name` in `package`. An empty name matches all files
    /// of the package. Returns `None` if a limit is exceeded.
    fn files_declaring(&self, package: &str, name: &str) -> Option<Vec<Arc<CompilationUnit>>>;
    /// Returns the files of the module that mention a class and a member, or `None` if there are too many.
    fn files_mentioning(&self, class: &str, member: &str) -> Option<Vec<Arc<CompilationUnit>>>;
    /// Returns the files of the module that may declare a subclass, or `None` if there are too many.
    fn files_extending(&self, class: &str) -> Option<Vec<Arc<CompilationUnit>>>;
    /// Returns the files of other modules that may use a declaration, or `None` if there are too many.
    fn files_importing(&self, declaration: &DeclarationRef) -> Option<Vec<Arc<CompilationUnit>>>;
    /// Returns the `.properties` file at this path on the class path.
    fn resource(&self, path: &str) -> Option<Source>;

    /// Whether a file of the repository may replace a default with another value.
    fn may_override(&self, default: &WrittenDefault) -> bool;
    /// Replaces the `${…}` placeholders in `template` with the application's properties. With
    /// `uses_defaults`, returns the string that applies if the deployment sets no property.
    fn interpolate(&self, template: &str, uses_defaults: bool) -> Option<Interpolated>;

    /// Returns an environment variable that the deployment may set. An unknown value is a hole.
    fn variable(&self, name: &str) -> Option<Interpolated>;
}

/// A template with its placeholders resolved.
#[derive(Clone, PartialEq)]
pub(crate) struct Interpolated {
    pub text: String,
    /// The location of the property that supplies the text, if the template is a single placeholder.
    pub definition: Option<Location>,
}

/// Identifies a declaration whose uses are searched for. `class` is empty for a top-level member; without
/// `member`, the search is for subclasses.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) struct DeclarationRef {
    pub file: String,
    pub package: Name,
    pub class: Name,
    pub member: Option<Name>,
}

/// A class definition paired with its source file, whose imports are needed to resolve names.
#[derive(Clone)]
pub(super) struct ClassRef {
    pub unit: Arc<CompilationUnit>,
    pub class: Arc<ClassDef>,
}

/// The declaration that a non-local name resolves to.
#[derive(Clone, PartialEq)]
pub(super) enum Global {
    Class(ClassRef),
    /// A static field or function.
    Member(ClassRef, Name),
    /// A package, or a name outside the module. Unqualified if no import matches it.
    External(Name),
}

/// Resolves names, and caches the results for all entry points of a file.
pub(super) struct Resolver<'a> {
    pub environment: &'a dyn EvalEnvironment,
    globals: RefCell<HashMap<(ClassRef, Name), Global>>,
    declarations: RefCell<HashMap<(Name, Name), Option<Global>>>,

    /// The names whose declarations were not read, because a limit was exceeded.
    skipped: RefCell<Vec<Name>>,
    pub lineages: RefCell<HashMap<ClassRef, Rc<[ClassRef]>>>,
    pub overridden: RefCell<HashMap<(ClassRef, Name), bool>>,
}

impl<'a> Resolver<'a> {
    pub(super) fn new(environment: &'a dyn EvalEnvironment) -> Self {
        let (globals, declarations, skipped, lineages, overridden) = Default::default();
        Self { environment, globals, declarations, skipped, lineages, overridden }
    }

    /// Whether a name is only taken to be external because a limit was exceeded.
    pub(super) fn is_skipped(&self, path: &str) -> bool {
        self.skipped.borrow().iter().any(|name| path.split('.').any(|part| *part == **name))
    }

    /// Returns the files in the build that may use `member` of a class or, without a member, extend the
    /// class. `None` if there are too many.
    pub(super) fn files_using(
        &self,
        class: &ClassRef,
        member: Option<&Name>,
    ) -> Option<Vec<Arc<CompilationUnit>>> {
        let name = simple_name(&class.name);
        let mut units = match member {
            Some(member) => self.environment.files_mentioning(name, member)?,
            None => self.environment.files_extending(name)?,
        };
        let declaration = DeclarationRef {
            file: class.unit.source.name().into(),
            package: class.unit.package.clone(),
            class: class.name.clone(),
            member: member.cloned(),
        };
        units.extend(self.environment.files_importing(&declaration)?);
        Some(units)
    }

    /// Returns the package name under which the other files of `unit`'s package are looked up.
    pub(super) fn package_of(&self, unit: &CompilationUnit) -> Name {
        let directory =
            (!unit.dialect.is_jvm).then(|| self.environment.locate(unit.source.name(), THIS_PACKAGE));
        directory.flatten().map_or_else(|| unit.package.clone(), Name::from)
    }

    /// Resolves a Python or Go import path to a qualified name in the build.
    fn locate_import(&self, unit: &CompilationUnit, path: &str) -> Option<String> {
        let may_be_in_build = !unit.dialect.is_jvm && !unit.dialect.is_client_library(path);
        may_be_in_build.then(|| self.environment.locate(unit.source.name(), path))?
    }

    /// Resolves a simple or qualified name that is written in `scope`.
    pub(super) fn resolve(&self, scope: &ClassRef, path: &str) -> Global {
        let key = (scope.clone(), Name::from(path));
        if let Some(cached) = self.globals.borrow().get(&key) {
            return cached.clone();
        }

        // Resolving a supertype may lead back here.
        self.globals.borrow_mut().insert(key.clone(), Global::External(path.into()));
        let mut names = path.split('.');
        let first = names.next().unwrap_or_default();
        let first = self.resolve_simple(scope, first).unwrap_or_else(|| Global::External(first.into()));
        let global = names.fold(first, |owner, name| self.resolve_member(&owner, name));
        self.globals.borrow_mut().insert(key, global.clone());
        global
    }

    pub(super) fn resolve_class(&self, scope: &ClassRef, path: &str) -> Option<ClassRef> {
        match self.resolve(scope, path) {
            Global::Class(class) => Some(class),
            _ => None,
        }
    }

    pub(super) fn resolve_member(&self, owner: &Global, name: &str) -> Global {
        match owner {
            Global::Class(class) if name == "Companion" => Global::Class(class.clone()),
            Global::Class(class) => class
                .nested_class(name)
                .map_or_else(|| Global::Member(class.clone(), name.into()), Global::Class),
            Global::Member(_, member) => Global::External(qualify(member, name)),
            Global::External(path) => {
                self.resolve_in_package(path, name).unwrap_or_else(|| Global::External(qualify(path, name)))
            }
        }
    }

    fn resolve_simple(&self, scope: &ClassRef, name: &str) -> Option<Global> {
        let unit = &scope.unit;
        let import = unit.imports.iter().find(|import| import.alias.as_deref() == Some(name));
        // In Kotlin, an explicit import wins over the top-level classes of its own file too.
        let hides_top_level = unit.dialect.name == "kotlin"
            && import.is_some_and(|import| import.path != qualify(&unit.package, name));

        let mut owners = scope.enclosing_classes().filter(|outer| !hides_top_level || !outer.name.is_empty());
        if let Some(class) = owners.find_map(|outer| outer.nested_class(name)) {
            return Some(Global::Class(class));
        }

        if unit.dialect.is_python() {
            return self.resolve_python_import(scope, name);
        }
        if let Some(import) = import {
            return Some(self.resolve_import(scope, &import.path));
        }

        let mut wildcards = unit.imports.iter().filter(|import| import.alias.is_none());
        self.resolve_in_package(&self.package_of(unit), name)
            .or_else(|| {
                wildcards.find_map(|import| {
                    self.resolve_in_wildcard(unit, &self.resolve_import(scope, &import.path), name)
                })
            })
            .or_else(|| resolve_in_snippet(unit, name))
    }

    /// Returns the declaration that Python's imports bind `name` to. `None` if they conflict, since any of
    /// them may have run last.
    fn resolve_python_import(&self, scope: &ClassRef, name: &str) -> Option<Global> {
        let mut bindings =
            scope.unit.imports.iter().filter_map(|import| self.import_binding(scope, import, name));
        // An unresolvable `*` import is ignored if it precedes another import, or if the name is a class.
        let first = bindings.find_map(|binding| binding)?;
        let agrees = |later: Option<Global>| match (&first, later) {
            (Global::External(_), _) | (Global::Class(_), None) => true,
            (_, later) => later.as_ref() == Some(&first),
        };
        bindings.all(agrees).then_some(first)
    }

    /// Returns the declaration that one Python import binds `name` to: `None` if it does not bind the name,
    /// and `Some(None)` if the value is unknown.
    #[expect(clippy::option_option, reason = "not bound, and bound to something unknown")]
    pub(super) fn import_binding(
        &self,
        scope: &ClassRef,
        import: &Import,
        name: &str,
    ) -> Option<Option<Global>> {
        let unit = &scope.unit;
        let module = &import.path;
        if let Some(alias) = &import.alias {
            return (**alias == *name).then(|| Some(self.resolve_import(scope, module)));
        }
        if unit.dialect.is_client_library(module) {
            return self.resolve_in_wildcard(unit, &Global::External(module.clone()), name).map(Some);
        }

        let Some(module) = &self.locate_import(unit, module) else { return Some(None) };
        let Some(source) = self.environment.files_declaring(module, "").unwrap_or_default().pop() else {
            return Some(None);
        };

        let has_list = source.top.fields.iter().any(|field| &*field.name == "__all__");
        let is_imported = source.imports.iter().any(|import| match &import.alias {
            Some(alias) => **alias == *name,
            None => !unit.dialect.is_client_library(&import.path),
        });
        let declared = self.resolve_in_package(module, name);

        // A `*` import skips private names, unless `__all__` lists them.
        if name.starts_with('_') && !has_list {
            return None;
        }
        match declared {
            Some(Global::Member(..)) if has_list => Some(None),
            None => is_imported.then_some(None),
            declared => Some(declared),
        }
    }

    fn resolve_import(&self, scope: &ClassRef, path: &str) -> Global {
        let located = self.locate_import(&scope.unit, path);
        let path = located.as_deref().unwrap_or(path);
        if scope.unit.dialect.name == "go" {
            return Global::External(path.into());
        }
        let mut names = path.trim_start_matches("_root_.").split('.');
        let first = names.next().unwrap_or_default();
        // Scala imports from a class that is already in scope.
        if scope.unit.dialect.is_jvm && first.starts_with(char::is_uppercase) {
            return names.fold(self.resolve(scope, first), |owner, name| self.resolve_member(&owner, name));
        }
        names.fold(Global::External(first.into()), |owner, name| self.resolve_member(&owner, name))
    }

    fn resolve_in_wildcard(&self, unit: &CompilationUnit, owner: &Global, name: &str) -> Option<Global> {
        Some(self.resolve_member(owner, name)).filter(|global| match global {
            Global::Class(_) => true,
            Global::Member(class, _) => self.lineage(class).iter().any(|class| class.declares(name)),
            Global::External(path) => is_library_name(unit, path),
        })
    }

    /// Returns the declaration of a name in a package of the build, if there is exactly one.
    fn resolve_in_package(&self, package: &str, name: &str) -> Option<Global> {
        let key = (Name::from(package), Name::from(name));
        if let Some(cached) = self.declarations.borrow().get(&key) {
            return cached.clone();
        }

        let units = self.environment.files_declaring(package, name);
        if units.is_none() {
            self.skipped.borrow_mut().push(key.1.clone());
        }

        let mut candidates = units.into_iter().flatten().filter_map(|unit| {
            let top = ClassRef { class: unit.top.clone(), unit };
            let class = top.nested_class(name).map(Global::Class);
            class
                .or_else(|| top.declares(name).then(|| Global::Member(top.clone(), name.into())))
                .or_else(|| self.resolve_reexport(&top, name))
        });
        let global = match (candidates.next(), candidates.next()) {
            (Some(only), None) => Some(only),
            _ => None,
        };

        self.declarations.borrow_mut().insert(key, global.clone());
        global
    }

    /// Resolves a name that a Python module re-exports by importing it.
    fn resolve_reexport(&self, module: &ClassRef, name: &str) -> Option<Global> {
        module.unit.dialect.is_python().then(|| self.resolve(module, name)).filter(|global| match global {
            Global::External(path) => find_client_target(&module.unit, path).is_some(),
            _ => true,
        })
    }
}

/// Looks up a client constructor or factory method by its qualified name.
pub(super) fn find_client_target(unit: &CompilationUnit, path: &str) -> Option<&'static ClientTarget> {
    unit.dialect.targets.iter().find(|target| target.paths.contains(&path))
}

/// Returns the class part of a constructor or factory method path.
pub(super) fn target_class(path: &str) -> &str {
    path.rsplit_once('.')
        .filter(|(_, last)| last.starts_with(char::is_lowercase))
        .map_or(path, |(class, _)| class)
}

pub(super) const KAFKA_PROPERTIES: [&str; 2] = [
    "org.springframework.boot.autoconfigure.kafka.KafkaProperties",
    "org.springframework.boot.kafka.autoconfigure.KafkaProperties",
];

fn library_classes<'a>(unit: &CompilationUnit) -> impl Iterator<Item = &'a str> {
    let targets = unit.dialect.targets.iter().flat_map(|target| target.paths).map(|path| target_class(path));
    targets.chain(KAFKA_PROPERTIES).chain(constants::classes())
}

fn is_library_name(unit: &CompilationUnit, path: &str) -> bool {
    constants::constant(path).is_some()
        || kafka::Class::all().iter().any(|class| class.name == path)
        || library_classes(unit).any(|class| {
            class == path
                || class.rsplit_once('.').is_some_and(|(outer, _)| {
                    outer == path && simple_name(outer).starts_with(char::is_uppercase)
                })
        })
}

/// Resolves a well-known class name in a code snippet that has no package and no imports.
fn resolve_in_snippet(unit: &CompilationUnit, name: &str) -> Option<Global> {
    let is_snippet = unit.dialect.is_jvm && unit.package.is_empty() && unit.imports.is_empty();
    let class = is_snippet.then(|| library_classes(unit).find(|class| simple_name(class) == name))??;
    Some(Global::External(class.into()))
}

impl ClassRef {
    /// Returns the top-level scope and all named classes of a file.
    pub(super) fn all_in_unit(unit: &Arc<CompilationUnit>) -> impl Iterator<Item = Self> {
        unit.all_classes().map(|class| Self { unit: unit.clone(), class: class.clone() })
    }

    /// Iterates over this class, its enclosing classes and its file's top-level scope.
    pub(super) fn enclosing_classes(&self) -> impl Iterator<Item = Self> + use<> {
        std::iter::successors(Some(self.clone()), |inner| {
            if inner.name.is_empty() {
                return None;
            }
            let outer = inner.name.rsplit_once('.').map_or("", |(outer, _)| outer);
            inner.find_in_same_file(outer)
        })
    }

    pub(super) fn nested_class(&self, name: &str) -> Option<Self> {
        self.find_in_same_file(&qualify(&self.name, name))
    }

    fn find_in_same_file(&self, name: &str) -> Option<Self> {
        let class = self.unit.all_classes().find(|class| *class.name == *name)?;
        Some(Self { unit: self.unit.clone(), class: class.clone() })
    }

    pub(super) fn field(&self, name: &str) -> Option<&Field> {
        self.fields.iter().find(|field| *field.name == *name)
    }

    pub(super) fn declares(&self, name: &str) -> bool {
        self.field(name).is_some()
            || self.functions.iter().any(|function| *function.name == *name)
            || self.enum_constants.iter().any(|constant| **constant == *name)
    }

    /// Returns the JVM binary name of the class, as `Class.getName` does.
    pub(super) fn binary_name(&self) -> Name {
        qualify(&self.unit.package, &self.name.replace('.', "$"))
    }
}

impl Deref for ClassRef {
    type Target = ClassDef;

    fn deref(&self) -> &ClassDef {
        &self.class
    }
}

impl PartialEq for ClassRef {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.class, &other.class)
    }
}

impl Eq for ClassRef {}

impl Hash for ClassRef {
    fn hash<H: Hasher>(&self, state: &mut H) {
        Arc::as_ptr(&self.class).hash(state);
    }
}
