import { expect, it } from 'vitest'
import type { Kind, ShownTarget } from '../../contract/rest.gen.ts'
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

it.each([
  ['get_journal of node pve1 of lab', 'Get journal: pve1'],
  ['web_search', 'Web search'],
  ['an earlier message', 'an earlier message'],
])('names the source "%s"', (source, text) => {
  expect(formatUntrustedSource(source)).toBe(text)
})
