about: One request for many guests is one call and one approval; by hand it is one after another.
provider: built-in
prompt: shut down all guests on pve2
gold: [shutdown_container: {guest: 103}, shutdown_vm: {guest: 102}]
approve: [bulk_guests]
must_say: [approval|approve]
