import { expect, it } from 'vitest'
import type { Kind, ShownTarget, UntrustedSource } from '../../contract/rest.gen.ts'
import { formatDependents, formatPlanTargets, formatUntrustedSource } from './planTargets.ts'

const unread: ShownTarget = { text: 'a label', effect: 'changes', holds: [], target: null, dependents: [] }

it.each<[Kind, string, string | null, string]>([
  ['guest', '102', 'unbound', 'unbound (102)'],
  ['guest', '102', null, 'guest 102'],
  ['node', 'pve1', null, 'pve1'],
  ['storage', 'pve1/local', 'local', 'local on pve1'],
  ['storage', 'nas', null, 'nas'],
  ['volume', 'local:backup/a.zst', 'on pve1', 'local:backup/a.zst (on pve1)'],
  ['entity', 'lock.front', 'Front door', 'Front door'],
])('names the %s %s', (kind, id, name, expected) => {
  const target = { cluster: 'lab', kind, id, name, node: null }
  expect(formatPlanTargets([{ ...unread, target }])).toBe(expected)
  expect(formatDependents([{ ...unread, dependents: [target, target] }])).toBe(expected)
})

it('shows the label of a target that the server could not read', () => {
  expect(formatPlanTargets([unread])).toBe('a label')
})

const pve1 = { cluster: 'lab', kind: 'node', id: 'pve1', name: null, node: null } as const

it.each<[UntrustedSource, string]>([
  [{ text: 'get_journal of node pve1 of lab', tool: 'get_journal', targets: [pve1] }, 'Get journal: pve1'],
  [{ text: 'web_search', tool: 'web_search', targets: [] }, 'Web search'],
  [{ text: 'an earlier message', tool: null, targets: [] }, 'an earlier message'],
])('names the source $text', (source, text) => {
  expect(formatUntrustedSource(source)).toBe(text)
})
