//! Stable sorting and grouping that are compiled once.
//!
//! The standard library compiles a copy of its sort for each closure, and of its B-tree for each type of entry. These
//! functions share one sort, which shortens the build.

use std::cmp::Ordering;

/// Use instead of `sort_by` and `sort_by_key`.
pub(crate) trait Sort<T> {
    fn order_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    fn order_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.order_by(|a, b| key(a).cmp(&key(b)));
    }
}

impl<T> Sort<T> for [T] {
    fn order_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        for (a, b) in sorting_swaps(self.len(), &mut |a, b| compare(&self[a], &self[b])) {
            self.swap(a, b);
        }
    }
}

/// The values of each key, sorted by key. The values keep their order.
pub(crate) fn grouped<K: Ord, V>(pairs: impl IntoIterator<Item = (K, V)>) -> Vec<(K, Vec<V>)> {
    let mut pairs = Vec::from_iter(pairs);
    pairs.order_by(|a, b| a.0.cmp(&b.0));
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
    items.order_by(T::cmp);
    items.dedup();
    items
}

/// The swaps that sort a slice, given a comparison of its elements by index.
fn sorting_swaps(len: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<(usize, usize)> {
    let mut swaps = Vec::new();
    if (1..len).all(|next| compare(next - 1, next).is_le()) {
        return swaps;
    }
    // For each position, the index of the element that belongs there.
    let mut order: Vec<usize> = (0..len).collect();
    order.sort_by(|a, b| compare(*a, *b));
    for start in 0..len {
        // Follows one cycle of the permutation, and marks its positions as done.
        let mut position = start;
        while order[position] != start {
            let from = std::mem::replace(&mut order[position], position);
            swaps.push((position, from));
            position = from;
        }
        order[position] = position;
    }
    swaps
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn groups_are_sorted_and_keep_the_order_of_their_values() {
        assert_eq!(grouped([('b', 2), ('a', 3), ('b', 1)]), [('a', vec![3]), ('b', vec![2, 1])]);
        assert_eq!(sorted_unique([2, 1, 2]), [1, 2]);
    }

    #[test]
    fn agrees_with_the_standard_stable_sort_on_all_short_inputs() {
        for len in 0..=6 {
            for digits in 0..4_u32.pow(len) {
                let mut ours: Vec<_> = (0..len).map(|index| (digits >> (2 * index) & 3, index)).collect();
                let mut standard = ours.clone();
                ours.order_by_key(|(key, _)| *key);
                standard.sort_by_key(|(key, _)| *key);
                assert_eq!(ours, standard);
            }
        }
    }
}
