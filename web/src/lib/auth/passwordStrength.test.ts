import { expect, it } from 'vitest'
import { getPasswordStrength } from './passwordStrength.ts'

it.each([
  ['short', 0],
  ['password1', 1],
  ['aaaaaaaaaaaaaaaaaaaa', 1],
  ['correct horse battery staple', 4],
  ['kT4!vmQz8', 2],
])('scores %s as %s', (password, score) => {
  expect(getPasswordStrength(password).score).toBe(score)
})

it('gives a lower score to a password that contains the user name', () => {
  expect(getPasswordStrength('marvin-on-the-moon', 'marvin').score).toBeLessThan(
    getPasswordStrength('marvin-on-the-moon').score,
  )
})
