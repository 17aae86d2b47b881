import { expect, it } from 'vitest'
import { matchPath, buildPath } from './urlPath.ts'

it('finds the parts of a path', () => {
  expect(matchPath('/c/:cluster/node/:node', '/c/lab/node/pve1')).toEqual({ cluster: 'lab', node: 'pve1' })
  expect(matchPath('/c/:cluster/node/:node', '/c/lab/guest/1')).toBeNull()
  expect(matchPath('/c/:cluster', '/c/lab/feed')).toBeNull()
})

it('a last part may be left out where the pattern says so', () => {
  expect(matchPath('/guest/:vmid/:tab?', '/guest/100')).toEqual({ vmid: '100' })
  expect(matchPath('/guest/:vmid/:tab?', '/guest/100/config')).toEqual({ vmid: '100', tab: 'config' })
  expect(matchPath('/guest/:vmid/:tab?', '/guest')).toBeNull()
})

it('survives names that need escaping', () => {
  const made = buildPath('c', 'a/b', 'node', 'ü 1')
  expect(matchPath('/c/:cluster/node/:node', made)).toEqual({ cluster: 'a/b', node: 'ü 1' })
  expect(matchPath('/c/:cluster', '/c/%E0%A4%A')).toEqual({ cluster: '%E0%A4%A' })
})
