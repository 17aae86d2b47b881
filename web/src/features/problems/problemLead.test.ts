import { expect, it } from 'vitest'
import { getCause, getMeasurement } from './problemLead.ts'

const storage = {
  title: 'Storage hermes/local-zfs is nearly full',
  summary: 'Storage hermes/local-zfs is 97% full.',
}
const backup = { title: 'gitea (123) has a failed backup', summary: 'The backup of gitea (123) failed.' }

it.each([
  [storage, 'Storage local-zfs is nearly full (97%).', null],
  [storage, 'Storage local-zfs is nearly full (97%). Snapshots use 40 GiB.', 'Snapshots use 40 GiB.'],
  [storage, 'Storage local-zfs is nearly full (99%).', 'Storage local-zfs is nearly full (99%).'],
  [storage, 'Storage local-zfs is not full.', 'Storage local-zfs is not full.'],
  [backup, 'The backup of gitea (123) failed. The target is full.', 'The target is full.'],
  [backup, null, null],
])('leaves out of a cause only what the title says: %#', (problem, cause, expected) => {
  expect(getCause({ ...problem, cause })).toBe(expected)
})

it.each([
  [storage, 'Last measured: 97% full.'],
  [{ title: 'db has high memory usage', summary: 'Memory usage of db is 87%.' }, 'Last measured: 87%.'],
  [backup, null],
  [{ title: 'db is not reachable', summary: 'db is not responding to ping.' }, 'Not responding to ping.'],
  [{ title: 'db (102) keeps crashing', summary: 'db (102) crashed 3 times.' }, 'db (102) crashed 3 times.'],
])('returns what a summary adds to the title: %#', (problem, expected) => {
  expect(getMeasurement({ ...problem, cause: null })).toBe(expected)
})
