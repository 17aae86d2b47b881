import { create } from 'zustand'
import type { SpendView } from '../../contract/rest.gen.ts'

/** What models cost, as it was read last; null until it is known, and for who may not see it. */
export const useSpendStore = create<{ readonly spend: SpendView | null }>(() => ({ spend: null }))

export type SpendLevel = 'calm' | 'near' | 'over'

const NEAR = 0.8

/** How much of the cap that is reached first is gone. */
export function getSpendLevel({
  today,
  thisMonth,
  dailyCap,
  monthlyCap,
}: Pick<SpendView, 'today' | 'thisMonth' | 'dailyCap' | 'monthlyCap'>): SpendLevel {
  if (today >= dailyCap || thisMonth >= monthlyCap) {
    return 'over'
  }
  return today >= dailyCap * NEAR || thisMonth >= monthlyCap * NEAR ? 'near' : 'calm'
}
