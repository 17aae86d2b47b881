// Creates the stored-data fixture of one release by driving that release's own binaries over HTTP.
//
//   node generate.mjs BIN OUTPUT
//
// BIN is the folder with the release's Jarvis.Server and Jarvis.Simulator. Needs Linux, unshare, ip, tar and OpenSSH.
// Everything runs in a network namespace that has only a loopback interface. Every secret is a throw-away value.
import { spawnSync } from 'node:child_process'
import os from 'node:os'

const HOSTNAME = 'jarvis-fixture'
if (process.argv.length !== 4) {
  console.error('Usage: node generate.mjs BIN OUTPUT')
  process.exit(2)
}
if (os.hostname() !== HOSTNAME) {
  const script = `hostname ${HOSTNAME} && ip link set lo up && exec "$@"`
  const command = [process.execPath, '--experimental-websocket', ...process.argv.slice(1)]
  process.exit(
    spawnSync('unshare', ['-rnum', 'sh', '-c', script, 'sh', ...command], { stdio: 'inherit' }).status ?? 1,
  )
}

await import('./generator/main.mjs')
