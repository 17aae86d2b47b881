import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { root, Simulator } from './stack.ts'

/** Returns the commands of a block of docs/guide/privileges.md, such as "manage 9" or "JarvisHa". */
export function documented(label: string): string {
  const manual = readFileSync(join(root, 'docs/guide/privileges.md'), 'utf8')
  const commands = manual.split(`<!-- commands: ${label} -->\n\`\`\`sh\n`)[1]?.split('\n```')[0]
  if (commands === undefined) {
    throw new Error(`docs/guide/privileges.md has no commands for "${label}"`)
  }
  return commands
}

/** Starts a simulator whose `pveumToken` is created by these blocks of the manual. */
export function startWithDocumentedToken(labels: string[], ...args: string[]): Promise<Simulator> {
  return startWithToken(labels.map(documented), ...args)
}

/** Starts a simulator whose `pveumToken` is created by these commands. */
export async function startWithToken(commands: string[], ...args: string[]): Promise<Simulator> {
  const folder = mkdtempSync(join(tmpdir(), 'jarvis-pveum-'))
  try {
    const file = join(folder, 'commands')
    writeFileSync(file, commands.join('\n'))
    return await Simulator.start(...args, '--pveum', file)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}
