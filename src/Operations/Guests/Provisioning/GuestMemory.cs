using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Checks a guest's new memory size against its node, which Proxmox does not.</summary>
internal static class GuestMemory
{
    public static IReadOnlyList<PlanWarning> WarnOfExcess(NodeView? node, GuestType type, int? memoryMib)
    {
        if (node is not { MaxMemory: > 0 and var total } || !(memoryMib * (1L << 20) > total))
        {
            return [];
        }

        var effect = type is GuestType.Vm ? "the VM may not start" : "the container can use up all of it";
        return [PlanWarning.Downtime($"{node.Name} has only {Sizes.Format(total)} of memory, so {effect}.")];
    }
}
