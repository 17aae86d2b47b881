import { expect, it } from 'vitest'
import { buildTool } from '../../../tests/support/toolFixtures.ts'
import {
  describeApiKey,
  emptyApiKeyDraft,
  filterGrantableTools,
  formatGrant,
  toApiKeyRequest,
  withGrant,
} from './apiKeyDraft.ts'

const operatorDraft = withGrant(
  { ...emptyApiKeyDraft, name: ' night ', role: 'operator', ceiling: 'yellow' },
  'stop_vm',
  'lab',
)

it('lists each target of a grant once, with its kind', () => {
  const grants = operatorDraft.grants.map((grant) => ({ ...grant, guests: '101, 102 ,101', nodes: 'pve2' }))
  const target = (kind: string, id: string) => ({ cluster: 'lab', kind, id })
  expect(toApiKeyRequest({ ...operatorDraft, grants })).toEqual({
    name: 'night',
    role: 'operator',
    scope: null,
    ceiling: 'yellow',
    days: 90,
    grants: [
      { tool: 'stop_vm', targets: [target('guest', '101'), target('guest', '102'), target('node', 'pve2')] },
    ],
  })
})

it('omits the ceiling and grants for a viewer key', () => {
  expect(toApiKeyRequest({ ...operatorDraft, role: 'viewer', days: '' })).toMatchObject({
    ceiling: 'green',
    grants: [],
    days: null,
  })
})

it('offers only grantable tools', () => {
  const all = [
    buildTool('a', 'green', []),
    buildTool('b', 'yellow', []),
    buildTool('c', 'red', []),
    buildTool('d', 'orange', []),
  ]
  expect(filterGrantableTools(all).map(({ name }) => name)).toEqual(['b', 'c'])
})

it('formats grants and keys', () => {
  const targets = [
    { cluster: 'lab', kind: 'guest' as const, id: '101' },
    { cluster: 'far', kind: 'node' as const, id: 'pve1' },
    { cluster: 'lab', kind: 'guest' as const, id: '102' },
  ]
  expect(formatGrant({ tool: 'stop_vm', targets }, (key) => key.toUpperCase())).toBe(
    'Stop VM on guest 101, guest 102 in LAB; node pve1 in FAR',
  )
  const key = {
    id: '1',
    name: 'night',
    owner: 'ada',
    role: 'operator' as const,
    ceiling: 'yellow' as const,
    grants: [],
    createdAt: '2026-01-02T10:00:00Z',
    usedAt: null,
    scope: null,
    readsFiles: false,
    expiresAt: '2026-02-02T10:00:00Z',
  }
  expect(describeApiKey(key, Date.parse('2026-02-01T00:00:00Z'))).toMatch(
    /^Created by ada, .* Never used · Expires 2026-02-02$/,
  )
  expect(describeApiKey(key, Date.parse('2026-02-03T00:00:00Z'))).toMatch(/Expired 2026-02-02$/)
})
