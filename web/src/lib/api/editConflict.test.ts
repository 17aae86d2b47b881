import { expect, it } from 'vitest'
import { formatFieldPath, listChanges, rebase } from './editConflict.ts'

it('applies only the edited fields to a newer value, also in nested objects', () => {
  type Values = { port: number; hosts: Record<string, string>; tags: string[] }
  const original: Values = { port: 22, hosts: { a: '1', b: '2', c: '3' }, tags: ['x'] }
  const edited: Values = { port: 22, hosts: { a: 'mine', b: '2' }, tags: ['x', 'mine'] }
  const newer: Values = { port: 23, hosts: { a: 'theirs', b: 'theirs', c: '3', d: '4' }, tags: [] }
  expect(rebase(original, edited, newer)).toEqual({
    port: 23,
    hosts: { a: 'mine', b: 'theirs', d: '4' },
    tags: ['x', 'mine'],
  })
})

it.each([
  ['routes[Night].channels', 'Routing rules → Night → Channels'],
  ['routes[v1.2 [old]].quietFrom', 'Routing rules → v1.2 [old] → Quiet from'],
  ['settings.checkImages', 'Check images'],
  ['', ''],
])('names the field %s', (path, name) => {
  expect(formatFieldPath(path, { routes: 'Routing rules', settings: '' })).toBe(name)
})

it('lists the changed values as text', () => {
  const before = { on: true, zone: 'UTC', broker: { user: 'a', port: 1 }, tags: ['x'] }
  const after = { on: false, zone: null, broker: { user: 'b', port: 1 }, tags: [] }
  expect(listChanges(before, after)).toEqual([
    ['on', 'Off'],
    ['zone', 'Not set'],
    ['broker.user', 'b'],
    ['tags', 'None'],
  ])
})
