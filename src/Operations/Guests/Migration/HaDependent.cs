using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>A guest that HA migrates along with another because of a positive resource affinity rule.</summary>
internal sealed record HaDependent(int Vmid, string Name, bool Restarts)
{
    public string Label => ResourceRef.FormatGuest(Name, Vmid);

    public PlanWarning Warning =>
        Restarts
            ? $"An HA affinity rule will also migrate {Label}, which restarts that container."
            : $"An HA affinity rule will also migrate {Label}.";

    /// <summary>Looks up HA resource IDs such as <c>ct:101</c>. Leaves out guests that are on the target already.</summary>
    /// <exception cref="WrongStateException">A guest is unknown, so the safety gate could not check it.</exception>
    public static IReadOnlyList<HaDependent> Resolve(
        ClusterSnapshot snapshot,
        IReadOnlyList<string> resourceIds,
        string target
    )
    {
        List<HaDependent> dependents = [];
        foreach (var id in resourceIds)
        {
            if (
                !int.TryParse(id.Split(':')[^1], NumberStyles.None, CultureInfo.InvariantCulture, out var vmid)
                || snapshot.Guest(vmid) is not { Missing: false } guest
            )
            {
                throw new WrongStateException(
                    $"Cannot migrate: an HA affinity rule would also migrate {id}, which the API token cannot "
                        + $"see. Grant it VM.Audit on that guest."
                );
            }

            if (guest.Node != target)
            {
                dependents.Add(
                    new(vmid, guest.Name, guest is { Type: GuestType.Container, Status: not GuestStatus.Stopped })
                );
            }
        }

        return dependents;
    }

    public PlannedTarget ToTarget(LiveCluster cluster) =>
        new(
            new(Kind.Guest, Vmid.ToString(CultureInfo.InvariantCulture), cluster.Key),
            Restarts ? Effect.Interrupts : Effect.Changes
        );
}
