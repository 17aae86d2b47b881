import { expect, it } from 'vitest'
import { formatUntrustedSource, parsePlanTarget } from './planTargets.ts'

it.each([
  ['unbound (102) in lab', 'unbound (102)', 'lab'],
  ['storage (102) in lab', 'storage (102)', 'lab'],
  ['guest 102 (unbound) in lab', 'unbound (102)', 'lab'],
  ['guest 102 of lab (unbound)', 'unbound (102)', 'lab'],
  ['guest 102 of lab', 'guest 102', 'lab'],
  ['node pve1 of lab', 'pve1', 'lab'],
  ['storage pve1/local (local) in lab', 'local on pve1', 'lab'],
  ['storage nas of lab', 'nas', 'lab'],
  ['volume local:backup/a.zst (on pve1) in lab', 'local:backup/a.zst (on pve1)', 'lab'],
  ['entity lock.front (Front door)', 'Front door', null],
  ['something else', 'something else', null],
])('names the target "%s"', (label, name, cluster) => {
  expect(parsePlanTarget(label)).toEqual({ name, cluster })
})

it.each([
  ['get_journal of node pve1 of lab', 'Get journal: pve1'],
  ['web_search', 'Web search'],
  ['an earlier message', 'an earlier message'],
])('names the source "%s"', (source, text) => {
  expect(formatUntrustedSource(source)).toBe(text)
})
