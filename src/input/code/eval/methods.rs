//! Classifies the effects of library methods by their names.

/// Methods of a map that return a copy.
pub(super) const COPIES: &[&str] = &[
    "clone",
    "copy",
    "toMap",
    "toMutableMap",
    "toProperties",
    "toSortedMap",
    "build",
    "buildOrThrow",
    "originals",
];

/// Methods that return their receiver, or a view of it.
pub(super) const VIEWS: &[&str] = &["asJava", "asScala", "asInstanceOf", "entrySet", "entries", "items"];

/// Methods of a map that neither change it nor give access to it.
pub(super) const QUERIES: &[&str] = &[
    "contains",
    "containsKey",
    "containsValue",
    "equals",
    "filter",
    "filterKeys",
    "filterValues",
    "forEach",
    "foreach",
    "get",
    "getOrDefault",
    "getOrElse",
    "getProperty",
    "getValue",
    "hashCode",
    "invoke",
    "isEmpty",
    "isNotEmpty",
    "list",
    "map",
    "mapKeys",
    "mapValues",
    "minus",
    "mkString",
    "nonEmpty",
    "plus",
    "propertyNames",
    "size",
    "store",
    "stream",
    "stringPropertyNames",
    "toString",
    "updated",
];

/// Functions that only read their arguments: logging, printing and copying.
const READ_ONLY_FUNCTIONS: &[&str] = &[
    "Debugf",
    "Errorf",
    "Infof",
    "Printf",
    "Println",
    "Sprintf",
    "Warnf",
    "debug",
    "dumps",
    "equals",
    "error",
    "format",
    "hasattr",
    "info",
    "isinstance",
    "issubclass",
    "len",
    "pformat",
    "pprint",
    "print",
    "printf",
    "println",
    "putAll",
    "toString",
    "trace",
    "valueOf",
    "warn",
    "warning",
    "writeValueAsString",
];

/// Methods that call their function argument before they return, or not at all.
pub(super) const CALL_IN_PLACE: &[&str] = &[
    "filter",
    "flatMap",
    "fold",
    "forEach",
    "foreach",
    "getOrElse",
    "ifPresent",
    "ifPresentOrElse",
    "map",
    "orElseGet",
    "repeat",
];

/// The constructors of mutable maps.
pub(super) const MAP_CLASSES: &[&str] =
    &["HashMap", "LinkedHashMap", "TreeMap", "ConcurrentHashMap", "Hashtable"];

/// The constructors and factories of maps that throw on a null value.
pub(super) const NULL_REJECTING_MAPS: &[&str] =
    &["ConcurrentHashMap", "Hashtable", "Map.copyOf", "Map.of", "Map.ofEntries", "Properties"];

/// Whether the function or operator with this name never returns null.
pub(super) fn never_returns_null(name: &str) -> bool {
    matches!(
        name,
        "Add"
            | "Remainder"
            | "Sprintf"
            | "hex"
            | "format"
            | "getHostName"
            | "gethostname"
            | "join"
            | "orElseThrow"
    ) || name.starts_with("getRequired")
}

/// Whether a method of a Go number, string or version may have a pointer receiver.
pub(super) fn may_change_receiver(name: &str) -> bool {
    const READERS: &[&str] = &["Hours", "IsAtLeast", "Minutes", "Round", "Seconds", "String", "Truncate"];
    // The front end uses these for indexing, conversion and compound assignment.
    const OPERATORS: &[&str] = &["get", "minusAssign", "plusAssign", "put", "remove", "toLong"];
    !(READERS.contains(&name)
        || OPERATORS.contains(&name)
        || name.starts_with("Marshal")
        || name.ends_with("seconds"))
}

pub(super) fn only_reads_arguments(name: &str) -> bool {
    READ_ONLY_FUNCTIONS.contains(&name) || name.starts_with("assert")
}

/// Whether a Go function may populate its arguments, as decoders and caller-supplied option functions do.
pub(super) fn may_fill_arguments(name: &str) -> bool {
    const STARTS: &[&str] = &[
        "Apply",
        "Bind",
        "Copy",
        "Decode",
        "Merge",
        "Parse",
        "Process",
        "ReadConfig",
        "ReadEnv",
        "Unmarshal",
        "apply",
    ];
    name == "invoke" || STARTS.iter().any(|start| name.starts_with(start))
}
