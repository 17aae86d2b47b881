import { expect, it } from 'vitest'
import { splitCommands, splitRootCommand } from './commands.ts'

const commands = [
  "pveum role add JarvisBackups --privs 'Datastore.AllocateSpace VM.Backup'",
  "pveum role modify JarvisBackups --privs 'Datastore.AllocateSpace VM.Backup' --append 1",
  "pveum acl modify / --roles JarvisBackups --users mon@pve --tokens 'mon@pve!api'",
]

it('lists the commands of several failures once', () => {
  const quoted = `\`${commands.join(' ; ')}\``
  expect(splitCommands(`db: Run: ${quoted}, web: Run: ${quoted}.`)).toEqual({
    text: 'db: Run:, web: Run:',
    commands,
  })
})

it.each([
  'See `ls`.',
  'Run: `pveum acl modify / --ro…',
  'Run: `pveum role add A ; date`',
  'Run: `pveum role add $(date)`',
])('offers nothing from %s', (message) => {
  expect(splitCommands(message)).toEqual({ text: message, commands: [] })
})

const ROOT_ONLY = 'Cannot change files (106): only root@pam may do it. Run this as root on pve3:'

it.each(['pct set 106 --features nesting=1,keyctl=1', "pct set 106 --mp0 '/srv/Bob'\\''s $films,mp=/films'"])(
  'offers %s from a refusal',
  (command) => {
    expect(splitRootCommand(`${ROOT_ONLY} \`${command}\`.`)).toEqual({ text: ROOT_ONLY, commands: [command] })
  },
)

it.each(['pct set 106 ; date', 'pct set $(date)', "pct set 'open", 'date 1'])(
  'does not offer %s',
  (command) => {
    expect(splitRootCommand(`${ROOT_ONLY} \`${command}\`.`).commands).toEqual([])
  },
)
