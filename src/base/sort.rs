//! Grouping and deduplication in sorted order.

/// Groups values by key and sorts the groups by key. Values keep their order within a group.
pub(crate) fn group_by_key<K: Ord, V>(pairs: impl IntoIterator<Item = (K, V)>) -> Vec<(K, Vec<V>)> {
    let mut pairs = Vec::from_iter(pairs);
    pairs.sort_by(|a, b| a.0.cmp(&b.0));
    let mut groups: Vec<(K, Vec<V>)> = Vec::new();
    for (key, value) in pairs {
        match groups.last_mut() {
            Some((last, values)) if *last == key => values.push(value),
            _ => groups.push((key, vec![value])),
        }
    }
    groups
}

/// The items in ascending order, without duplicates.
pub(crate) fn sorted_unique<T: Ord>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut items = Vec::from_iter(items);
    items.sort();
    items.dedup();
    items
}

/// The items of a short list in their order, without duplicates.
pub(crate) fn unique_in_order<T: PartialEq>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut unique = Vec::new();
    for item in items {
        if !unique.contains(&item) {
            unique.push(item);
        }
    }
    unique
}

/// Appends those of `added` that `items` lacks, in their order.
pub(crate) fn append_missing<T: PartialEq>(items: &mut Vec<T>, mut added: Vec<T>) {
    added.retain(|item| !items.contains(item));
    items.append(&mut added);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn groups_are_sorted_and_keep_the_order_of_their_values() {
        assert_eq!(group_by_key([('b', 2), ('a', 3), ('b', 1)]), [('a', vec![3]), ('b', vec![2, 1])]);
        assert_eq!(sorted_unique([2, 1, 2]), [1, 2]);
    }
}
