//! Creates and initializes the objects of the module's classes, and finds the owner of an unqualified member.

use super::{
    guard::Guard,
    machine::{Frame, Instance, Machine},
    names::ClassRef,
    overloads::Method,
    value::{Call, Operand, SymbolicValue},
};
use crate::{
    base::source::Span,
    input::code::ir::{Function, GENERATED, Name, Passing},
};

/// Annotations of methods that a framework calls before any other.
const SETUP: &[&str] = &["PostConstruct", "Before", "BeforeEach", "BeforeMethod", "BeforeAll", "BeforeClass"];

/// Annotations that mark a class as constructed by dependency injection, rather than populated from data by a
/// library.
const COMPONENTS: &[&str] =
    &["ApplicationScoped", "Component", "Configuration", "Service", "Singleton", "TestConfiguration"];

pub(super) fn is_setup_method(function: &Function) -> bool {
    function.modifiers.annotation(SETUP).is_some()
}

impl Machine<'_> {
    /// Returns the class of a value, if the module declares it.
    pub(super) fn class_of(&self, value: &SymbolicValue) -> Option<ClassRef> {
        match value {
            SymbolicValue::Static(class) => Some(class.clone()),
            SymbolicValue::Instance(instance) => Some(self.heap.instances[*instance].class.clone()),
            SymbolicValue::Unknown(symbol) => symbol
                .declared_type
                .as_ref()
                .and_then(|(name, scope)| self.resolver.resolve_class(scope, name)),
            _ => None,
        }
    }

    pub(super) fn has_exact_class(&self, value: &SymbolicValue) -> bool {
        match value {
            SymbolicValue::Instance(instance) => self.heap.instances[*instance].is_exact,
            other => matches!(other, SymbolicValue::Static(_)),
        }
    }

    /// Returns the object that holds the fields of a value.
    pub(super) fn instance_of(&mut self, value: &SymbolicValue) -> Option<usize> {
        match value {
            SymbolicValue::Static(class) => Some(self.static_instance(class)),
            SymbolicValue::Instance(instance) => Some(*instance),
            SymbolicValue::Unknown(symbol) => {
                Some(self.injected_instance(&self.class_of(value)?, Some(symbol.id)))
            }
            _ => None,
        }
    }

    /// Resolves the implicit receiver of an unqualified name. Looks for a method if `is_call` is set, and for
    /// a field otherwise.
    pub(super) fn implicit_owner(&mut self, name: &Name, is_call: bool) -> Option<SymbolicValue> {
        let resolver = self.resolver;

        // Java has separate namespaces for fields and methods.
        let is_java = self.dialect().name == "java";
        let may_be_field = !(is_java && is_call);
        let may_be_function = is_call || (!is_java && !name.starts_with(char::is_uppercase));

        // Returns whether the member is static, if the class has it.
        let find = |class: &ClassRef| {
            resolver.lineage(class).iter().find_map(|class| {
                let field = if may_be_field { class.field(name).map(|field| &field.modifiers) } else { None };
                let functions =
                    class.functions.iter().filter(|function| may_be_function && function.name == *name);
                let members = functions.map(|function| &function.modifiers).chain(field);
                members
                    .map(|member| member.is_static)
                    .min()
                    .or(class.enum_constants.contains(name).then_some(true))
            })
        };

        let mut receivers = self.frame.receivers.iter().rev();
        if let Some(receiver) =
            receivers.find(|receiver| self.class_of(receiver).as_ref().and_then(find).is_some())
        {
            return Some(receiver.clone());
        }

        // Outside the JVM, members are named through `self`, except in the body of the class.
        let mut scopes = self.frame.class.enclosing_classes().filter(|class| {
            class.unit.dialect.is_jvm
                || class.name.is_empty()
                || self
                    .heap
                    .statics
                    .get(class)
                    .is_some_and(|instance| !self.heap.instances[*instance].is_initialized)
        });
        let (class, is_static) = scopes.find_map(|class| find(&class).map(|is_static| (class, is_static)))?;
        Some(if is_static { SymbolicValue::Static(class) } else { self.enclosing_instance(&class) })
    }

    /// Returns the `this` value of `class`, which is the current class or an enclosing one.
    pub(super) fn enclosing_instance(&mut self, class: &ClassRef) -> SymbolicValue {
        let mut this = self.frame.this.clone();
        while !self.class_of(&this).is_some_and(|current| self.resolver.lineage(&current).contains(class)) {
            let SymbolicValue::Instance(instance) = this else {
                return SymbolicValue::Instance(self.injected_instance(class, None));
            };
            this = self.heap.instances[instance].outer.clone();
        }
        this
    }

    /// Calls `run` in `frame`, ignoring the current path condition. Used for code such as initializers, which
    /// has already run whichever branch is taken.
    pub(super) fn run_unconditionally<T>(&mut self, frame: Frame, run: impl FnOnce(&mut Self) -> T) -> T {
        let path = std::mem::replace(&mut self.path, Guard::ALWAYS);
        let trail = self.heap.trail.len();
        let result = self.in_frame(frame, run);
        // Paths on which the code throws never reach this point.
        let survives = self.guards.and(path, self.path);
        self.path = if survives == Guard::NEVER { path } else { survives };
        self.heap.trail.truncate(trail);
        result
    }

    pub(super) fn without_recording<T>(&mut self, run: impl FnOnce(&mut Self) -> T) -> T {
        let was_muted = std::mem::replace(&mut self.context.is_muted, true);
        let result = run(self);
        self.context.is_muted = was_muted;
        result
    }

    pub(super) fn static_instance(&mut self, class: &ClassRef) -> usize {
        let existing = self.heap.statics.get(class).copied();
        existing.unwrap_or_else(|| self.without_recording(|machine| machine.initialize_statics(class)))
    }

    pub(super) fn initialize_statics(&mut self, class: &ClassRef) -> usize {
        let instance = self.allocate_instance(class, true, true);
        self.heap.statics.insert(class.clone(), instance);
        // Unless this is the entry point, other code needs the fields, so everything is evaluated.
        let defaults = class.fields.iter().flat_map(|field| &field.default);
        let is_last =
            !self.context.is_muted && !class.functions.iter().any(|function| is_setup_method(function));
        let horizon = is_last
            .then(|| self.relevance_horizon(class.static_initializer.iter().chain(defaults), &class.unit));
        self.run_unconditionally(
            Frame { horizon, ..Frame::new(class.clone(), SymbolicValue::Static(class.clone())) },
            |machine| {
                machine.eval_block(&class.static_initializer);
                machine.run_setup_methods(class, true);
            },
        );
        self.heap.instances[instance].is_initialized = true;
        instance
    }

    /// Returns the cached instance of `class` that models an injected object, whose constructor call and
    /// arguments are unknown.
    pub(super) fn injected_instance(&mut self, class: &ClassRef, symbol: Option<usize>) -> usize {
        let existing = self.heap.injected.get(&(class.clone(), symbol)).copied();
        existing.unwrap_or_else(|| {
            self.without_recording(|machine| machine.create_injected_instance(class, symbol))
        })
    }

    pub(super) fn create_injected_instance(&mut self, class: &ClassRef, symbol: Option<usize>) -> usize {
        let instance = self.allocate_instance(class, class.modifiers.is_final, true);
        self.heap.injected.insert((class.clone(), symbol), instance);
        let this = SymbolicValue::Instance(instance);
        self.run_unconditionally(Frame::new(class.clone(), this.clone()), |machine| {
            let location = &machine.locate(Span::default());
            let mut constructors = Self::constructors(&machine.resolver.lineage(class));
            // Generated constructors only assign fields, which are already assumed to have unknown writers.
            constructors.retain(|method| &*method.function.name != GENERATED);
            if constructors.is_empty() {
                // Python passes the caller's arguments on.
                let arguments = Operand {
                    passing: Passing::KeywordSpread,
                    ..Operand::non_literal(machine.unknown(), location)
                };
                let operands = &[arguments][..usize::from(class.unit.dialect.is_python())];
                let location = &machine.locate(class.span);
                machine.call_super_constructor(Call { name: &class.name, operands, location });
            } else {
                let cases = machine.exclusive_cases(constructors.len()).into_iter().zip(&constructors);
                machine.fork(cases, |machine, method| machine.invoke(method, &this, None, None, location));
            }
            for class in machine.resolver.lineage(class).iter().rev() {
                machine.run_setup_methods(class, false);
            }
            if symbol.is_some() && class.modifiers.annotation(COMPONENTS).is_none() {
                machine.invalidate_fields(&this, location);
            }
        });
        self.heap.instances[instance].is_initialized = true;
        instance
    }

    /// Returns `count` guards of which exactly one is true.
    pub(super) fn exclusive_cases(&mut self, count: usize) -> Vec<Guard> {
        let mut rest = Guard::ALWAYS;
        let case = |number| {
            let chosen = if number == count { Guard::ALWAYS } else { self.guards.new_free_condition() };
            let case = self.guards.and(rest, chosen);
            rest = self.guards.and(rest, !chosen);
            case
        };
        (1..=count).map(case).collect()
    }

    fn run_setup_methods(&mut self, class: &ClassRef, is_static: bool) {
        for function in class
            .functions
            .iter()
            .filter(|function| is_setup_method(function) && function.modifiers.is_static == is_static)
        {
            let method = Method { class: class.clone(), function: function.clone() };
            self.invoke(&method, &self.frame.this.clone(), None, None, &self.locate(Span::default()));
        }
    }

    fn allocate_instance(&mut self, class: &ClassRef, is_exact: bool, is_shared: bool) -> usize {
        let class = class.clone();
        let outer = self.frame.this.clone();
        self.heap.instances.push(Instance {
            class,
            fields: Vec::new(),
            outer,
            generated_arguments: Vec::new(),
            is_exact,
            is_shared,
            has_escaped: false,
            is_initialized: false,
        });
        self.heap.instances.len() - 1
    }

    pub(super) fn instantiate(&mut self, class: &ClassRef, call: Call<'_>) -> SymbolicValue {
        let is_exact = self.frame.class.unit.anonymous.iter().all(|class| class.span != call.location.span);
        let instance = self.allocate_instance(class, is_exact, false);
        self.call_constructor(class, &SymbolicValue::Instance(instance), call);
        self.heap.instances[instance].is_initialized = true;
        SymbolicValue::Instance(instance)
    }

    /// Returns the constructors of the first class in `lineage`. A Python class that declares none inherits
    /// them.
    fn constructors(lineage: &[ClassRef]) -> Vec<Method> {
        let has_constructors =
            |class: &&ClassRef| !class.constructors.is_empty() || !class.unit.dialect.is_python();
        let Some(class) = lineage.iter().find(has_constructors) else { return Vec::new() };
        class
            .constructors
            .iter()
            .map(|function| Method { class: class.clone(), function: function.clone() })
            .collect()
    }

    pub(super) fn call_constructor(
        &mut self,
        class: &ClassRef,
        this: &SymbolicValue,
        call: Call<'_>,
    ) -> SymbolicValue {
        let lineage = self.resolver.lineage(class);
        if class.unit.dialect.is_python() {
            return self.call_python_constructor(&lineage, class, this, call);
        }
        match self.select_overload(Self::constructors(&lineage), call.operands) {
            Some(constructor) => self.invoke(&constructor, this, None, Some(call.operands), call.location),
            None if class.constructors.is_empty() && call.operands.is_empty() => self
                .in_frame(Frame::new(class.clone(), this.clone()), |machine| {
                    machine.with_limits(|machine| machine.call_super_constructor(call))
                }),
            None => self.skip_call(this, call.operands, call.location),
        }
    }

    /// Calls the first `__init__` found in `classes`. If there is none, models the constructor of an external
    /// base of `class`.
    fn call_python_constructor(
        &mut self,
        classes: &[ClassRef],
        class: &ClassRef,
        this: &SymbolicValue,
        call: Call<'_>,
    ) -> SymbolicValue {
        let constructors = Self::constructors(classes);
        // A decorator may have generated a constructor that hides the inherited one.
        let is_hidden = classes
            .iter()
            .take_while(|class| class.constructors.is_empty())
            .any(|class| class.modifiers.has_unknown_decorator());
        if let Some(constructor) = self.select_overload(constructors.clone(), call.operands)
            && !is_hidden
        {
            return self.invoke(&constructor, this, None, Some(call.operands), call.location);
        }

        let client = self.resolver.lineage(class).iter().find_map(|class| self.resolver.client_parent(class));
        if !constructors.is_empty() {
            return self.skip_call(this, call.operands, call.location);
        }
        if let Some(target) = client {
            return self.construct_superclass(target, call);
        }

        if self.resolver.may_generate_attributes(class) {
            self.mark_shared(this, call.location);
            if let SymbolicValue::Instance(instance) = this
                && self.heap.instances[*instance].is_exact
            {
                self.heap.instances[*instance].generated_arguments =
                    call.operands.iter().map(|operand| operand.passing.clone()).collect();
            }
        }
        self.escape_to_unknown(&call.values(), call.location)
    }

    /// Returns the classes in which `super` looks for a member.
    pub(super) fn superclasses(&self) -> Vec<ClassRef> {
        let current = &self.frame.class;
        // In Python and Scala, the lookup order depends on the object's run-time class.
        let lineage = match (self.class_of(&self.frame.this), self.dialect().name) {
            (Some(actual), "python" | "scala") => Some(self.resolver.lineage(&actual)),
            _ => None,
        };
        let lineage = lineage.filter(|lineage| lineage.contains(current));
        let lineage = lineage.unwrap_or_else(|| self.resolver.lineage(current));
        lineage.iter().skip_while(|class| *class != current).skip(1).cloned().collect()
    }

    /// Constructs the supertypes of the current class, and then runs its own initializer.
    pub(super) fn call_super_constructor(&mut self, call: Call<'_>) -> SymbolicValue {
        let class = self.frame.class.clone();
        let this = self.frame.this.clone();
        if self.dialect().is_python() {
            let actual = self.class_of(&this).unwrap_or(class);
            return self.call_python_constructor(&self.superclasses(), &actual, &this, call);
        }
        let superclass = class.parents.first().and_then(|parent| self.resolver.resolve_class(&class, parent));
        match (&superclass, self.resolver.client_parent(&class)) {
            (Some(superclass), _) => self.call_constructor(superclass, &this, call),
            (None, Some(target)) => self.construct_superclass(target, call),
            (None, None) => self.escape_to_unknown(&call.values(), call.location),
        };
        // Each trait is initialized once.
        let constructed = superclass.map_or_default(|superclass| self.resolver.lineage(&superclass));
        for class in self.resolver.lineage(&class).iter().rev().filter(|class| !constructed.contains(class)) {
            self.in_frame(Frame::new(class.clone(), this.clone()), |machine| {
                machine.eval_block(&class.initializer)
            });
        }
        SymbolicValue::Null
    }
}
