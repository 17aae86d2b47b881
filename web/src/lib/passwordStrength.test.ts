import { expect, it } from 'vitest'
import { getPasswordStrength } from './passwordStrength.ts'

it.each([
  ['short', 0],
  ['password1', 1],
  ['aaaaaaaaaaaaaaaaaaaa', 1],
  ['correct horse battery staple', 4],
  ['kT4!vmQz8', 2],
])('%s is worth %s', (password, score) => {
  expect(getPasswordStrength(password).score).toBe(score)
})

it('a password that holds the name is worth less', () => {
  expect(getPasswordStrength('marvin-on-the-moon', 'marvin').score).toBeLessThan(getPasswordStrength('marvin-on-the-moon').score)
})
