import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { ActionForm } from '../form/ActionForm.tsx'
import { useFormModel } from '../form/FormModel.ts'
import { CheckboxInput } from '../form/inputs.tsx'
import type { UpgradeDialog } from '../store.ts'
import { ProtectedInputs } from './ProtectedInputs.tsx'
import { getIncluded, useProtectedTargets } from './protectedTargets.ts'
import { UpgradeOptions } from './UpgradeOptions.tsx'
import { getUpgradeArgs } from './upgradeArgs.ts'

interface Props {
  readonly dialog: UpgradeDialog
  readonly onClose: () => void
}

/** Upgrades the packages of a node, with options. */
export function UpgradeActionDialog({ dialog: { cluster, node }, onClose }: Props) {
  const form = useFormModel({})
  const title = `Update ${node}`
  const reboot = form.flag('reboot_if_needed')
  const targets = useProtectedTargets(cluster, [node]).filter(({ id }) => reboot || id === `node/${node}`)
  const args = {
    node,
    reboot_if_needed: reboot,
    ...getUpgradeArgs(form),
    include_protected: getIncluded(form, targets),
    cluster,
  }
  return (
    <TitledDialog title={title} onClose={onClose}>
      <ActionForm
        form={form}
        request={{ title, tool: 'upgrade_node', args }}
        submitLabel="Update node"
        onClose={onClose}
      >
        <UpgradeOptions />
        <CheckboxInput name="reboot_if_needed" label="Reboot if required" />
        <ProtectedInputs targets={targets} />
      </ActionForm>
    </TitledDialog>
  )
}
