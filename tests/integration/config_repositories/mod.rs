//! Configuration repositories: config servers, Helm charts and Kustomize overlays.

mod filled_in;
mod mounted_files;
#[cfg(unix)]
mod programs;
mod recorded_server;
#[cfg(unix)]
mod render_programs;
#[cfg(unix)]
mod rendered_environments;
mod served_files;
mod unread_tools;
mod unrendered;
mod wrong_advice;
