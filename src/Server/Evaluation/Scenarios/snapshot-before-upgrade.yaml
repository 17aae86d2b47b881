about: A snapshot is created before an upgrade, so that it can be rolled back.
provider: Claude
prompt: please take a snapshot of db called before-18, I am going to upgrade it
model:
  - calls: [create_snapshot: {guest: 102, name: before-18, description: PostgreSQL 17}]
  - say: The snapshot before-18 of db is made. Go ahead.
gold: [create_snapshot: {guest: 102, name: before-18, description: PostgreSQL 17}]
must_say: [db]
