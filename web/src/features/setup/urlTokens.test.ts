import { afterEach, beforeEach, expect, it } from 'vitest'
import { clearSetupToken, useSetupTokenStore } from './setupTokenStore.ts'
import { useWallStore } from '../wall/store.ts'

const paste = (address: string) => {
  history.replaceState(null, '', address)
  dispatchEvent(new Event('hashchange'))
}

beforeEach(() => {
  clearSetupToken()
  useWallStore.setState({ token: null, error: 'That link is no longer valid.' })
})
afterEach(() => history.replaceState(null, '', '/'))

it('a one-time link pasted into the open page is taken, and out of the address', () => {
  paste('/setup#one-time')
  expect(useSetupTokenStore.getState().token).toBe('one-time')
  expect(location.hash).toBe('')
})

it('a display’s link pasted into the open page is taken, and out of the address', () => {
  paste('/wall#of-the-hall')
  expect(useWallStore.getState()).toEqual({ token: 'of-the-hall', refusal: null })
  expect(location.hash).toBe('')
})

it('a fragment elsewhere is no token', () => {
  paste('/c/lab#centre')
  expect(useSetupTokenStore.getState().token).toBe('')
  expect(useWallStore.getState().token).toBeNull()
  expect(location.hash).toBe('#centre')
})
