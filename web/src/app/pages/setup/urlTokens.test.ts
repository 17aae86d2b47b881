import { afterEach, beforeEach, expect, it } from 'vitest'
import { useWallStore } from '../../../features/auth/wallStore.ts'
import { clearSetupToken, useSetupTokenStore } from './setupTokenStore.ts'

const paste = (address: string) => {
  history.replaceState(null, '', address)
  dispatchEvent(new Event('hashchange'))
}

beforeEach(() => {
  clearSetupToken()
  useWallStore.setState({ token: null, error: 'That link is no longer valid.' })
})
afterEach(() => history.replaceState(null, '', '/'))

it('reads a setup link pasted into the open page and removes its token from the URL', () => {
  paste('/setup#one-time')
  expect(useSetupTokenStore.getState().token).toBe('one-time')
  expect(location.hash).toBe('')
})

it('reads a wall link pasted into the open page and removes its token from the URL', () => {
  paste('/wall#of-the-hall')
  expect(useWallStore.getState()).toEqual({ token: 'of-the-hall', error: null })
  expect(location.hash).toBe('')
})

it('ignores a fragment on other pages', () => {
  paste('/c/lab#centre')
  expect(useSetupTokenStore.getState().token).toBe('')
  expect(useWallStore.getState().token).toBeNull()
  expect(location.hash).toBe('#centre')
})
