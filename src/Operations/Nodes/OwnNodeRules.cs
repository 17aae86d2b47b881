using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Operations.Nodes;

/// <summary>Whether a guest that runs on a node comes back after the node's reboot.</summary>
internal enum BootBehavior
{
    StartsAtBoot,
    HaManaged,
    StaysOff,
    Unknown,
}

/// <summary>What the maintenance of a node means for Jarvis itself.</summary>
/// <param name="getKernel">Resolved on use, because the kernel is built from the tools that use this class.</param>
/// <param name="locator">Knows whether Jarvis may run in a guest without having found it.</param>
internal sealed class OwnNodeRules(Func<SafetyKernel> getKernel, SelfLocator locator)
{
    public const string IncludeDescription =
        "protected targets to interrupt too, as guest/VMID or node/NAME; administrators only";

    /// <summary>Returns the node on which Jarvis has found itself, and its guest if it runs in one.</summary>
    public (string? Node, int? Guest) Find(LiveCluster cluster) =>
        getKernel().Own.FirstOrDefault(rule => rule.Cluster == cluster.Key) switch
        {
            { Kind: Kind.Node, Id: var node } => (node, null),
            { Id: { } id } => FindGuest(cluster, int.Parse(id, CultureInfo.InvariantCulture)),
            _ => (null, null),
        };

    public static (string? Node, int? Guest) FindGuest(LiveCluster cluster, int? vmid) =>
        vmid is { } number && cluster.Current.Guest(number) is { Missing: false } guest
            ? (guest.Node, vmid)
            : (null, null);

    /// <summary>Whether the run may interrupt a protected target on the node, which can be Jarvis even if it does not know.</summary>
    public static bool MayStopJarvis(ToolRun run, string node) =>
        run
            .Targets.Select(touched => touched.State)
            .Where(state => state.Target.Kind is Kind.Node && state.Target.Id == node)
            .SelectMany(state => state.Holds.Prepend(state))
            .Any(state => run.IncludedTargets.Contains(state.Target));

    /// <summary>Returns why a drain must leave the guest on its node, or null. A container's migration restarts it.</summary>
    public string? FindReasonToStay(LiveCluster cluster, GuestView guest)
    {
        if (Find(cluster).Guest == guest.Vmid)
        {
            return "Jarvis runs in it.";
        }

        return guest.Type is GuestType.Container && MayRunJarvis(cluster, guest) ? "Jarvis may run in it." : null;
    }

    /// <summary>Returns the warnings for the plan of a reboot that shuts these guests down.</summary>
    /// <exception cref="WrongStateException">Jarvis would not come back.</exception>
    public List<PlanWarning> PlanReboot(
        LiveCluster cluster,
        string node,
        IReadOnlyDictionary<GuestView, BootBehavior> guests
    )
    {
        var own = Find(cluster);
        List<PlanWarning> warnings = [];
        if (own.Node == node)
        {
            var condition = own.Guest is null ? " Its service must start at boot." : "";
            warnings.Add($"Jarvis stops with {node}, and reports the result after its restart.{condition}");
        }

        foreach (var (guest, behavior) in guests.Where(g => g.Value is BootBehavior.StaysOff or BootBehavior.Unknown))
        {
            if (guest.Vmid == own.Guest && behavior is BootBehavior.StaysOff)
            {
                throw new WrongStateException(
                    $"Cannot reboot {node}: Jarvis would not come back, because {guest.DisplayName} does not start at "
                        + "boot. Turn on \"Start at boot\" in its options in Proxmox."
                );
            }

            if (guest.Vmid == own.Guest || MayRunJarvis(cluster, guest))
            {
                warnings.Add(
                    $"Jarvis may not come back. Check in Proxmox that \"Start at boot\" is on for {guest.DisplayName}."
                );
            }
        }

        return warnings;
    }

    /// <summary>In Docker, Jarvis cannot find its guest, so the user protects it.</summary>
    private bool MayRunJarvis(LiveCluster cluster, GuestView guest)
    {
        var state = new TargetState
        {
            Target = new(cluster.Key, Kind.Guest, PlanText.FormatNumber(guest.Vmid)),
            Name = guest.Name,
            Tags = guest.Tags,
            Pool = guest.Pool,
            Fingerprint = "",
        };
        return locator.MayRunUnnoticed(cluster) && getKernel().FindProtection(state) is not null;
    }
}
