// Creates the stored-data fixture of one release by driving that release's own binaries over HTTP.
//
//   node generate.mjs BIN OUTPUT [main|interrupted|calls]
//
// BIN is the folder with the release's Jarvis.Server and Jarvis.Simulator. Needs Linux, unshare, ip, tar and OpenSSH.
// Each part runs in a network namespace that has only a loopback interface. Every secret is a throw-away value.
import { spawnSync } from 'node:child_process'
import os from 'node:os'

const HOSTNAME = 'jarvis-fixture'
const PARTS = ['main', 'interrupted', 'calls']
const [, script, bin, output, part] = process.argv
if (!output || (part && !PARTS.includes(part))) {
  console.error('Usage: node generate.mjs BIN OUTPUT [main|interrupted|calls]')
  process.exit(2)
}
if (os.hostname() === HOSTNAME) {
  await import(`./generator/${part}.mjs`)
} else {
  const setup = `hostname ${HOSTNAME} && ip link set lo up && exec "$@"`
  for (const name of part ? [part] : PARTS) {
    const command = [process.execPath, '--experimental-websocket', script, bin, output, name]
    const { status } = spawnSync('unshare', ['-rnum', 'sh', '-c', setup, 'sh', ...command], {
      stdio: 'inherit',
    })
    if (status !== 0) {
      process.exit(status ?? 1)
    }
  }
}
