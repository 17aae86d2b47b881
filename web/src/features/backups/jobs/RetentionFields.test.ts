import { expect, it } from 'vitest'
import { FormModel } from '../../actions/form/FormModel.ts'
import { formatRetention } from '../formatRetention.ts'
import { isRetentionChanged, readRetention, toRetentionValues } from './RetentionFields.tsx'

const createForm = (retention: string | null, edits = {}) =>
  new FormModel(toRetentionValues(retention), edits, () => undefined)

it.each(['', 'keep-all=1', 'keep-last=3,keep-weekly=4'])('keeps the retention "%s"', (retention) => {
  expect(readRetention(createForm(retention))).toBe(retention)
  expect(isRetentionChanged(createForm(retention))).toBe(false)
})

it('sends the whole retention when one count changes', () => {
  const form = createForm('keep-weekly=4', { 'keep-daily': '7' })
  expect([isRetentionChanged(form), readRetention(form)]).toEqual([true, 'keep-daily=7,keep-weekly=4'])
})

it('describes a retention in words', () => {
  expect(formatRetention('keep-last=3,keep-daily=7')).toBe('last 3, 7 daily')
  expect(formatRetention('keep-all=1')).toBe('all backups')
})
