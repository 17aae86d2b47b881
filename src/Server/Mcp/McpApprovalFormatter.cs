using System.Text.Json.Nodes;
using Jarvis.Gate.Hosting;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Server.Mcp;

/// <summary>Describes an approval request to an MCP client, with the plan that the approver sees.</summary>
internal static class McpApprovalFormatter
{
    /// <summary>The text lists this many targets and changes. The structured content has all of them.</summary>
    private const int MaxListed = 50;

    public static string GetUrl(Approval approval, string baseUrl) => baseUrl + DashboardLinks.Approval(approval.Id);

    public static string FormatRequest(Approval approval, string baseUrl)
    {
        var wait = McpOutcomeWaiter.DescribeCall(approval.AuditId);
        if (approval.State is ApprovalState.Approved)
        {
            return $"The call was approved, but has not started. {wait} "
                + "If it does not start, repeat the original call to start it or to get the reason.";
        }

        return $"APPROVAL_REQUIRED id={approval.Id} url={GetUrl(approval, baseUrl)}\n{FormatPlan(approval)}\n"
            + $"Show the plan and the URL to the user. A signed-in user must approve it by {Timestamps.FormatExact(approval.ExpiresAt)}, "
            + $"which runs the call. {wait}";
    }

    /// <summary>Returns the plan and the reason for the approval, with one fact per line.</summary>
    public static string FormatPlan(Approval approval)
    {
        var plan = GetPlan(approval);
        string[] lines =
        [
            $"Plan: {plan.Summary}",
            $"Reason: {GetReason(approval)}",
            .. JobPlanText.ListSteps(plan),
            .. Limit("Target", [.. plan.Targets.Select(FormatTarget)]),
            .. Limit("Change", [.. plan.Changes.Select(change => change.Describe())]),
            .. plan.ListWarnings().Select(warning => $"Warning: {warning}"),
            .. plan.ListNotes().Select(note => $"Note: {note}"),
            .. FormatOptional("The approver enters in Jarvis", plan.AsksForSecret?.Label),
            .. FormatOptional("Duration", plan.Duration),
            .. FormatOptional("Undo", plan.Undo),
        ];
        return string.Join('\n', lines);
    }

    public static JsonObject CreateFields(Approval approval, string baseUrl)
    {
        var plan = GetPlan(approval);
        var changes = plan.Changes.Select(change => new JsonObject
        {
            ["what"] = change.What,
            ["before"] = change.Before,
            ["after"] = change.After,
        });
        var fields = new JsonObject
        {
            ["id"] = approval.Id,
            ["url"] = GetUrl(approval, baseUrl),
            ["expiresAt"] = approval.ExpiresAt,
            ["tier"] = approval.Tier.ToString().ToUpperInvariant(),
            ["reason"] = GetReason(approval),
            ["plan"] = new JsonObject
            {
                ["summary"] = plan.Summary,
                ["targets"] = CreateArray(plan.Targets.Select(FormatTarget)),
                ["changes"] = new JsonArray([.. changes]),
                ["warnings"] = CreateArray(plan.Warnings),
                ["duration"] = plan.Duration,
                ["undo"] = plan.Undo,
            },
        };
        if (plan.Steps is { } steps)
        {
            fields["plan"]!["steps"] = CreateArray(steps.Select(step => step.Summary));
        }

        return fields;
    }

    private static ShownPlan GetPlan(Approval approval) => ToolTitles.ReplaceToolName(approval.Plan)!;

    private static string GetReason(Approval approval)
    {
        var plan = approval.Plan;
        var cause = plan.RaisedBecause is null ? "" : $", because {plan.RaisedBecause.TrimEnd('.')}";
        var sources =
            plan.UntrustedSources.Count == 0
                ? ""
                : $" Untrusted text was read from {string.Join(", ", plan.UntrustedSources.Select(source => source.Text))}.";
        return $"{approval.Why} Its tier is {approval.Tier.ToString().ToUpperInvariant()}{cause}.{sources}";
    }

    private static string FormatTarget(ShownTarget target) =>
        target.Holds.Count == 0 ? target.Text : $"{target.Text}, which holds {string.Join(", ", target.Holds)}";

    private static IEnumerable<string> Limit(string label, List<string> items)
    {
        var lines = items.Take(MaxListed).Select(item => $"{label}: {item}");
        return items.Count > MaxListed ? lines.Append($"{label}: and {items.Count - MaxListed} more") : lines;
    }

    private static string[] FormatOptional(string label, string? value) => value is null ? [] : [$"{label}: {value}"];

    private static JsonArray CreateArray(IEnumerable<string> texts) =>
        new([.. texts.Select(text => JsonValue.Create(text))]);
}
