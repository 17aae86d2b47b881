import { expect, it } from 'vitest'
import { findMovedLink } from './findMovedLink.ts'

const movedPage = { '': '/manual/guide--mail#top', limits: '/manual/reference--mail#limits' }

it.each([
  ['', '/manual/guide--mail#top'],
  ['limits', '/manual/reference--mail#limits'],
  ['set-up', '/manual/guide--mail#set-up'],
  ['constructor', '/manual/guide--mail#constructor'],
])('the anchor "%s" of a moved page leads to %s', (anchor, expected) => {
  expect(findMovedLink(movedPage, anchor)).toBe(expected)
})

it('a page that has not moved redirects only its moved sections', () => {
  const movedTo = { limits: '/manual/reference--mail#limits' }
  expect(findMovedLink(movedTo, 'limits')).toBe('/manual/reference--mail#limits')
  expect(findMovedLink(movedTo, 'set-up')).toBeUndefined()
  expect(findMovedLink(movedTo, '')).toBeUndefined()
})
