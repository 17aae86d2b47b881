using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// Describes an approval request for events and notifications. These reach viewers and other services, so they never
/// quote free text from the arguments, such as a command, a URL or a file's content: it can contain a secret.
/// </summary>
internal static class ApprovalDescriber
{
    private const int MaxNames = 8;
    private const int MaxActionLength = 300;

    public static string GetTitle(string tool) => ToolTitles.Describe(tool);

    public static ApprovalEventData Describe(Approval approval, IReadOnlyList<TargetState> targets)
    {
        var action = PlainText.Shown(DescribeAction(approval, targets), MaxActionLength);
        var otherGuests = targets
            .Where(state => state.Target.Kind is Kind.Guest)
            .Select(GetName)
            .Where(name => !action.Contains(name, StringComparison.Ordinal))
            .ToList();
        return new(
            action,
            DescribeRequester(approval),
            otherGuests.Count == 0 ? null : NameList.Format(otherGuests, MaxNames),
            targets.Select(state => state.Target.Cluster).FirstOrDefault(cluster => cluster.Length > 0),
            FindMainTarget([.. targets.Select(NamedTarget.FromState)]),
            approval.ExpiresAt
        );
    }

    private static string DescribeAction(Approval approval, IReadOnlyList<TargetState> targets)
    {
        if (approval.IsOnlyFileConsent)
        {
            return $"Let {approval.Plan.AsksForFileConsent!.Recipient.Name} read the content of files.";
        }

        if (!ToolFacts.Get(approval.Tool).Has(ToolTraits.PublicPlan))
        {
            var names = targets.Where(state => state.Target.Kind is not Kind.Path).Select(GetName).Distinct().ToList();
            var title = GetTitle(approval.Tool);
            return names.Count == 0 ? $"{title}." : $"{title}: {NameList.Format(names, MaxNames)}.";
        }

        return approval.Plan.Summary;
    }

    private static string GetName(TargetState state)
    {
        if (state.Name.Length == 0)
        {
            return state.Target.Id;
        }

        var name = PlainText.Shown(state.Name, 100);
        return state.Target.Kind is Kind.Guest ? ResourceRef.FormatGuest(name, state.Target.Id) : name;
    }

    public static string DescribeRequester(Approval approval) =>
        approval.Actor.Split(':', 2) switch
        {
            ["model", _] => $"the assistant, for {approval.Person}",
            ["mcp", var key] => $"the MCP client “{key}” of {approval.Person}",
            ["key", var key] => $"the API key “{key}” of {approval.Person}",
            ["runbook", var nameAndIncident] => $"the runbook “{nameAndIncident.Split(':')[0]}”",
            _ => approval.Person ?? approval.Actor,
        };

    /// <summary>A call on a guest can also affect nodes and storages, so guests take precedence.</summary>
    public static string? FindMainTarget(IReadOnlyList<NamedTarget> targets)
    {
        (Kind Kind, string Prefix)[] kinds =
        [
            (Kind.Guest, "guest"),
            (Kind.Node, "node"),
            (Kind.Storage, "storage"),
            (Kind.Entity, "home"),
        ];
        foreach (var (kind, prefix) in kinds)
        {
            if (targets.Where(target => target.Kind == kind).ToList() is [var only])
            {
                return $"{prefix}/{only.Id}";
            }
        }

        // A file or service is on a node.
        var isOnNode = targets.All(target => target.Kind is Kind.Path or Kind.Service);
        return isOnNode && targets.Select(target => target.Node).Distinct().ToList() is [{ } node]
            ? ResourceRef.Node(node)
            : null;
    }
}
