import { expect, it } from 'vitest'
import { getZfsHealth } from '../../storage/zfsHealth.ts'
import { getCephHealth, getDiskHealth, getDiskWear, getOsdHealth, getServiceHealth } from './health.ts'

it.each([
  ['PASSED', [], 'ok'],
  ['OK', null, 'ok'],
  ['PASSED', ['8 reallocated sectors'], 'warn'],
  ['FAILED!', ['8 reallocated sectors'], 'bad'],
  ['UNKNOWN', null, 'neutral'],
  [null, null, 'neutral'],
])('rates SMART result %s with warnings %j as %s', (smartHealth, smartWarnings, tone) => {
  expect(getDiskHealth({ device: '/dev/sda', smartHealth, smartWarnings }).tone).toBe(tone)
})

it('warns about a disk that passes SMART but has a fault in its pool', () => {
  const disk = { device: '/dev/sda', smartHealth: 'PASSED', poolWarnings: ['FAULTED in ZFS pool tank'] }
  expect(getDiskHealth(disk).tone).toBe('warn')
})

it('converts remaining life to wear', () => {
  expect(getDiskWear({ device: '/dev/sda', lifeLeftPercent: 95 })).toBe(0.05)
  expect(getDiskWear({ device: '/dev/sda', lifeLeftPercent: 0 })).toBe(1)
  expect(getDiskWear({ device: '/dev/sda' })).toBeNull()
})

it('rates ZFS pools', () => {
  const tones = ['ONLINE', 'DEGRADED', 'FAULTED', null].map((health) => getZfsHealth(health).tone)
  expect(tones).toEqual(['ok', 'warn', 'bad', 'neutral'])
})

it('never shows an unknown Ceph state as healthy', () => {
  expect(getCephHealth(null).label).toBe('Unknown')
  expect(getOsdHealth({ name: 'osd.0', in: true }).label).toBe('Unknown')
  expect(getOsdHealth({ name: 'osd.0', status: 'up', in: false })).toEqual({ label: 'Up, out', tone: 'warn' })
  expect(getOsdHealth({ name: 'osd.0', status: 'down', in: true })).toEqual({
    label: 'Down, in',
    tone: 'bad',
  })
})

it('warns about a stopped service only if it is enabled', () => {
  expect(getServiceHealth({ name: 'cron', state: 'dead', unitState: 'enabled' }).tone).toBe('warn')
  expect(getServiceHealth({ name: 'cron', state: 'dead', unitState: 'disabled' }).tone).toBe('neutral')
  expect(getServiceHealth({ name: 'cron', state: 'dead', activeState: 'failed' }).tone).toBe('bad')
})
