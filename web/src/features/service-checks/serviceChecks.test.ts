import { expect, it } from 'vitest'
import { UNKNOWN } from '../../lib/format.ts'
import { describeAvailability } from './availability.ts'
import { toForm, toSettings } from './checkForm.ts'

const now = Date.parse('2030-01-10T12:30:00Z')
const hour = (start: string, passed: number, failed: number, unknown = 0) => ({
  start,
  passed,
  failed,
  unknown,
  averageMs: 5,
})

it('never rounds a failure up to 100%, and ignores older hours', () => {
  const hours = [hour('2030-01-01T00:00:00Z', 0, 60), hour('2030-01-10T12:00:00Z', 99_999, 1, 2)]
  expect(describeAvailability(hours, 24, now)).toContain('99.99% passed (99999 of 100000), 2 unknown')
})

it('reports no availability if no result is known', () => {
  expect(describeAvailability([hour('2030-01-10T12:00:00Z', 0, 0, 9)], 24, now)).toBe(UNKNOWN)
})

it('sends only the fields of the chosen kind', () => {
  const form = { ...toForm(null), port: '22', expectedStatus: '200', expectedText: 'ok' }
  expect(toSettings({ ...form, kind: 'tcp' })).toMatchObject({
    port: 22,
    expectedStatus: null,
    expectedText: null,
    dnsRecordType: null,
  })
  expect(toSettings(form)).toMatchObject({ port: null, expectedStatus: 200, expectedText: 'ok' })
})

it('follows redirects in a new HTTP check, and keeps the choice of a stored one', () => {
  const created = toSettings(toForm(null))
  expect(created.followRedirects).toBe(true)
  expect(toSettings(toForm({ ...created, followRedirects: false })).followRedirects).toBe(false)
  expect(toSettings({ ...toForm(null), kind: 'ping' }).followRedirects).toBe(false)
})
