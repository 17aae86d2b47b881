using Jarvis.Integrations.Clusters;
using Jarvis.Operations.FormOptions;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>Adds dependents, running work and guests that are managed by code to every plan, and checks the privileges of the API token.</summary>
internal sealed class PlanSurveyor(
    LiveClusters clusters,
    DependentsSurveyor dependents,
    RunningWorkSurveyor runningWork,
    PrivilegeCheck privileges,
    ProtectionReader protections
)
{
    /// <exception cref="WrongStateException">The call cannot work.</exception>
    public async ValueTask<Surroundings> SurveyAsync(Intended call, CancellationToken cancellationToken)
    {
        List<PlanWarning> warnings = [.. WarnOfProtectedTargets(call)];
        List<Consequence> consequences = [];
        var keys = call.Touched.Select(touched => touched.State.Target.Cluster).Distinct(StringComparer.Ordinal);
        foreach (var cluster in keys.Select(clusters.Find).OfType<LiveCluster>().Where(c => !c.Entry.Paused))
        {
            var targets = CallTargets.From(call, cluster);
            var found = dependents.SurveyAsync(targets, call.Plan, cancellationToken);
            var missing = CheckPrivilegesAsync(targets, call.Tier, cancellationToken);
            await Task.WhenAll(missing, found);
            warnings.AddRange([.. await missing, .. runningWork.Describe(targets), .. (await found).Warnings]);
            warnings.AddRange(WarnOfManagedGuests(targets));
            consequences.AddRange((await found).Consequences);
        }

        return new([.. warnings.Distinct()], consequences);
    }

    /// <summary>An administrator can include protected targets in an action on a node. A shutdown's plan lists them itself.</summary>
    private IEnumerable<PlanWarning> WarnOfProtectedTargets(Intended call)
    {
        var planned = call.Plan?.WarningDetails ?? [];
        return from touched in call.Touched
            where touched.Effect is Effect.Interrupts && touched.State.Target.Kind is Kind.Node
            from found in protections.ListOnNode(touched.State)
            where !planned.Any(warning => warning.ProtectedTarget == found.Target)
            select PlanWarning.Downtime($"{found.Reason} This action can interrupt it.");
    }

    /// <summary>A start, a stop or a backup gets no warning, because it leaves the guest's definition as it is.</summary>
    private static IEnumerable<PlanWarning> WarnOfManagedGuests(CallTargets targets) =>
        from target in targets.Guests
        where target.Effect is Effect.Changes or Effect.Removes || targets.Facts.Has(ToolTraits.Reconfigures)
        where !targets.Facts.Has(ToolTraits.OnlySnapshots)
        let manager = ManagedBy.Find(target.Guest)
        where manager is not null
        select new PlanWarning(
            $"{target.Guest.DisplayName} is managed by {manager}, so this change may be overwritten."
        )
        {
            Plural = $"These guests are managed by {manager}, so this change may be overwritten: {{0}}.",
        };

    /// <summary>A YELLOW call usually runs at once, and programs expect Proxmox's denial as its outcome. It only gets a warning.</summary>
    private async Task<PlanWarning[]> CheckPrivilegesAsync(
        CallTargets targets,
        Tier tier,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await privileges.RequireAsync(targets.Cluster, ListRequirements(targets), cancellationToken);
            return [];
        }
        catch (WrongStateException e) when (tier is Tier.Yellow)
        {
            return [new($"This will fail. {e.Message}") { Cause = e.Cause }];
        }
    }

    /// <summary>The first guest is the one in the arguments. Guests that only follow it, as in an HA group, need nothing.</summary>
    private static ActionRequirements ListRequirements(CallTargets targets)
    {
        var guest = targets.Facts.HasGuestParameter && targets.Guests is [var first, ..] ? first.Guest : null;
        var node = targets.Nodes is [var firstNode, ..] ? firstNode.Node : guest?.Node;
        return ActionPrivileges.ForCall(targets.Tool, guest?.Vmid, node, targets.Cluster.Unfiltered.Node(node ?? ""));
    }
}
