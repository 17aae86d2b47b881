import { readFileSync } from 'node:fs'
import { join } from 'node:path'

/** An example of every link that the server creates. `make gen` writes the file from `DashboardLinks`. */
export const serverLinks = readFileSync(join(import.meta.dirname, 'serverLinks.gen.tsv'), 'utf8')
  .trim()
  .split('\n')
  .map((line) => {
    const [name = '', url = ''] = line.split('\t')
    return { name, url }
  })
