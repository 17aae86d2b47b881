import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { CommandSnippet } from '../../../components/CommandSnippet.tsx'
import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { Form } from '../../../components/forms/Form.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { QueryBoundary } from '../../../components/status/QueryBoundary.tsx'
import type { ClusterListing, ProbeResponse } from '../../../contract/rest.gen.ts'
import { useSettingsChange } from '../../../hooks/useSettingsForm.ts'
import { ApiError } from '../../../lib/api/http.ts'
import type { Version } from '../../../lib/api/versions.ts'
import { clusterSettingsQuery, probeCluster, updateCluster } from '../api.ts'
import { CertificateDetails } from '../connect/CertificateDetails.tsx'

interface Props {
  readonly cluster: ClusterListing
  readonly onClose: () => void
  readonly onDone: () => void
}

const normalize = (fingerprint: string) => fingerprint.replace(/[: ]/g, '').toUpperCase()

async function checkCertificate(key: string) {
  const { endpoints, fingerprints, version } = await clusterSettingsQuery(key).queryFn()
  // The stored address comes before the learned ones.
  const [address] = endpoints
  if (address === undefined) {
    const detail = 'The connection settings are not loaded. Click Edit and enter the address and token again.'
    throw new ApiError(409, { code: 'FAILED', detail })
  }
  const probe = await probeCluster(address)
  const isKnown =
    fingerprints.length === 0
      ? probe.publiclyTrusted
      : fingerprints.map(normalize).includes(normalize(probe.fingerprint))
  return { probe, isKnown, version }
}

/** Lets an administrator compare and trust a changed certificate without entering the token again. */
export function CheckCertificateDialog({ cluster, onClose, onDone }: Props) {
  const query = useQuery({
    queryKey: ['clusterCertificate', cluster.key],
    queryFn: () => checkCertificate(cluster.key),
    gcTime: 0,
    retry: false,
    refetchOnWindowFocus: false,
  })
  return (
    <TitledDialog title={`Certificate of ${cluster.name}`} onClose={onClose}>
      <QueryBoundary subject="the certificate" query={query}>
        {({ probe, isKnown, version }) =>
          isKnown ? (
            <Form submitLabel="Close" onSubmit={onClose}>
              <p>Jarvis already trusts the certificate of {probe.address}.</p>
            </Form>
          ) : (
            <TrustForm
              key={probe.fingerprint}
              cluster={cluster}
              probe={probe}
              version={version}
              onClose={onClose}
              onDone={onDone}
            />
          )
        }
      </QueryBoundary>
    </TitledDialog>
  )
}

interface TrustProps extends Props {
  readonly probe: ProbeResponse
  readonly version: Version
}

function TrustForm({ cluster, probe, version, onClose, onDone }: TrustProps) {
  const queryClient = useQueryClient()
  const [compared, setCompared] = useState(false)
  const trust = useSettingsChange({
    stored: { version },
    save: async (loaded) => {
      await updateCluster(cluster.key, { fingerprint: probe.fingerprint, sameCluster: true }, loaded.version)
    },
    reload: async (currentVersion) => ({ version: currentVersion }),
    onSaved: () => {
      void queryClient.invalidateQueries(clusterSettingsQuery(cluster.key))
      onDone()
    },
  })
  return (
    <Form
      submitLabel="Trust certificate"
      busyLabel="Connecting…"
      busy={trust.isSaving}
      canSubmit={compared}
      error={trust.error}
      onSubmit={() => trust.submit()}
      onCancel={onClose}
    >
      <p>The certificate has changed, and Jarvis sends its token only after you trust it.</p>
      <CertificateDetails probe={probe} />
      <p>Compare the fingerprint with the output of this command on the node:</p>
      <CommandSnippet commands={['pvenode cert info']} />
      <Checkbox label="I verified that the fingerprint matches" checked={compared} onChange={setCompared} />
    </Form>
  )
}
