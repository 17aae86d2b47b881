import type { Searchable } from '../../lib/searchable.ts'

interface UpdateTab extends Searchable {
  /** The last segment of the tab's URL. */
  readonly id: '' | 'schedules' | 'history'
}

export const updateTabs: readonly UpdateTab[] = [
  { id: '', title: 'Pending', examples: ['open the pending updates'] },
  { id: 'schedules', title: 'Schedules', examples: ['open the update schedules'] },
  {
    id: 'history',
    title: 'History',
    examples: ['open the update history', 'open the guest update runs', 'open the past rolling updates'],
  },
]
