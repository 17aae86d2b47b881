using System.Buffers;
using System.Globalization;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Safety;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

/// <summary>Verifies a model's claims against receipts: the write calls that the safety gate actually ran.</summary>
internal static class Receipts
{
    private static readonly SearchValues<string> Locations = SearchValues.Create(
        [" in ", " inside ", " on ", " from "],
        StringComparison.OrdinalIgnoreCase
    );

    /// <summary>
    /// Returns the first sentence that claims an action for which this conversation has no receipt, or null.
    /// </summary>
    public static string? FindUnverifiedClaim(
        AnswerBuilder answerBuilder,
        IReadOnlyList<ChatMessage> history,
        LiveClusters clusters
    )
    {
        var claims = ClaimDetector.FindClaims(answerBuilder.Text).ToList();
        if (claims.Count == 0)
        {
            return null;
        }

        var receipts = answerBuilder
            .Tools.Where(t =>
                t is { Status: ToolStatus.Completed or ToolStatus.Running or ToolStatus.Failed, Tier: > Tier.Green }
            )
            .Select(t => Receipt.FromCall(t.Name, t.Args, t.Status!.Value))
            .Concat(GetEarlierReceipts(history))
            .ToList();
        var views = clusters.All.Select(c => c.Current.View).ToList();
        return claims.FirstOrDefault(c => !IsVerified(c, receipts, views))?.Sentence;
    }

    internal static bool IsVerified(
        ActionClaim claim,
        IReadOnlyList<Receipt> receipts,
        IReadOnlyList<ClusterView> views
    )
    {
        var matching = receipts
            .Where(d => (claim.IsOnlyStarted || !d.IsRunning) && d.MatchesAction(claim.ToolPrefixes))
            .ToList();
        var mentions = MentionFinder.FindAll(TokenizedText.Parse(claim.Clause), views);
        // If the claim names a guest, the receipt must name that guest. A matching source or destination proves
        // nothing.
        var guests = mentions.Where(m => m.Guest is not null).ToList();
        if (guests.Count > 0)
        {
            return guests.All(mention => matching.Exists(receipt => ActsOn(receipt, mention.Guest!)))
                || guests.Count == 1 && matching.Exists(receipt => NamesApp(claim, receipt));
        }

        // The calls on a guest's disks and snapshots do not name their storage.
        var places = mentions
            .Where(m => m.Node is not null || m.Storage is not null)
            .Where(m => !IsLocation(claim, m) || matching.Exists(receipt => receipt.NamesStorage))
            .ToList();
        return places.Count > 0 ? places.Any(p => matching.Any(d => d.Targets(p.Called))) : matching.Count > 0;
    }

    // An app is often named after its guest, as in paperless-webserver.
    private static bool ActsOn(Receipt receipt, GuestView guest) =>
        receipt.Targets(guest.Name)
        || receipt.Targets(guest.Vmid.ToString(CultureInfo.InvariantCulture))
        || receipt.App?.Split('-', '_')[0].Equals(guest.Name, StringComparison.OrdinalIgnoreCase) is true;

    /// <summary>Whether the claim names the call's app followed by its guest, which the call need not name.</summary>
    private static bool NamesApp(ActionClaim claim, Receipt receipt) =>
        receipt.App is { } app
        && claim.Clause.IndexOf(app, StringComparison.OrdinalIgnoreCase) is >= 0 and var index
        && claim.Clause.AsSpan(index).ContainsAny(Locations);

    private static bool IsLocation(ActionClaim claim, Mention mention) =>
        mention.Storage is not null
        && claim.Clause.IndexOf($" {mention.Called}", StringComparison.OrdinalIgnoreCase) is >= 0 and var index
        && claim.Clause.AsSpan(0, index + 1).ContainsAny(Locations);

    /// <summary>Returns the completed write calls of earlier answers, including approved ones.</summary>
    internal static IEnumerable<Receipt> GetEarlierReceipts(IReadOnlyList<ChatMessage> history)
    {
        var completed = history
            .Select(m => m.AdditionalProperties?.GetValueOrDefault(CompletedWritesKey)?.ToString())
            .OfType<string>()
            .SelectMany(ids => ids.Split(' '))
            .ToHashSet(StringComparer.Ordinal);
        var outcomes = ReadOutcomes(history, ApprovedWriteKey, ToolStatus.Completed)
            .Concat(ReadOutcomes(history, FailedWriteKey, ToolStatus.Failed))
            .Concat(ReadJobSteps(history));
        return history
            .SelectMany(m => m.Contents)
            .OfType<FunctionCallContent>()
            .Where(c => completed.Contains(c.CallId))
            .Select(c => Receipt.FromCall(c.Name, AgentLoop.GetDisplayArguments(c)))
            .Concat(outcomes);
    }

    private static IEnumerable<Receipt> ReadOutcomes(
        IReadOnlyList<ChatMessage> history,
        string key,
        ToolStatus status
    ) =>
        history
            .Select(m => m.AdditionalProperties?.GetValueOrDefault(key)?.ToString())
            .OfType<string>()
            .Select(marker => marker.Split(' ', 2))
            .Select(parts => Receipt.FromCall(parts[0], JsonElement.Parse(parts[1]), status));

    private static IEnumerable<Receipt> ReadJobSteps(IReadOnlyList<ChatMessage> history) =>
        history
            .Select(m => m.AdditionalProperties?.GetValueOrDefault(JobStepsKey)?.ToString())
            .OfType<string>()
            .SelectMany(marker => marker.Split('\n', StringSplitOptions.RemoveEmptyEntries))
            .Select(step => step.Split(' ', 3))
            .Select(parts => Receipt.FromCall(parts[1], JsonElement.Parse(parts[2]), Enum.Parse<ToolStatus>(parts[0])));

    /// <summary>The key under which the outcome message of a job stores one line for each change that it ran.</summary>
    private const string JobStepsKey = "job_steps";

    /// <param name="steps">The steps of a job, with their own statuses and their canonical arguments.</param>
    public static AdditionalPropertiesDictionary CreateJobMarker(IEnumerable<ChatToolLine> steps)
    {
        var lines = steps
            .Where(step => step is { Status: ToolStatus.Completed or ToolStatus.Failed, Tier: > Tier.Green })
            .Select(step => $"{step.Status} {step.Name} {step.Args.GetRawText()}");
        return new() { [JobStepsKey] = string.Join('\n', lines) };
    }

    /// <summary>
    /// The key under which an outcome message stores the tool and arguments of an approved call that completed.
    /// </summary>
    private const string ApprovedWriteKey = "approved_write";

    public static AdditionalPropertiesDictionary CreateApprovedMarker(string tool, JsonElement args) =>
        new() { [ApprovedWriteKey] = $"{tool} {args.GetRawText()}" };

    private const string FailedWriteKey = "failed_write";

    /// <summary>Marks the outcome message of a failed call, which can have performed steps such as a rollback.</summary>
    public static AdditionalPropertiesDictionary CreateFailedMarker(string tool, JsonElement args) =>
        new() { [FailedWriteKey] = $"{tool} {args.GetRawText()}" };

    /// <summary>
    /// The key under which a result or outcome message stores the space-separated ids of completed write calls.
    /// </summary>
    public const string CompletedWritesKey = "completed_writes";

    public static AdditionalPropertiesDictionary? CreateCompletedMarker(IEnumerable<string> callIds) =>
        string.Join(' ', callIds) is { Length: > 0 } ids ? new() { [CompletedWritesKey] = ids } : null;
}
