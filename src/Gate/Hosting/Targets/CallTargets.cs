using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>The guests and nodes that a call changes in one cluster.</summary>
internal sealed record CallTargets(
    string Tool,
    LiveCluster Cluster,
    IReadOnlyList<(GuestView Guest, Effect Effect)> Guests,
    IReadOnlyList<(string Node, Effect Effect)> Nodes
)
{
    public ToolFacts Facts => ToolFacts.Get(Tool);

    /// <summary>The running guests of the nodes that the call interrupts. A guest that it migrates is a target instead.</summary>
    public IEnumerable<GuestView> GuestsOfInterruptedNodes =>
        Cluster.Unfiltered.View.Guests.Where(guest =>
            guest.MayBeRunning()
            && Nodes.Any(node => node.Node == guest.Node && node.Effect >= Effect.Interrupts)
            && !Guests.Any(target => target.Guest.Vmid == guest.Vmid && target.Effect >= Effect.Changes)
        );

    public static CallTargets From(Intended call, LiveCluster cluster)
    {
        // A guest that is only read still counts if the plan writes a copy of it.
        var copied = (call.Plan?.WarningDetails ?? [])
            .SelectMany(warning => warning.StorageGuests ?? [])
            .Select(PlanText.FormatNumber)
            .ToHashSet();
        var targets = call
            .Touched.Where(touched => touched.State.Target.Cluster == cluster.Key)
            .Where(touched =>
                touched.Effect > Effect.Reads
                || (touched.State.Target.Kind is Kind.Guest && copied.Contains(touched.State.Target.Id))
            )
            .ToLookup(touched => touched.State.Target.Kind);
        var guests =
            from touched in targets[Kind.Guest]
            let guest = cluster.Unfiltered.FindGuestByVmidText(touched.State.Target.Id)
            where guest is not null
            select (guest, touched.Effect);
        return new(
            call.Tool,
            cluster,
            [.. guests],
            [.. targets[Kind.Node].Select(touched => (touched.State.Target.Id, GetNodeEffect(call, touched)))]
        );
    }

    /// <summary>A tool whose reboot is optional declares the interruption, and its plan says whether it happens.</summary>
    private static Effect GetNodeEffect(Intended call, Touched node)
    {
        var planned = (call.Plan?.Touches ?? [])
            .Where(target => target.Query.Kind is Kind.Node && target.Query.Text == node.State.Target.Id)
            .Max(target => (Effect?)target.Effect);
        return planned is Effect.Changes && ToolFacts.Get(call.Tool).Has(ToolTraits.RestartsNodes)
            ? Effect.Changes
            : node.Effect;
    }
}
