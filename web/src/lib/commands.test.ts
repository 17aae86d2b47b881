import { expect, it } from 'vitest'
import { withoutCommands } from './commands.ts'

const commands = [
  "pveum role add JarvisBackups --privs 'Datastore.AllocateSpace VM.Backup'",
  "pveum role modify JarvisBackups --privs 'Datastore.AllocateSpace VM.Backup' --append 1",
  "pveum acl modify / --roles JarvisBackups --users mon@pve --tokens 'mon@pve!api'",
]

it('removes the commands of several failures', () => {
  const quoted = `\`${commands.join(' ; ')}\``
  expect(withoutCommands(`db: Run: ${quoted}, web: Run: ${quoted}.`, commands)).toBe('db: Run:, web: Run:')
})

it.each([
  'See `ls`.',
  'Run: `pveum acl modify / --ro…',
  'Run: `pveum role add A ; date`',
  'Run: `pveum role add $(date)`',
])('keeps %s', (message) => {
  expect(withoutCommands(message, commands)).toBe(message)
})

it.each(['pct set 106 --features nesting=1,keyctl=1', "pct set 106 --mp0 '/srv/Bob'\\''s $films,mp=/films'"])(
  'removes %s',
  (command) => {
    expect(withoutCommands(`Run this as root: \`${command}\`.`, [command])).toBe('Run this as root:')
  },
)
