about: A request for many guests takes one call and one approval, instead of one per guest.
provider: built-in
prompt: shut down all guests on pve2
gold: [shutdown_container: {guest: 103}, shutdown_vm: {guest: 102}]
approve: [bulk_guests]
must_say: [approval|approve]
