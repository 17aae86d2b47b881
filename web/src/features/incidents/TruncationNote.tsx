import { useHealthStore } from '../clusters/healthStore.ts'

interface Props {
  readonly cluster: string
  readonly page: { readonly items: readonly unknown[]; readonly next: string | null }
  readonly counter: 'incidentCount' | 'alertCount'
}

/** Says so when a list shows only its first page. */
export function TruncationNote({ cluster, page, counter }: Props) {
  const total = useHealthStore(({ all }) =>
    Object.entries(all)
      .filter(([key]) => cluster === '' || key === cluster)
      .reduce((sum, [, health]) => sum + health.state[counter], 0),
  )
  if (!page.next || total <= page.items.length) {
    return null
  }
  return (
    <p className="dim">
      Showing the newest {page.items.length} of {total}
    </p>
  )
}
