// Stands in for a node. It answers the connection test and the host configuration backup, and runs no other command.
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { start, work } from './programs.mjs'
import { HOST, SSH_PORT } from './settings.mjs'

const nodeRoot = path.join(work, 'node')

const forcedCommand = `printf '\\1%s\\n' $$
case $SSH_ORIGINAL_COMMAND in
  *"'tar'"*) tar -czf - -C '${nodeRoot}' etc | base64 -w0 ;;
  *"'true'"*) ;;
  *) exit 127 ;;
esac
`

export function writeNodeFile(name, content) {
  const file = path.join(nodeRoot, name)
  fs.mkdirSync(path.dirname(file), { recursive: true })
  fs.writeFileSync(file, content)
}

/** Returns the server's settings for this node. */
export function startSshServer() {
  const file = (name) => path.join(work, name)
  for (const name of ['host-key', 'client-key']) {
    execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', file(name)])
  }
  fs.writeFileSync(file('forced-command'), forcedCommand)
  // The account exists only in the generator's mount namespace.
  fs.writeFileSync(file('passwd'), `root:x:0:0::/:/bin/sh\njarvis:x:65534:65534::${work}:/bin/sh\n`)
  execFileSync('mount', ['--bind', file('passwd'), '/etc/passwd'])
  const options = {
    ListenAddress: `${HOST}:${SSH_PORT}`,
    PidFile: 'none',
    StrictModes: 'no',
    AuthorizedKeysFile: file('client-key.pub'),
    ForceCommand: `sh ${file('forced-command')}`,
  }
  start('unshare', [
    ...[
      '--map-user=65534',
      '--map-group=65534',
      '/usr/sbin/sshd',
      '-D',
      '-f',
      '/dev/null',
      '-h',
      file('host-key'),
    ],
    ...Object.entries(options).flatMap(([name, value]) => ['-o', `${name}=${value}`]),
  ])
  return {
    'Ssh:Hosts:0:Cluster': 'lab',
    'Ssh:Hosts:0:Node': 'pve1',
    'Ssh:Hosts:0:Address': HOST,
    'Ssh:Hosts:0:Port': SSH_PORT,
    'Ssh:Hosts:0:KeyFile': file('client-key'),
  }
}
