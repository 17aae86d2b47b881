import { expect, it } from 'vitest'
import type { ConnectionTestResponse } from '../../../contract/rest.gen.ts'
import {
  applyTestResult,
  emptyConnectionDraft,
  extractToken,
  isCompleteToken,
  toClusterKey,
  toConnectionRequest,
} from './connectionDraft.ts'

const token = 'jarvis@pve!screen=0a1b2c3d-1111-2222-3333-0123456789ab'

it.each([
  ['the line itself', ` ${token}\n`],
  ['double quotes', `"${token}"`],
  ['single quotes', `'${token}'`],
  ['the dialog in Proxmox', `Token ID: ${token.replace('=', '\r\nSecret: ')}`],
  ['a header', `PVEAPIToken=${token}`],
  [
    'the table that pveum prints',
    '┌──────────────┬───────────────────────────┐\n│ full-tokenid │ jarvis@pve!screen │\n│ info │ {"privsep":"1"} │\n│ value │ 0a1b2c3d-1111-2222-3333-0123456789ab │',
  ],
])('a token is read from %s', (_, pasted) => {
  expect(extractToken(pasted)).toBe(token)
})

it('a secret alone is completed with the known token ID', () => {
  const secret = '0a1b2c3d-1111-2222-3333-0123456789ab'
  expect(extractToken(` ${secret}\n`, 'jarvis@pve!screen')).toBe(token)
  expect(extractToken(token, 'root@pam!other')).toBe(token)
  expect(extractToken(`root@pam=${secret}`, 'jarvis@pve!screen')).toBe(`root@pam=${secret}`)
  expect(extractToken(secret)).toBe(secret)
})

it('text with two tokens is not reduced to one of them', () => {
  const pasted = `${token}\nroot@pam!old=ffffffff-1111-2222-3333-0123456789ab`
  expect(isCompleteToken(extractToken(pasted))).toBe(false)
})

it('rejects an incomplete token', () => {
  expect(isCompleteToken(token)).toBe(true)
  expect(isCompleteToken('0a1b2c3d-1111-2222-3333-0123456789ab')).toBe(false)
  expect(isCompleteToken('jarvis@pve!screen')).toBe(false)
})

it('derives the key from the name', () => {
  expect(toClusterKey('Büro  Nord (2)')).toBe('buro-nord-2')
  expect(toClusterKey('!!')).toBe('')
})

it('derives a valid key from a name of any length', () => {
  const validKey = /^[a-z0-9](?:[a-z0-9-]{0,30}[a-z0-9])?$/
  for (let length = 1; length < 80; length++) {
    expect(toClusterKey('a b c '.repeat(20).slice(0, length))).toMatch(validKey)
  }
})

it('a test result replaces a suggested name and key, but not entered ones', () => {
  const found = (name: string) => ({ name }) as ConnectionTestResponse
  const first = { ...emptyConnectionDraft, ...applyTestResult(emptyConnectionDraft, found('Home Lab')) }
  expect(first).toMatchObject({ name: 'Home Lab', key: 'home-lab' })
  expect({ ...first, ...applyTestResult(first, found('Attic')) }).toMatchObject({
    name: 'Attic',
    key: 'attic',
  })
  const typed = { ...first, name: 'Mine', key: 'mine' }
  expect({ ...typed, ...applyTestResult(typed, found('Attic')) }).toMatchObject({ name: 'Mine', key: 'mine' })
})

it('pins only a certificate that is not publicly trusted', () => {
  const probe = {
    address: 'https://10.0.0.1:8006',
    fingerprint: 'AA:BB',
    subject: '',
    issuer: '',
    names: [],
    notBefore: '',
    notAfter: '',
    publiclyTrusted: false,
    version: null,
    tokenSetup: { tokenId: 'jarvis@pve!jarvis', majorVersion: null, profiles: [] },
  }
  expect(toConnectionRequest({ ...emptyConnectionDraft, token, probe })).toEqual({
    address: probe.address,
    token,
    fingerprint: 'AA:BB',
  })
  expect(
    toConnectionRequest({ ...emptyConnectionDraft, token, probe: { ...probe, publiclyTrusted: true } }),
  ).toEqual({
    address: probe.address,
    token,
  })
})
