import type { PageProps } from '../../lib/routing/pageProps.ts'
import { ServiceChecksPanel } from './ServiceChecksPanel.tsx'

export default function ServiceChecksTab({ cluster }: PageProps) {
  return <ServiceChecksPanel cluster={cluster} vmid={null} />
}
