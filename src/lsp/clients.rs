//! The Kafka clients that an open document contributes to, as `ackward effective` finds them.

use std::sync::Arc;

use super::workspace::OpenDocument;
use crate::{
    document::Document,
    framework::Subject,
    lint::{Applied, ReadAs, SingleFile, Task, Unheard},
};

pub(super) struct Clients {
    /// The project settings that apply to the document.
    pub(super) applied: Arc<Applied>,
    files: Vec<(Arc<Task>, Arc<Document>)>,
}

impl Clients {
    /// Assembles the clients with `text` as the document's content. `None` after an error, which diagnostics
    /// report, or if the document is excluded.
    pub(super) fn load(document: OpenDocument<'_>, text: &str) -> Option<Self> {
        let files = Arc::new(document.files(text));
        let file = SingleFile::new(files, document.root, &document.buffer.path, &mut Unheard).ok()?;
        Some(Self { applied: file.applied()?, files: file.clients().ok()? })
    }

    /// Each client or framework, with its releases.
    pub(super) fn subjects(&self) -> impl Iterator<Item = (Subject<'_>, ReadAs)> {
        self.files.iter().flat_map(|(task, document)| {
            Subject::all(document, &task.classify(document), task.applied.complete).into_iter().map(
                |subject| {
                    let releases = task.applied.read_as_in(subject.document);
                    (subject, releases)
                },
            )
        })
    }
}
