//! Stable sorting that is compiled once.
//!
//! The standard library compiles a copy of its sort for each closure. These methods share one, which shortens the build.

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
