//! Third-party classes whose names show that they are of the wrong kind for their key.

use crate::{
    analysis::rule::{client_context::ClientContext, definition::Argument, report::ClientProblem},
    kafka::{Role, Value, class_named, java_trim, key},
    model::effective::missing_class,
};

/// Class name suffixes, each with the term that messages use for such a class.
const KINDS: [(&str, &str); 4] = [
    ("Deserializer", "deserializer"),
    ("Serializer", "serializer"),
    ("ConsumerInterceptor", "consumer interceptor"),
    ("ProducerInterceptor", "producer interceptor"),
];

/// Reports a deserializer in place of a serializer, a producer's interceptor for a consumer, and the reverse.
pub(super) fn check_class_kinds(cx: &ClientContext<'_>) -> impl Iterator<Item = ClientProblem> {
    let client = cx.own.effective;
    let [deserializer, serializer, for_consumers, for_producers] = KINDS;
    let slots = [
        (key::KEY_SERIALIZER, serializer),
        (key::VALUE_SERIALIZER, serializer),
        (key::KEY_DESERIALIZER, deserializer),
        (key::VALUE_DESERIALIZER, deserializer),
        (key::INTERCEPTOR_CLASSES, if client.role == Role::Producer { for_producers } else { for_consumers }),
    ];

    // Code may pass the interceptors of a shared file to only one of its clients.
    let is_shared = cx.own.file.role == Role::Shared;
    let slots = slots.into_iter().filter(move |(key, _)| !is_shared || *key != key::INTERCEPTOR_CLASSES);

    let misnamed = cx.own.file.client.layered().map_or(&[][..], |client| &client.code.misnamed_classes);
    slots.filter_map(move |(key, (expected, description))| {
        let classes = match client.value(key)? {
            Value::Text(class) => vec![java_trim(class)],
            Value::List(classes) => classes.iter().map(|class| java_trim(class)).collect(),
            _ => return None,
        };
        let is_third_party = |class: &&str| {
            class_named(class, client.version).is_none()
                && missing_class(class, client.version).is_none()
                && misnamed.iter().all(|name| name != class)
        };

        classes.into_iter().filter(is_third_party).find_map(|class| {
            let mut wrong_kinds = KINDS.iter().filter(|(ending, _)| *ending != expected);
            let stem = wrong_kinds.find_map(|(ending, _)| class.strip_suffix(ending))?;
            let problem =
                ClientProblem::new([key]).arg(Argument::Part, class).arg(Argument::Accepted, description);
            Some(problem.arg(Argument::Meant, format!("{stem}{expected}")))
        })
    })
}
