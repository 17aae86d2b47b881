using Jarvis.Gate.Hosting;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Server.Messaging;

/// <summary>Describes an approval request and its result. The gate has already redacted the plan and escaped its texts.</summary>
internal static class ApprovalMessageText
{
    private const int MaxSourceTargetsLength = 200;

    /// <summary>The plan of an ORANGE call contains commands and files, so it is not sent to a chat service.</summary>
    public static bool CanShow(Approval approval) => approval.Tier is not Tier.Orange;

    /// <summary>Returns the action without a final period.</summary>
    public static string GetTitle(Approval approval) =>
        CanShow(approval) && approval.Plan.HasOwnSummary
            ? approval.Plan.Summary.TrimEnd('.')
            : ToolTitles.Describe(approval.Tool);

    /// <summary>Returns the whole plan. Nothing is shortened, because an approval covers all of it.</summary>
    public static string Describe(Approval approval, string? caution)
    {
        var plan = approval.Plan;
        var heading = GetHeading(approval);
        if (!CanShow(approval))
        {
            return heading;
        }

        return MessengerText.JoinLines([
            heading,
            Label("The plan has changed:", string.Join(' ', plan.WhatChanged ?? [])),
            plan.HasOwnSummary ? null : $"Arguments: {plan.Arguments}",
            .. plan.Changes.Select(change => change.Describe()),
            .. JobPlanText.ListSteps(plan),
            .. plan.Targets.Select(DescribeTarget),
            DestructiveActions.Includes(plan) ? "Warning: This action deletes or discards data." : null,
            .. plan.ListWarnings().Select(warning => $"Warning: {warning}"),
            Label("Warning:", caution),
            Label(
                "Warning: Requested after reading untrusted text from",
                string.Join(", ", plan.UntrustedSources.Select(DescribeSource))
            ),
            Label("Higher risk because", plan.RaisedBecause),
            Label("Duration:", plan.Duration),
            Label("Undo:", plan.Undo),
            Label("Details:", string.Join(' ', plan.ListNotes())),
            Label("The model's explanation (not verified):", plan.ModelSays),
            Label("Requested by", approval.Person is null ? null : $"{ApprovalDescriber.DescribeRequester(approval)}."),
            approval.TwoPersons ? "The user who requested or edited this action cannot approve it." : null,
        ]);
    }

    /// <summary>Describes a job whose plan does not fit in one message, so that it cannot be reviewed at a glance.</summary>
    public static string DescribeLongJob(Approval approval) =>
        MessengerText.JoinLines(
            GetHeading(approval),
            "The plan is too long for this chat. Review it in the dashboard."
        );

    /// <summary>Describes a source of untrusted text with the title of its tool.</summary>
    public static string DescribeSource(UntrustedSource source)
    {
        if (source.Tool is null)
        {
            return source.Text;
        }

        var title = ToolTitles.Describe(source.Tool);
        var targets = source.Targets.Select(target => new Target(target.Cluster ?? "", target.Kind, target.Id));
        return source.Targets.Count == 0
            ? title
            : $"{title} ({PlainText.Shown(string.Join(", ", targets), MaxSourceTargetsLength)})";
    }

    private static string GetHeading(Approval approval) =>
        $"Approval needed ({approval.Tier.ToString().ToUpperInvariant()}): {GetTitle(approval)}.";

    private static string DescribeTarget(ShownTarget target)
    {
        var dependents = target.Holds.Count == 0 ? "" : $", with {string.Join(", ", target.Holds)}";
        var effect = target.Effect is Effect.Adds ? "Affects" : target.Effect.ToString();
        return $"{effect}: {target.Text}{dependents}";
    }

    private static string? Label(string label, string? text) => string.IsNullOrEmpty(text) ? null : $"{label} {text}";
}
