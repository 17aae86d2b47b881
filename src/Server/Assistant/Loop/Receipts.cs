using System.Globalization;
using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Assistant.Chat;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Clusters.State;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Assistant.Loop;

/// <summary>Verifies a model's claims against receipts: the write calls that the safety gate actually ran.</summary>
internal static class Receipts
{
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
            .Tools.Where(t => t is { Status: ToolStatus.Completed or ToolStatus.Running, Tier: > Tier.Green })
            .Select(t => Receipt.FromCall(t.Name, t.Args) with { IsRunning = t.Status is ToolStatus.Running })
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
            return guests.All(g =>
                matching.Any(d =>
                    d.Targets(g.Guest!.Name) || d.Targets(g.Guest.Vmid.ToString(CultureInfo.InvariantCulture))
                )
            );
        }

        var nodesAndStorages = mentions.Where(m => m.Node is not null || m.Storage is not null).ToList();
        return nodesAndStorages.Count > 0
            ? nodesAndStorages.Any(p => matching.Any(d => d.Targets(p.Called)))
            : matching.Count > 0;
    }

    /// <summary>Returns the completed write calls of earlier answers, including approved ones.</summary>
    private static IEnumerable<Receipt> GetEarlierReceipts(IReadOnlyList<ChatMessage> history)
    {
        var completed = history
            .Select(m => m.AdditionalProperties?.GetValueOrDefault(CompletedWritesKey)?.ToString())
            .OfType<string>()
            .SelectMany(ids => ids.Split(' '))
            .ToHashSet(StringComparer.Ordinal);
        var approved = history
            .Select(m => m.AdditionalProperties?.GetValueOrDefault(ApprovedWriteKey)?.ToString())
            .OfType<string>()
            .Select(a => a.Split(' ', 2))
            .Select(a => Receipt.FromCall(a[0], JsonElement.Parse(a[1])));
        return history
            .SelectMany(m => m.Contents)
            .OfType<FunctionCallContent>()
            .Where(c => completed.Contains(c.CallId))
            .Select(c => Receipt.FromCall(c.Name, AgentLoop.GetDisplayArguments(c)))
            .Concat(approved);
    }

    /// <summary>
    /// The key under which an outcome message stores the tool and arguments of an approved call that completed.
    /// </summary>
    private const string ApprovedWriteKey = "approved_write";

    public static AdditionalPropertiesDictionary CreateApprovedMarker(string tool, JsonElement args) =>
        new() { [ApprovedWriteKey] = $"{tool} {args.GetRawText()}" };

    /// <summary>
    /// The key under which a result or outcome message stores the space-separated ids of completed write calls.
    /// </summary>
    public const string CompletedWritesKey = "completed_writes";

    public static AdditionalPropertiesDictionary? CreateCompletedMarker(IEnumerable<string> callIds) =>
        string.Join(' ', callIds) is { Length: > 0 } ids ? new() { [CompletedWritesKey] = ids } : null;
}

/// <summary>A write call: its tool and action names, and all of its argument values.</summary>
internal sealed record Receipt(IReadOnlyList<string> Names, IReadOnlySet<string> Values)
{
    /// <summary>Whether the call is still running.</summary>
    public bool IsRunning { get; init; }

    public static Receipt FromCall(string tool, JsonElement args)
    {
        var names = new List<string> { tool };
        var values = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        Add(args);
        return new(names, values);

        void Add(JsonElement element)
        {
            switch (element.ValueKind)
            {
                case JsonValueKind.Object:
                    foreach (var property in element.EnumerateObject())
                    {
                        if (property.Name is "tool" or "action" && property.Value.ValueKind is JsonValueKind.String)
                        {
                            names.Add(property.Value.GetString()!);
                        }

                        Add(property.Value);
                    }

                    break;
                case JsonValueKind.Array:
                    foreach (var item in element.EnumerateArray())
                    {
                        Add(item);
                    }
                    break;
                case JsonValueKind.String:
                    values.Add(element.GetString()!);
                    break;
                case JsonValueKind.Number:
                    values.Add(element.GetRawText());
                    break;
            }
        }
    }

    /// <summary>Whether the call could have performed the action. A shell command matches any action.</summary>
    public bool MatchesAction(IReadOnlyList<string>? toolPrefixes) =>
        toolPrefixes is null
        || Names.Any(n =>
            n.StartsWith("execute_", StringComparison.Ordinal)
            || toolPrefixes.Any(d => n.StartsWith(d, StringComparison.Ordinal))
        );

    /// <summary>
    /// Whether the call targets this resource. Bulk tools match any name, because their arguments do not list the
    /// guests.
    /// </summary>
    public bool Targets(string name) =>
        Values.Contains(name) || Names.Any(n => n is "bulk_guests" or "evacuate_node" or "return_guests");
}
