import { expect, it } from 'vitest'
import { type TerminalTab, useTerminalStore } from './store.ts'

const terminal = (key: string, session: string | null): TerminalTab => ({
  key,
  cluster: 'lab',
  target: 'node/pve1',
  title: 'pve1',
  state: session ? 'open' : 'over',
  session,
  end: null,
})

it('stores only resumable terminals, and shows one of them instead of a closed one', () => {
  useTerminalStore.setState({
    all: [terminal('running', 'a'), terminal('over', null), { ...terminal('moved', 'b'), state: 'over' }],
    shown: ['over'],
    dock: 'half',
  })
  const stored = JSON.parse(sessionStorage.getItem('jarvis-terminals') ?? '').state
  expect(stored.all.map(({ key }: TerminalTab) => key)).toEqual(['running'])
  expect(stored.shown).toEqual(['running'])
})
