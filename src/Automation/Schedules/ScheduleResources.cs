using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Automation.Schedules;

/// <summary>Lists the guests, nodes and storages that a schedule acts on, as references such as <c>guest/100</c>.</summary>
internal static class ScheduleResources
{
    private static readonly string[] NodeArguments = ["node", "nodes", "target_node"];

    public static IReadOnlyList<string> List(StoredSchedule schedule, TargetResolver resolver)
    {
        // A selector matches only what the schedule may change, and the list shows only what its reader may see.
        using var scope = AmbientScope.Enter(AccessScope.Intersect(AmbientScope.Current, schedule.Scope));
        var approval = schedule.Approval;
        var action = new ScheduledAction(approval.Tool, approval.Arguments);
        ResourceRef[] resources =
        [
            .. ListGuests(action, approval, resolver).Select(ResourceRef.Guest),
            .. ListNodes(action, schedule.Cluster, resolver).Select(ResourceRef.Node),
            .. action.GetArguments("storage").Select(ResourceRef.Storage),
        ];
        return [.. resources.Select(resource => resource.ToString()).Distinct(StringComparer.Ordinal)];
    }

    private static IEnumerable<int> ListGuests(
        ScheduledAction action,
        ScheduleApproval approval,
        TargetResolver resolver
    ) =>
        action.HasSelector && action.FindGuests(resolver) is { } selection
            ? selection.Guests.Select(guest => guest.Vmid)
            : approval.Guests.Select(guest => int.Parse(guest.Target.Id, CultureInfo.InvariantCulture));

    private static IEnumerable<string> ListNodes(ScheduledAction action, string cluster, TargetResolver resolver)
    {
        var named = NodeArguments.SelectMany(action.GetArguments).ToList();
        if (named.Count > 0 || !action.Facts.Has(ToolTraits.AffectsAllGuests))
        {
            return named;
        }

        return resolver
            .GetClusters(null)
            .Where(live => live.Key == cluster)
            .SelectMany(live => live.Current.View.Nodes)
            .Select(node => node.Name);
    }
}
