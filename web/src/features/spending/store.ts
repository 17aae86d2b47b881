import type { SpendView } from '../../contract/rest.gen.ts'
import { createStore } from '../../lib/createStore.ts'

/** Null until it is loaded, and for users who may not see it. */
export const useSpendingStore = createStore<{ readonly spend: SpendView | null }>('spending', () => ({
  spend: null,
}))

export type SpendingLevel = 'normal' | 'near' | 'over'

export const NEAR_CAP_FRACTION = 0.8

/** Rates spending against whichever cap is closer. */
export function getSpendingLevel({
  today,
  thisMonth,
  dailyCap,
  monthlyCap,
}: Pick<SpendView, 'today' | 'thisMonth' | 'dailyCap' | 'monthlyCap'>): SpendingLevel {
  if (today >= dailyCap || thisMonth >= monthlyCap) {
    return 'over'
  }
  return today >= dailyCap * NEAR_CAP_FRACTION || thisMonth >= monthlyCap * NEAR_CAP_FRACTION
    ? 'near'
    : 'normal'
}
