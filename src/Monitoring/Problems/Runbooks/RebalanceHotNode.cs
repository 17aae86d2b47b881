using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>Proposes migrating one guest off a node that is low on memory.</summary>
internal sealed class RebalanceHotNode : Runbook
{
    private const double TargetUsage = 0.85;
    private const double MaxDestinationUsage = 0.8;

    /// <summary>Each check of a migration takes several API calls.</summary>
    private const int MaxChecks = 8;

    /// <summary>A short spike does not justify a migration.</summary>
    [Limit("Time for which a node must be low on memory before a migration is proposed")]
    private static readonly TimeSpan MinDuration = TimeSpan.FromMinutes(10);

    public override string Name => "rebalance-hot-node";

    public override string Summary =>
        "Proposes migrating a guest from a node that is low on memory to a node with free memory.";

    public override string AlertKind => AlertKinds.Memory;

    public override bool HandlesWarnings => false;

    public override string Tool => "migrate_guest";

    public override Kind TargetKind => Kind.Guest;

    public override AutonomyLevel RequiredAutonomy => AutonomyLevel.Propose;

    public override TimeSpan CoolDown => TimeSpan.FromMinutes(30);

    public override TimeSpan GetVerificationTimeout(int attempt) => TimeSpan.FromMinutes(2);

    public override bool AppliesTo(RunbookContext context) => context.TargetNode is not null;

    public override async ValueTask<RemediationPlan> PlanAsync(
        RunbookContext context,
        CancellationToken cancellationToken
    )
    {
        var view = context.Snapshot.View;
        if (
            context.TargetNode is not { MaxMemory: { } totalMemory } source
            || source.MemoryWithoutArc() is not { } used
        )
        {
            return new RemediationPlan.Blocked($"The memory usage of {context.Resource.Describe()} is unknown.");
        }

        if (view.Header.ObservedAt - context.OpenedAt < MinDuration)
        {
            return new RemediationPlan.Blocked(
                $"{source.Name} has been low on memory for less than ten minutes, so this may be temporary."
            );
        }

        var destinations = view
            .Nodes.Where(n =>
                n.Name != source.Name
                && n is { Status: NodeStatus.Online, Missing: false, Memory: not null, MaxMemory: > 0 }
            )
            .Select(n =>
                (
                    Node: n,
                    Room: MemoryHeadroom.FromState(view, n).Bytes
                        - (long)(n.MaxMemory!.Value * (1 - MaxDestinationUsage))
                )
            )
            .Where(r => r.Room > 0)
            .OrderByDescending(r => r.Room)
            .ToList();
        // Prefer VMs, which migrate live. Pick the smallest guest that frees enough memory, or else the largest that
        // fits.
        var excess = used - (long)(totalMemory * TargetUsage);
        var guests = view
            .Guests.Where(g =>
                g.Node == source.Name
                && g is { Status: GuestStatus.Running, Missing: false, Lock: null, HaState: null or "" or "ignored" }
            )
            .Select(g => (Guest: g, Size: MemoryHeadroom.GetUsage(g) ?? 0))
            .Where(g => g.Size > 0)
            .OrderByDescending(g => g.Guest.Type is GuestType.Vm)
            .ThenByDescending(g => g.Size >= excess)
            .ThenBy(g => g.Size >= excess ? g.Size : -g.Size)
            .ToList();
        // The query below is lazy, so it skips a node as soon as a check has found it in maintenance mode.
        HashSet<string> inMaintenance = [];
        // Every guest is tried on the emptiest node first, so that one guest that cannot move does not use up the checks.
        var candidates =
            from destination in destinations
            from candidate in guests
            where candidate.Size <= destination.Room && !inMaintenance.Contains(destination.Node.Name)
            select (candidate.Guest, candidate.Size, Target: destination.Node.Name);
        string? refusal = null;
        foreach (var (guest, size, target) in candidates.Take(MaxChecks))
        {
            JsonObject arguments = new() { ["guest"] = guest.Vmid, ["target_node"] = target };
            // Other refusals, such as the kill switch, do not depend on the guest and are reported by the caller.
            var (verdict, plan, _) = await context.PreviewAsync(arguments, cancellationToken);
            if (verdict.Code is VerdictCode.DenyState)
            {
                refusal ??= verdict.Why;
                continue;
            }

            if (plan?.WarningDetails.Any(warning => warning.Cause is CauseCode.NodeInMaintenance) is true)
            {
                inMaintenance.Add(target);
                refusal ??= $"{target} is in HA maintenance mode.";
                continue;
            }

            return new RemediationPlan.Call(
                arguments,
                $"Migrate {guest.LiveName}, which uses {Sizes.FormatGib(size)}, from {source.Name} to {target}"
            )
            {
                Evidence =
                [
                    .. destinations.Select(r => new Evidence(
                        $"available memory on {r.Node.Name}",
                        Sizes.FormatGib(r.Room),
                        "up to 80% of its memory"
                    )),
                ],
            };
        }

        return new RemediationPlan.Blocked(
            refusal is null
                ? $"No other node has enough free memory for a guest of {source.Name}."
                : $"Found no guest of {source.Name} that can move. {refusal}"
        );
    }

    public override ValueTask<bool?> IsFixedAsync(RunbookContext context, CancellationToken cancellationToken) =>
        new(
            context.TargetNode is { MaxMemory: > 0 and var totalMemory } node
                && node.MemoryWithoutArc() < totalMemory * TargetUsage
        );
}
