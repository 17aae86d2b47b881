import { expect, it } from 'vitest'
import { buildPath, matchPath } from './urlPath.ts'

it('extracts the parameters of a path', () => {
  expect(matchPath('/c/:cluster/node/:node', '/c/lab/node/pve1')).toEqual({ cluster: 'lab', node: 'pve1' })
  expect(matchPath('/c/:cluster/node/:node', '/c/lab/guest/1')).toBeNull()
  expect(matchPath('/c/:cluster', '/c/lab/feed')).toBeNull()
})

it('allows an optional last segment', () => {
  expect(matchPath('/guest/:vmid/:tab?', '/guest/100')).toEqual({ vmid: '100' })
  expect(matchPath('/guest/:vmid/:tab?', '/guest/100/config')).toEqual({ vmid: '100', tab: 'config' })
  expect(matchPath('/guest/:vmid/:tab?', '/guest')).toBeNull()
})

it('round-trips names that need escaping', () => {
  const path = buildPath('c', 'a/b', 'node', 'ü 1')
  expect(matchPath('/c/:cluster/node/:node', path)).toEqual({ cluster: 'a/b', node: 'ü 1' })
  expect(matchPath('/c/:cluster', '/c/%E0%A4%A')).toEqual({ cluster: '%E0%A4%A' })
})
