import { nodeTabPath } from '../../features/nodes/nodeTabs.ts'
import { createEntry, type PaletteEntry } from './paletteEntry.ts'

export const createLogsEntry = (cluster: string, node: string, detail: string): PaletteEntry =>
  createEntry({
    kind: 'page',
    title: `Logs of ${node}`,
    detail,
    keywords: 'journal journalctl syslog dmesg',
    action: nodeTabPath(cluster, node, 'logs'),
  })
