import { Checkbox } from '../../../components/forms/Checkbox.tsx'
import { TitledDialog } from '../../../components/overlays/TitledDialog.tsx'
import { ActionForm } from '../form/ActionForm.tsx'
import { useFormModel } from '../form/FormModel.ts'
import { CheckboxInput } from '../form/inputs.tsx'
import type { NodeDialog } from '../store.ts'
import { ProtectedInputs } from './ProtectedInputs.tsx'
import { describeNode, useNodes } from './pickers.tsx'
import { getIncluded, useProtectedTargets } from './protectedTargets.ts'
import { UpgradeOptions } from './UpgradeOptions.tsx'
import { getUpgradeArgs } from './upgradeArgs.ts'

interface Props {
  readonly dialog: NodeDialog
  readonly onClose: () => void
}

const excludeField = (node: string) => `exclude ${node}`

function getMaintenanceLabel(upgrade: boolean, reboot: boolean): string {
  if (upgrade === reboot) {
    return upgrade ? 'Update and reboot' : 'Run maintenance on'
  }
  return upgrade ? 'Update' : 'Reboot'
}

/** "Migrate all guests" and "Update and reboot". Both move a node's guests to other nodes first. */
export function NodeActionDialog({ dialog: { kind, cluster, node }, onClose }: Props) {
  const form = useFormModel({ upgrade: true, restart: true })
  const otherNodes = useNodes(cluster).filter(({ name }) => name !== node)
  const online = otherNodes.filter(({ status }) => status === 'online').map(({ name }) => name)
  const targets = online.filter((name) => !form.flag(excludeField(name)))
  if (online.length > 0 && targets.length === 0) {
    form.prompts.push('Select at least one target node.')
  }
  const args = {
    node,
    target_nodes: targets.length < online.length ? targets : undefined,
    cluster,
  }
  const isMaintenance = kind === 'maintenance'
  const protectedTargets = useProtectedTargets(cluster, isMaintenance ? [node] : [])
  const upgrade = form.flag('upgrade')
  const restart = form.flag('restart')
  if (isMaintenance && !upgrade && !restart) {
    form.prompts.push('Select at least one step.')
  }
  const label = getMaintenanceLabel(upgrade, restart)
  const request = isMaintenance
    ? {
        title: `${label} ${node}`,
        tool: 'maintain_node',
        args: {
          ...args,
          upgrade,
          restart,
          ...getUpgradeArgs(form),
          include_protected: getIncluded(form, protectedTargets),
        },
      }
    : { title: `Migrate all guests off ${node}`, tool: 'evacuate_node', args }
  return (
    <TitledDialog title={isMaintenance ? `Update and reboot ${node}` : request.title} onClose={onClose}>
      <ActionForm
        form={form}
        request={request}
        submitLabel={isMaintenance ? `${label} ${node}` : 'Migrate guests'}
        options={isMaintenance && upgrade ? <UpgradeOptions /> : undefined}
        onClose={onClose}
      >
        {isMaintenance && (
          <>
            <CheckboxInput name="upgrade" label="Update packages" />
            <CheckboxInput name="restart" label="Reboot" />
            <ProtectedInputs targets={protectedTargets} />
          </>
        )}
        <fieldset className="action-checkboxes">
          <legend>Target nodes</legend>
          {otherNodes.length === 0 && <p className="dim">This cluster has no other node.</p>}
          {otherNodes.map((other) => (
            <Checkbox
              key={other.name}
              label={`${other.name} (${describeNode(other)})`}
              checked={targets.includes(other.name)}
              disabled={other.status !== 'online'}
              onChange={(checked) => form.set(excludeField(other.name), !checked)}
            />
          ))}
        </fieldset>
      </ActionForm>
    </TitledDialog>
  )
}
