import { Page } from '../../components/layout/Page.tsx'
import type { PageProps } from '../../lib/routing/pageProps.ts'
import { AvailabilityNotices } from '../clusters/resources/AvailabilityNotices.tsx'
import { useScopedClusters } from '../clusters/useScopedClusters.ts'
import { StorageTable } from './StorageTable.tsx'

export default function StoragesPage({ cluster }: PageProps) {
  const clusters = useScopedClusters(cluster)
  return (
    <Page title="Storage">
      <AvailabilityNotices clusters={clusters} subject="storage" />
      <StorageTable clusters={clusters} />
    </Page>
  )
}
