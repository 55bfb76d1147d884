//! Chooses among functions of the same name, and binds arguments to parameters.

use std::sync::Arc;

use super::{
    machine::Machine,
    names::ClassRef,
    value::{Operand, SymbolicValue, runtime_type_from_name},
};
use crate::input::code::{
    ir::{Field, Function, Name, Passing, simple_name},
    site::RuntimeType,
};

/// A function and the class that declares it.
#[derive(Clone)]
pub(super) struct Method {
    pub class: ClassRef,
    pub function: Arc<Function>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum TypeMatch {
    Impossible,
    Possible,
    Exact,
}

impl Machine<'_> {
    /// Returns the methods called `name` in `classes`, excluding those overridden by an earlier class.
    pub(super) fn methods_named(classes: &[ClassRef], name: &Name) -> Vec<Method> {
        let signature = |function: &Function| -> Vec<Option<String>> {
            let types = function
                .parameters
                .iter()
                .map(|parameter| &parameter.declared_type)
                .chain([&function.receiver]);
            types.map(|name| name.as_deref().map(|name| simple_name(name).to_owned())).collect()
        };

        let mut methods: Vec<Method> = Vec::new();
        for class in classes {
            for function in class.functions.iter().filter(|function| function.name == *name) {
                let overrides = |earlier: &Method| {
                    earlier.class != *class
                        && (!class.unit.dialect.is_jvm || signature(&earlier.function) == signature(function))
                };
                if !methods.iter().any(overrides) {
                    methods.push(Method { class: class.clone(), function: function.clone() });
                }
            }
        }
        methods
    }

    /// Selects the overload that accepts `operands`. If several do, exactly one must be an exact match.
    pub(super) fn select_overload(
        &self,
        mut candidates: Vec<Method>,
        operands: &[Operand],
    ) -> Option<Method> {
        candidates.retain(|method| matches_arity(&method.function, operands));
        for minimum in [TypeMatch::Possible, TypeMatch::Exact] {
            if candidates.len() > 1 {
                candidates.retain(|method| self.match_signature(&method.function, operands) >= minimum);
            }
        }
        if candidates.len() == 1 { candidates.pop() } else { None }
    }

    fn match_signature(&self, function: &Function, operands: &[Operand]) -> TypeMatch {
        let fits = function.parameters.iter().enumerate().map(|(index, parameter)| {
            match (&parameter.declared_type, argument_for(parameter, index, operands)) {
                (Some(declared), Some(operand)) => self.match_type(&operand.value, simple_name(declared)),
                _ => TypeMatch::Possible,
            }
        });
        fits.chain(function.rest.as_ref().map(|_| TypeMatch::Possible)).min().unwrap_or(TypeMatch::Exact)
    }

    fn match_type(&self, value: &SymbolicValue, declared: &str) -> TypeMatch {
        use RuntimeType::{Double, Integer, Long, Null, Other, Short};

        let takes_map = declared == "Properties" || declared.ends_with("Map");
        match (value, value.runtime_type(), runtime_type_from_name(declared)) {
            (SymbolicValue::Choice(cases), ..) => {
                let fits = cases.iter().map(|(_, case)| self.match_type(case, declared));
                fits.min().unwrap_or(TypeMatch::Possible)
            }
            (SymbolicValue::Unknown(symbol), ..)
                if symbol.declared_type.as_ref().is_some_and(|(name, _)| simple_name(name) == declared) =>
            {
                TypeMatch::Exact
            }
            (SymbolicValue::Instance(instance), ..)
                if simple_name(&self.heap.instances[*instance].class.name) == declared =>
            {
                TypeMatch::Exact
            }
            (SymbolicValue::Map(_), ..) if takes_map => TypeMatch::Exact,
            (_, Some(actual), Some(expected)) if actual == expected => TypeMatch::Exact,
            (_, Some(Null | Other(_)), _)
            | (_, Some(Short | Integer | Long), Some(Short | Integer | Long | Double)) => TypeMatch::Possible,
            (SymbolicValue::Map(_), _, Some(_)) | (_, Some(_), Some(_)) => TypeMatch::Impossible,
            (_, Some(_), None) if takes_map => TypeMatch::Impossible,
            _ => TypeMatch::Possible,
        }
    }

    /// Declares the parameters in the current frame. `operands` is `None` if the caller is unknown.
    pub(super) fn bind_parameters(&mut self, function: &Function, operands: Option<&[Operand]>) {
        for (index, parameter) in function.parameters.iter().enumerate() {
            let value = match operands {
                Some(operands) => self.parameter_value(parameter, index, operands),
                None => {
                    self.default_client_class(parameter).unwrap_or_else(|| self.unknown_argument(parameter))
                }
            };
            let argument = operands.and_then(|operands| argument_for(parameter, index, operands));
            self.output.keywords.extend(argument.and_then(Operand::keyword_location));

            let value = self.convert(&value, parameter.declared_type.as_ref());
            if let SymbolicValue::Unknown(symbol) = &value
                && operands.is_none()
                && self.context.entry_function == Some(std::ptr::from_ref(function))
            {
                self.symbols.arguments.insert(symbol.id);
            }
            self.declare(&parameter.name, value, parameter.declared_type.clone());
        }

        if let Some(name) = &function.rest {
            let value = operands
                .and_then(|operands| self.collect_varargs(function, operands))
                .unwrap_or_else(|| self.unknown());
            self.declare(name, value, None);
        }

        if let Some(name) = &function.keyword_rest {
            let value = match operands {
                Some(operands) => self.collect_kwargs(function, operands),
                None => self.unknown(),
            };
            self.declare(name, value, None);
        }
    }

    fn parameter_value(&mut self, parameter: &Field, index: usize, operands: &[Operand]) -> SymbolicValue {
        match (argument_for(parameter, index, operands), &parameter.default) {
            (Some(operand), _) => operand.value.clone(),
            (None, Some(default)) if !operands.iter().any(is_spread) => self.eval(default),
            _ => self.unknown(),
        }
    }

    fn collect_varargs(&mut self, function: &Function, operands: &[Operand]) -> Option<SymbolicValue> {
        let rest: Vec<SymbolicValue> = positional_operands(operands)
            .skip(function.parameters.len())
            .map(|operand| operand.value.clone())
            .collect();
        // In Java, a single array argument supplies all the varargs.
        let may_be_array = !function.name.is_empty()
            && matches!(rest[..], [SymbolicValue::Unknown(_) | SymbolicValue::List(_)]);
        if may_be_array || operands.iter().any(|operand| operand.passing == Passing::Spread) {
            return Some(self.escape_to_unknown(&rest, &operands.first()?.location));
        }
        Some(self.new_list(rest))
    }

    fn collect_kwargs(&mut self, function: &Function, operands: &[Operand]) -> SymbolicValue {
        let is_keyword =
            |operand: &&Operand| matches!(operand.passing, Passing::Keyword(..) | Passing::KeywordSpread);
        let keywords: Vec<Operand> = operands.iter().filter(is_keyword).cloned().collect();
        let map = self.map_from_operands(&keywords);
        if let Some(first) = keywords.first() {
            for parameter in &function.parameters {
                self.write(map, &parameter.name, None, &first.write_location(first));
            }
        }
        SymbolicValue::Map(map)
    }
}

fn positional_operands(operands: &[Operand]) -> impl Iterator<Item = &Operand> {
    operands
        .iter()
        .take_while(|operand| operand.passing != Passing::Spread)
        .filter(|operand| operand.passing == Passing::Positional)
}

pub(super) fn is_spread(operand: &Operand) -> bool {
    matches!(operand.passing, Passing::Spread | Passing::KeywordSpread)
}

pub(super) fn argument_for<'a>(
    parameter: &Field,
    index: usize,
    operands: &'a [Operand],
) -> Option<&'a Operand> {
    let named = operands
        .iter()
        .find(|operand| matches!(&operand.passing, Passing::Keyword(name, _) if *name == parameter.name));
    named.or_else(|| {
        let operand = operands.get(index)?;
        positional_operands(operands).find(|positional| std::ptr::eq(*positional, operand))
    })
}

fn matches_arity(function: &Function, operands: &[Operand]) -> bool {
    let mut parameters = function.parameters.iter().enumerate();
    let has_room =
        function.rest.is_some() || positional_operands(operands).count() <= function.parameters.len();
    let is_bound = |(index, parameter): (usize, &Field)| {
        parameter.default.is_some() || argument_for(parameter, index, operands).is_some()
    };
    has_room && (operands.iter().any(is_spread) || parameters.all(is_bound))
}
