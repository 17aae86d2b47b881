import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { Form } from '../../../components/forms/Form.tsx'
import { OptionList } from '../../../components/forms/OptionList.tsx'
import type { ClusterListing } from '../../../contract/rest.gen.ts'
import { startDemo } from '../api.ts'

const scenarios = [
  {
    value: 'homelab',
    label: 'Home lab',
    detail: 'Three nodes, about 25 guests, a month of history and two minor problems.',
  },
  { value: 'three-nodes', label: 'Three nodes', detail: 'A small, healthy cluster.' },
  { value: 'fleet', label: 'Fleet', detail: 'A large cluster with many nodes and guests.' },
]

interface Props {
  readonly onAdded: (listing: ClusterListing) => void
  readonly onBack?: () => void
}

export function DemoClusterForm({ onAdded, onBack }: Props) {
  const [scenario, setScenario] = useState('homelab')
  const start = useMutation({
    mutationFn: () => startDemo(scenario),
    onSuccess: (listing) => onAdded(listing),
  })
  return (
    <Form
      submitLabel="Start demo"
      busyLabel="Starting…"
      busy={start.isPending}
      error={start.error}
      onSubmit={() => start.mutate()}
      onBack={onBack}
    >
      <p>The demo is a simulated cluster. You can remove it at any time.</p>
      <OptionList label="Scenario" value={scenario} options={scenarios} onChange={setScenario} />
    </Form>
  )
}
