//! Tests of properties files whose client keys have a prefix that the application defines.

mod clients;
mod spellings;
mod unread;
mod whole_file;
