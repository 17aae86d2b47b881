import type { NodeView } from '../../../contract/hubs.gen.ts'

export interface NodeTabProps {
  readonly cluster: string
  readonly node: NodeView
}
