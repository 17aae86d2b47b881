using Jarvis.Automation.Jobs;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Describes a proposed change as a question, and a completed one in the past tense.</summary>
internal sealed class ActionFormatter(Intent.ToolCalls intent, IReadOnlyList<ClusterView> clusters)
{
    /// <summary>Asks whether to run the calls: "Start jellyfin (110)?".</summary>
    public string DescribeProposal()
    {
        var phrases = intent.Requests.Select(call => CreatePhrase(call, isProposal: true));
        return $"{GetClusterHeading()}{DisplayFormat.Capitalize(DisplayFormat.List(phrases))}?";
    }

    /// <summary>Describes the answers, which are in the order of the calls. Calls that became one job share one.</summary>
    public string DescribeOutcomes(IReadOnlyList<ToolAnswer> answers)
    {
        var steps = answers
            .Select((answer, index) => (Answer: answer, Call: intent.Requests.ElementAtOrDefault(index), Index: index))
            .Select(step =>
                step.Answer.Tool is JobTools.RunTool && step.Call?.Tool is not JobTools.RunTool
                    ? (step.Answer, Call: null, Index: -1)
                    : step
            )
            .DistinctBy(step => step.Index);
        // The dialog would refuse a protected guest too.
        var linksToDialog =
            answers.All(answer => DeletionLink.Applies(answer.Tool))
            && answers.Any(answer => answer.Verdict is not "DENY_PROTECTED");
        var outcome = linksToDialog
            ? DeletionLink.Describe([intent.Target, .. intent.OtherTargets])
            : string.Join(' ', steps.Select(step => DescribeOutcome(step.Answer, step.Call)));
        var separator = intent.Preamble?.EndsWith('\n') is false ? " " : "";
        return GetClusterHeading() + $"{intent.Preamble}{separator}{outcome}".Trim();
    }

    public string DescribeOutcome(ToolAnswer answer, ToolCallRequest? call)
    {
        var description = CreatePhrase(call ?? new(answer.Tool, []), isProposal: false);
        return answer.Status switch
        {
            _ when answer.Headline is { } headline => $"{headline}.{answer.VerificationNote}",
            ToolStatus.Completed when answer.IsUnconfirmed => $"Tried to {description}.{answer.VerificationNote}",
            ToolStatus.Completed when answer.Tool is "remember" or "forget" => DescribeMemoryChange(answer, call)
                + answer.VerificationNote,
            ToolStatus.Completed =>
                $"{DisplayFormat.Capitalize(ActionPhrases.ToPast(description))}.{DescribeDetails(answer, call)}{answer.VerificationNote}",
            ToolStatus.AwaitingApproval => DescribeApproval(answer.Approval!),
            ToolStatus.Running when answer.JobTitle is { } title =>
                $"In progress: the job “{title}”. I will report the result here.",
            ToolStatus.Running => $"In progress: {description}. I will report the result here.",
            ToolStatus.Refused when answer.Verdict is ActionSequence.SkippedVerdict =>
                $"Not run: {description}. {answer.Text}",
            // The reason may name the action, so name it here only to tell several actions apart.
            ToolStatus.Refused when answer.Verdict is "DENY_STATE" && intent.Requests.Count == 1 =>
                $"Not run. {answer.Text}",
            ToolStatus.Refused when answer.Verdict is "DENY_STATE" => $"Not run: {description}. {answer.Text}",
            ToolStatus.Unknown => $"The outcome of “{description}” is unknown: {answer.Text}",
            ToolStatus.Failed when answer.Summary?.Result is RunResult.PartlyDone or RunResult.Undone =>
                $"{answer.FailureLabel}: {description}. {answer.Text}",
            ToolStatus.Failed when answer.IsUnconfirmed => $"Failed to {description}. {answer.Text}",
            ToolStatus.Failed => $"Failed to {description}: {answer.Text}",
            _ => $"I was not allowed to {description}: {answer.Text}{GetInclusionHint(answer)}",
        };
    }

    /// <summary>
    /// Summarizes an upgrade with counts and notes, and says whether a reboot is needed. Returns null for any other call.
    /// </summary>
    public static string? DescribeUpgrade(ToolAnswer answer)
    {
        if (answer is not { Tool: "upgrade_node", Status: ToolStatus.Completed, Result: { } report })
        {
            return null;
        }

        var changed = DisplayFormat.Pluralize(
            report.ReadRows("packages").Count + (int)(report.ReadNumber("notShown") ?? 0),
            "package"
        );
        var keptBack = report.ReadRows("keptBack").Count is > 0 and var count ? $", {count} kept back" : "";
        var restartNote = report.ReadBoolean("needsRestart") switch
        {
            true => " It needs a reboot.",
            false => "",
            null => " It is unknown whether a reboot is needed.",
        };
        var notes = report.ReadRows("notes").Concat(report.ReadRows("restartNotes")).Select(note => $" {note}");
        return $" {changed} changed{keptBack}.{restartNote}{string.Concat(notes)}";
    }

    /// <summary>The gate uses the same verdict for a side effect such as lost quorum, with its own next step.</summary>
    private static string GetInclusionHint(ToolAnswer answer) =>
        answer
            is {
                Tool: "shutdown_node" or "shutdown_cluster",
                Verdict: "DENY_PROTECTED",
                Cause: not CauseCode.SideEffect
            }
            ? " An administrator can include protected targets in a shutdown on the Power page."
            : "";

    private static string DescribeMemoryChange(ToolAnswer answer, ToolCallRequest? call) =>
        answer.Tool switch
        {
            "forget" when call?.Arguments["undo"] is null =>
                "Deleted that memory. Say “undo that” within a day to restore it.",
            "forget" => "Restored that memory.",
            _ when answer.Result?.ReadBoolean("proposed") is true =>
                "Saved as a proposed memory. Accept it under Settings → Memory.",
            _ => "I'll remember that.",
        };

    private static string DescribeApproval(Approval approval) =>
        $"That needs your approval: {approval.Plan.Summary.TrimEnd('.')}."
        + (approval.Plan.AsksForSecret is { } secret ? $" Enter the {secret.Argument} in the dashboard." : "")
        + (approval.KeywordRequired ? " The approval passphrase is required." : "");

    private static string DescribeDetails(ToolAnswer answer, ToolCallRequest? call) =>
        answer.Tool switch
        {
            // Repeat the snapshot's name only if it differs from the requested one.
            "create_snapshot" when answer.Result?.ReadString("name") is { } name => name == $"{call?.Arguments["name"]}"
                ? ""
                : $" The snapshot is called {name}.",
            "set_reminder" => $" {answer.Result?.ReadString("delivery")}".TrimEnd(),
            _ => DescribeUpgrade(answer) ?? (answer.Text is { Length: > 0 and < 400 } text ? $" {text}" : ""),
        };

    private string GetClusterHeading()
    {
        var keys = intent.Requests.Select(call => call.FindCluster()).Distinct().ToList();
        return clusters.Count > 1 && keys is [var key] && ClusterNames.Find(clusters, key) is { } label
            ? $"In {label}: "
            : "";
    }

    private string CreatePhrase(ToolCallRequest call, bool isProposal)
    {
        // A proposal needs current values. A result prefers the guest from the message, which may be renamed by now.
        var current = clusters.SelectMany(c => c.Guests.Where(g => !g.Missing).Select(g => (c.Key, g)));
        var mentioned = intent
            .OtherTargets.Prepend(intent.Target)
            .Where(m => m?.Guest is not null)
            .Select(m => (m!.Cluster, m.Guest!));
        var guest = (isProposal ? null : FindGuest(call, mentioned)) ?? FindGuest(call, current);
        return ActionPhrase.Create(call, guest, showCurrentValues: isProposal);
    }

    private static GuestView? FindGuest(ToolCallRequest call, IEnumerable<(string Cluster, GuestView Guest)> candidates)
    {
        var nameOrId = call.Arguments["guest"]?.ToString();
        var cluster = call.Arguments["cluster"]?.ToString();
        var matches = candidates
            .Where(c =>
                (cluster is null || c.Cluster == cluster) && ($"{c.Guest.Vmid}" == nameOrId || c.Guest.Name == nameOrId)
            )
            .DistinctBy(c => (c.Cluster, c.Guest.Vmid))
            .ToList();
        return matches is [var match] ? match.Guest : null;
    }
}
