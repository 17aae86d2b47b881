import { mkdtempSync } from 'node:fs'

/** Creates a folder that stands for a node's files. `TMPDIR` may be below /dev, which the safety gate refuses. */
export const createNodeFolder = (prefix: string): string => mkdtempSync(`/tmp/${prefix}`)
