//! Decides whether Kafka Streams may read a file that looks like the settings of a plain client.

use crate::{
    base::source::Source,
    input::{
        assembly::Files,
        client::Client,
        layout::{STDIN, is_source_code},
        ownership::search_module,
        search::has_outside_comments,
    },
};

/// The classes of which every Streams application uses one.
const CLASSES: [&str; 3] = ["KafkaStreams", "KStream", "StreamsBuilder"];

/// Whether a plain file sets `replication.factor`, and the code of its module uses Streams. Code often supplies the
/// `application.id` that would show the file's role.
pub(super) fn may_configure_streams(client: &Client, files: &Files) -> bool {
    struct UsesStreams;
    let source = client.source();
    if source.name() == STDIN || !client.is_whole_file() || client.last("replication.factor").is_none() {
        return false;
    }
    let path = files.path(source);
    let Some(directory) = path.parent() else { return false };
    CLASSES.iter().any(|class| {
        let test = |code: &Source| {
            (is_source_code(code.file_name()) && has_outside_comments(code, &[class])).then_some(UsesStreams)
        };
        !search_module(directory, class, files, test, |_, _| Some(())).is_empty()
    })
}
