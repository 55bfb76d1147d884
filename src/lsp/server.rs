//! The main loop. Waiting messages are handled before any check runs, so a burst of edits is checked once.

use std::{
    io::{self, BufRead, Write},
    panic::{AssertUnwindSafe, catch_unwind},
    path::PathBuf,
    sync::Arc,
    time::{Duration, Instant},
};

use gen_lsp_types::{
    CodeActionParams, DidChangeTextDocumentParams, DidChangeWatchedFilesParams,
    DidChangeWorkspaceFoldersParams, DidCloseTextDocumentParams, DidOpenTextDocumentParams,
    DidSaveTextDocumentParams, FileChangeType, LogMessageParams, MessageType, TextDocumentPositionParams,
    Uri,
};
use lsp_server::{ErrorCode, Message, Notification, Request, Response};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::{
    actions::code_actions,
    buffer::Buffer,
    capabilities::{Capabilities, initialize_result, watcher_registration},
    completion::complete,
    diagnostics::CheckedDocument,
    hover::hover,
    publisher::Publisher,
    transport, uri,
    workspace::Workspace,
};

/// The error for a message that could not be handled. It never quotes the message, which may contain secrets.
type Failure = (ErrorCode, &'static str);

/// How long typing must pause before other documents are checked. A running check delays the next edit.
const TYPING_PAUSE: Duration = Duration::from_millis(200);

/// Serves one editor until it sends `exit` or closes the input. Returns whether it sent `shutdown` first.
pub(crate) fn serve(
    input: impl BufRead + Send + 'static,
    mut output: impl Write,
    baseline: Option<PathBuf>,
) -> io::Result<bool> {
    crate::input::assembly::unchanged::enable();
    let messages = transport::spawn_reader(input);
    let mut server =
        Server { workspace: Workspace { baseline, ..Workspace::default() }, ..Server::default() };

    loop {
        server.outbox.drain(..).try_for_each(|message| message.write(&mut output))?;
        let message = match messages.recv_timeout(server.delay()) {
            Err(_) if server.has_work => {
                server.check_next();
                continue;
            }
            waiting => waiting.or_else(|_| messages.recv()),
        };

        match message {
            Ok(Ok(Message::Request(request))) => server.on_request(request),
            Ok(Ok(Message::Notification(event))) if event.method != "exit" => server.on_notification(event),
            Ok(Ok(Message::Response(_))) => {}
            Ok(Err(invalid)) => invalid.respond(&mut output)?,
            _ => return Ok(server.phase == Phase::ShutDown),
        }
    }
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Phase {
    #[default]
    Starting,
    Running,
    ShutDown,
}

#[derive(Default)]
struct Server {
    phase: Phase,
    editor: Capabilities,
    workspace: Workspace,
    publisher: Publisher,
    /// Whether the published diagnostics may be out of date.
    has_work: bool,
    last_edit: Option<Instant>,
    outbox: Vec<Message>,
}

impl Server {
    /// How long to wait for another message before the next check.
    fn delay(&self) -> Duration {
        if self.publisher.is_edited_document_stale() {
            return Duration::ZERO;
        }
        self.last_edit.map_or(Duration::ZERO, |edit| TYPING_PAUSE.saturating_sub(edit.elapsed()))
    }

    fn check_next(&mut self) {
        let notifications = if let Some(key) = self.publisher.next_stale(&self.workspace) {
            let check =
                || self.workspace.document(&key).map(|document| CheckedDocument::new(document, &self.editor));
            let checked = catch_panic(|| Ok(check().unwrap_or_default()))
                .unwrap_or_else(|(_, message)| CheckedDocument::failed(&key, message));
            self.publisher.update(&key, checked, &self.workspace)
        } else {
            self.has_work = false;
            self.publisher.publish_all(&self.workspace)
        };
        self.outbox.extend(notifications.into_iter().map(Message::from));
    }

    fn on_request(&mut self, Request { id, method, params }: Request) {
        let response = match catch_panic(|| self.dispatch_request(&method, params)) {
            Ok(result) => Response::new_ok(id, result),
            Err((code, message)) => Response::new_err(id, code as i32, message.into()),
        };
        self.outbox.push(response.into());
    }

    fn dispatch_request(&mut self, method: &str, params: Value) -> Result<Value, Failure> {
        match (self.phase, method) {
            (Phase::Starting, "initialize") => Ok(self.initialize(&params)),
            (Phase::Starting, _) => Err((ErrorCode::ServerNotInitialized, "the server is not initialized")),
            (Phase::ShutDown, _) => Err((ErrorCode::InvalidRequest, "the server is shut down")),
            (_, "initialize") => Err((ErrorCode::InvalidRequest, "the server is already initialized")),
            (_, "shutdown") => {
                self.phase = Phase::ShutDown;
                self.has_work = false;
                Ok(Value::Null)
            }
            (_, "textDocument/hover") => {
                let TextDocumentPositionParams { text_document, position } = parse_params(params)?;
                let key = self.workspace.key(&text_document.uri);
                // Editors wait for the hovers of all servers, also in files that configure no client.
                let is_unrelated =
                    self.publisher.result(&key).is_some_and(|checked| checked.report.files.is_empty());
                if is_unrelated {
                    return Ok(Value::Null);
                }
                let document = self.workspace.document(&key);
                Ok(json!(document.and_then(|document| hover(document, position, self.editor.hover_markup()))))
            }
            (_, "textDocument/completion") => {
                let TextDocumentPositionParams { text_document, position } = parse_params(params)?;
                let document = self.workspace.document(&self.workspace.key(&text_document.uri));
                Ok(json!(document.and_then(|document| complete(document, position))))
            }
            (_, "textDocument/codeAction") => Ok(self.code_actions(&parse_params(params)?)),
            _ => Err((ErrorCode::MethodNotFound, "unsupported method")),
        }
    }

    fn initialize(&mut self, params: &Value) -> Value {
        let roots = params["workspaceFolders"].as_array().into_iter().flatten().map(|folder| &folder["uri"]);
        let uris = roots.chain([&params["rootUri"]]).filter_map(Value::as_str);
        self.workspace.roots = uris.filter_map(|text| uri::to_path(&text.into())).collect();
        self.editor = Capabilities(params["capabilities"].clone());
        self.phase = Phase::Running;
        initialize_result(&self.editor)
    }

    fn code_actions(&mut self, params: &CodeActionParams) -> Value {
        let key = self.workspace.key(&params.text_document.uri);
        while self.has_work && self.publisher.result(&key).is_none() {
            self.check_next();
        }
        let checked = self.workspace.document(&key).zip(self.publisher.result(&key));
        json!(checked.map(|(document, checked)| code_actions(document, checked, params, &self.editor)))
    }

    fn on_notification(&mut self, Notification { method, params }: Notification) {
        if self.phase == Phase::Running
            && let Err((_, message)) = catch_panic(|| self.dispatch_notification(&method, params))
        {
            let params =
                LogMessageParams { kind: MessageType::Error, message: format!("{method}: {message}") };
            self.outbox.push(Notification::new("window/logMessage".into(), params).into());
        }
    }

    fn dispatch_notification(&mut self, method: &str, params: Value) -> Result<(), Failure> {
        match method {
            "initialized" if self.editor.supports_file_watching() => {
                let request =
                    Request::new(0.into(), "client/registerCapability".into(), watcher_registration());
                self.outbox.push(request.into());
            }
            "textDocument/didOpen" => self.did_open(parse_params(params)?),
            "textDocument/didChange" => self.did_change(parse_params(params)?),
            "textDocument/didSave" => self.did_save(&parse_params(params)?),
            "textDocument/didClose" => self.did_close(&parse_params(params)?),
            "workspace/didChangeWatchedFiles" => {
                for event in parse_params::<DidChangeWatchedFilesParams>(params)?.changes {
                    self.did_change_on_disk(&event.uri, event.kind == FileChangeType::Changed);
                }
            }
            "workspace/didChangeWorkspaceFolders" => self.did_change_workspace_folders(parse_params(params)?),
            _ => return Ok(()),
        }

        self.has_work = true;
        Ok(())
    }

    fn did_open(&mut self, params: DidOpenTextDocumentParams) {
        let buffer = Buffer::new(self.workspace.key(&params.text_document.uri), params.text_document);
        self.invalidate_on_open_or_close(&buffer);
        self.workspace.buffers.insert(buffer.key.clone(), buffer);
    }

    fn did_close(&mut self, params: &DidCloseTextDocumentParams) {
        if let Some(buffer) = self.workspace.buffers.remove(&self.workspace.key(&params.text_document.uri)) {
            self.invalidate_on_open_or_close(&buffer);
            self.outbox.push(self.publisher.clear(buffer).into());
        }
    }

    fn invalidate_on_open_or_close(&mut self, buffer: &Buffer) {
        self.workspace.kept_modules.forget(&buffer.path);
        self.publisher.invalidate(|checked| checked.depends_on_existence_of(&buffer.key));
        self.publisher.invalidate_document(&buffer.key);
    }

    fn did_change(&mut self, params: DidChangeTextDocumentParams) {
        let key = self.workspace.key(&params.text_document.text_document_identifier.uri);
        let Some(buffer) = self.workspace.buffers.get_mut(&key) else { return };
        self.last_edit = Some(Instant::now());
        buffer.version = params.text_document.version;
        for change in params.content_changes {
            buffer.apply_change(change);
        }

        self.publisher.invalidate(|checked| checked.depends_on_contents_of(&key));
        self.publisher.invalidate_document(&key);
    }

    fn did_save(&mut self, params: &DidSaveTextDocumentParams) {
        self.did_change_on_disk(&params.text_document.uri, true);
        // Some editors do not report changes that other programs make, even if they offer to watch files.
        self.invalidate_everything();
    }

    fn invalidate_everything(&mut self) {
        self.workspace.kept_modules = Arc::default();
        self.publisher.invalidate(|_| true);
    }

    fn did_change_on_disk(&mut self, uri: &Uri, is_content_only: bool) {
        let key = self.workspace.key(uri);
        if let Some(buffer) = self.workspace.buffers.get_mut(&key) {
            buffer.detect_encoding();
        }
        self.workspace.kept_modules.forget(&key);
        let is_stale = if is_content_only {
            CheckedDocument::depends_on_contents_of
        } else {
            CheckedDocument::depends_on_existence_of
        };
        self.publisher.invalidate(|checked| is_stale(checked, &key));
    }

    fn did_change_workspace_folders(
        &mut self,
        DidChangeWorkspaceFoldersParams { event }: DidChangeWorkspaceFoldersParams,
    ) {
        let roots = &mut self.workspace.roots;
        roots.retain(|path| {
            event.removed.iter().all(|folder| uri::to_path(&folder.uri).as_ref() != Some(path))
        });
        roots.extend(event.added.iter().filter_map(|folder| uri::to_path(&folder.uri)));
        self.invalidate_everything();
    }
}

fn parse_params<T: DeserializeOwned>(params: Value) -> Result<T, Failure> {
    serde_json::from_value(params).map_err(|_| (ErrorCode::InvalidParams, "invalid parameters"))
}

/// Runs `work` and converts a panic to an internal error. The engine keeps only finished results between
/// runs, so a bug affects only the current message.
fn catch_panic<T>(work: impl FnOnce() -> Result<T, Failure>) -> Result<T, Failure> {
    catch_unwind(AssertUnwindSafe(work))
        .unwrap_or(Err((ErrorCode::InternalError, "internal error in ackward; please report it")))
}

#[cfg(test)]
mod tests {
    #[test]
    fn caught_panic_does_not_leak_its_message() {
        let (_, message) = super::catch_panic::<()>(|| panic!("hunter2")).unwrap_err();
        assert_eq!(message, "internal error in ackward; please report it");
    }
}
