import { setTimeout as sleep } from 'node:timers/promises'
import { beforeAll, describe, expect, test } from 'vitest'
import { jarvis, resources } from './support/context.ts'
import { Guest } from './support/guest.ts'

const vm = new Guest('power-qemu')
const container = new Guest('power-lxc')
/** Longer than Jarvis waits before it reports a guest that stopped. */
const ALERT_DELAY_MS = 45_000

beforeAll(async () => {
  await vm.create()
  await container.create()
})

describe('a VM', () => {
  test('start_vm starts it', async () => {
    await vm.run('start_vm')
    expect(await vm.getStatus()).toBe('running')
  })

  test('suspend_vm pauses it', async () => {
    await vm.run('suspend_vm')
    expect(await vm.getStatus()).toBe('paused')
  })

  test('resume_vm resumes it', async () => {
    await vm.run('resume_vm')
    expect(await vm.getStatus()).toBe('running')
  })
})

describe('a container', () => {
  test('start_container starts it', async () => {
    await container.run('start_container')
    expect(await container.getStatus()).toBe('running')
    await container.waitUntilListed('running')
  })

  test('shutdown_container shuts it down', async () => {
    await container.run('shutdown_container')
    expect(await container.getStatus()).toBe('stopped')
    await container.waitUntilListed('stopped')
  })

  test('a start and a shutdown are not logged as a configuration change', async () => {
    const events = await container.getEvents()
    expect(events.map(({ type }) => type)).toContain('guest.started')
    expect(events.filter(({ summary }) => summary.includes('configuration'))).toEqual([])
  })

  test('restart_container restarts it', async () => {
    // From here on, a stop that Jarvis cannot explain would raise an alert.
    await container.run('update_guest', { onboot: true })
    await container.run('start_container')
    await container.waitUntilListed('running')
    const before = await container.getCurrent()
    await container.run('restart_container')
    const after = await container.getCurrent()
    expect(after.status).toBe('running')
    expect(after.pid).not.toBe(before.pid)
  })
})

describe.each([vm, container])('snapshots of a running $type guest', (guest) => {
  const isUnsupported = guest === container && !resources.containersHaveSnapshots
  const reason = 'no storage has snapshots of containers'

  test('create_snapshot creates one', async ({ skip }) => {
    skip(isUnsupported, reason)
    await guest.run('create_snapshot', { name: 'before', description: 'Größe: 1' })
    expect(await guest.getSnapshots()).toEqual(['before'])
  })

  test('get_snapshots lists it', async ({ skip }) => {
    skip(isUnsupported, reason)
    expect(await guest.run('get_snapshots')).toMatchObject([
      { name: 'before', description: expect.stringMatching(/^Größe: 1\s*$/) },
    ])
  })

  test('rollback_snapshot restores the settings and starts the guest again', async ({ skip }) => {
    skip(isUnsupported, reason)
    await guest.run('update_guest', { name: `${guest.name}-new` })
    await guest.run('rollback_snapshot', { name: 'before' })
    const config = await guest.getConfig()
    expect(config.name ?? config.hostname).toBe(guest.name)
    expect(await guest.getStatus()).toBe('running')
  })

  test('delete_snapshot deletes it', async ({ skip }) => {
    skip(isUnsupported, reason)
    await guest.run('delete_snapshot', { name: 'before' })
    expect(await guest.getSnapshots()).toEqual([])
  })
})

describe.each([vm, container])('a running $type guest', (guest) => {
  test('migrate_guest moves it to another node', async ({ skip }) => {
    const target = resources.otherNode ?? skip('the cluster has no second node')
    if (guest === vm) {
      // The ISO image can be on a local storage.
      await guest.ejectIso()
    }
    await guest.run('migrate_guest', { target_node: target })
    guest.node = target
    expect(await guest.getStatus()).toBe('running')
    await guest.waitUntilListed('running')
  })
})

test('stop_vm stops a VM', async () => {
  await vm.run('stop_vm')
  expect(await vm.getStatus()).toBe('stopped')
})

test('stop_container stops a container', async () => {
  await container.run('stop_container')
  expect(await container.getStatus()).toBe('stopped')
})

test.each([
  ['start', 'running'],
  ['stop', 'stopped'],
])('bulk_guests with %s leaves both guests %s', async (action, status) => {
  await jarvis.run('bulk_guests', { action, selector: { names: [vm.vmid, container.vmid] } })
  expect([await vm.getStatus(), await container.getStatus()]).toEqual([status, status])
  await container.waitUntilListed(status)
})

test('none of these actions raised an alert', async () => {
  await sleep(ALERT_DELAY_MS)
  expect([...(await vm.getAlerts()), ...(await container.getAlerts())]).toEqual([])
})
