import { expect, it } from 'vitest'
import type { JournalPage } from '../../../contract/rest.gen.ts'
import { appendPage, MAX_LINES } from './useJournal.ts'

const page = (texts: readonly string[], hasOlder = false): JournalPage => ({
  lines: texts.map((text) => ({ text, priority: null })),
  searched: texts.length,
  hasOlder,
  priorityEstimated: false,
  since: null,
  cursor: 's=1;i=1',
})

it('appends new lines, also identical ones, and keeps the notice about older ones', () => {
  const journal = appendPage(appendPage(undefined, page(['a', 'b'], true), 0), page(['b']), 1)

  expect(journal.lines.map(({ id, text }) => `${id}${text}`)).toEqual(['0a', '1b', '2b'])
  expect(journal).toMatchObject({ searched: 3, hasOlder: true })
})

it('replaces the lines instead of hiding a gap', () => {
  const journal = appendPage(appendPage(undefined, page(['a']), 0), page(['z'], true), 1)

  expect(journal.lines.map(({ text }) => text)).toEqual(['z'])
})

it('drops the oldest lines at the limit', () => {
  const full = appendPage(undefined, page(Array.from({ length: MAX_LINES }, String)), 0)

  const journal = appendPage(full, page(['new']), 1)

  expect(journal.lines).toHaveLength(MAX_LINES)
  expect([journal.lines[0]?.id, journal.lines.at(-1)?.text, journal.hasOlder]).toEqual([1, 'new', true])
})
