using System.Globalization;
using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Agent.Understanding;
using Jarvis.Server.Cluster;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Agent;

/// <summary>What was done is shown by the gate's receipts, never by a model's words.</summary>
internal static class Receipts
{
    /// <summary>The first sentence of an answer that claims an action of which this conversation has no receipt; null when there is none.</summary>
    public static string? Unproven(Answer answer, IReadOnlyList<ChatMessage> history, LiveClusters clusters)
    {
        var claims = Claims.In(answer.Text).ToList();
        if (claims.Count == 0)
        {
            return null;
        }

        var done = answer
            .Tools.Where(t => t is { Status: ToolStatus.Completed or ToolStatus.Running, Tier: > Tier.Green })
            .Select(t => Receipt.Of(t.Name, t.Args) with { Runs = t.Status is ToolStatus.Running })
            .Concat(Earlier(history))
            .ToList();
        var views = clusters.All.Select(c => c.Current.View).ToList();
        return claims.FirstOrDefault(c => !IsProven(c, done, views))?.Sentence;
    }

    internal static bool IsProven(Claim claim, IReadOnlyList<Receipt> done, IReadOnlyList<ClusterView> views)
    {
        var fitting = done.Where(d => (claim.Begun || !d.Runs) && d.Does(claim.Deed)).ToList();
        var named = Mentions.In(Said.Of(claim.Clause), views);
        // Where a guest is named, it is what was done to; where it went or came from proves nothing.
        var guests = named.Where(m => m.Guest is not null).ToList();
        if (guests.Count > 0)
        {
            return guests.All(g =>
                fitting.Any(d => d.IsOn(g.Guest!.Name) || d.IsOn(g.Guest.Vmid.ToString(CultureInfo.InvariantCulture)))
            );
        }

        var places = named.Where(m => m.Node is not null || m.Storage is not null).ToList();
        return places.Count > 0 ? places.Any(p => fitting.Any(d => d.IsOn(p.Called))) : fitting.Count > 0;
    }

    /// <summary>Calls of earlier answers that are known to have completed, and those that people approved.</summary>
    private static IEnumerable<Receipt> Earlier(IReadOnlyList<ChatMessage> history)
    {
        var completed = history
            .Select(m => m.AdditionalProperties?.GetValueOrDefault(Mark)?.ToString())
            .OfType<string>()
            .SelectMany(ids => ids.Split(' '))
            .ToHashSet(StringComparer.Ordinal);
        var approved = history
            .Select(m => m.AdditionalProperties?.GetValueOrDefault(Approved)?.ToString())
            .OfType<string>()
            .Select(a => a.Split(' ', 2))
            .Select(a => Receipt.Of(a[0], JsonElement.Parse(a[1])));
        return history
            .SelectMany(m => m.Contents)
            .OfType<FunctionCallContent>()
            .Where(c => completed.Contains(c.CallId))
            .Select(c => Receipt.Of(c.Name, AgentLoop.Shown(c)))
            .Concat(approved);
    }

    /// <summary>Under this name the message of an outcome tells the call that a person approved and that completed: its tool and its arguments.</summary>
    private const string Approved = "approved_write";

    public static AdditionalPropertiesDictionary OfApproved(string tool, JsonElement args) =>
        new() { [Approved] = $"{tool} {args.GetRawText()}" };

    /// <summary>Under this name a message of results, or of an outcome, tells the ids of calls that changed something and completed, with spaces between.</summary>
    public const string Mark = "completed_writes";

    public static AdditionalPropertiesDictionary? Of(IEnumerable<string> callIds) =>
        string.Join(' ', callIds) is { Length: > 0 } ids ? new() { [Mark] = ids } : null;
}

/// <summary>A call that changed something: its tool, the action that it was told, and all that it was given.</summary>
internal sealed record Receipt(IReadOnlyList<string> Names, IReadOnlySet<string> Values)
{
    /// <summary>It has begun and not ended.</summary>
    public bool Runs { get; init; }

    public static Receipt Of(string tool, JsonElement args)
    {
        var (names, values) = (new List<string> { tool }, new HashSet<string>(StringComparer.OrdinalIgnoreCase));
        Add(args);
        return new(names, values);

        void Add(JsonElement of)
        {
            switch (of.ValueKind)
            {
                case JsonValueKind.Object:
                    foreach (var property in of.EnumerateObject())
                    {
                        if (property.Name is "tool" or "action" && property.Value.ValueKind is JsonValueKind.String)
                        {
                            names.Add(property.Value.GetString()!);
                        }

                        Add(property.Value);
                    }

                    break;
                case JsonValueKind.Array:
                    foreach (var item in of.EnumerateArray())
                    {
                        Add(item);
                    }
                    break;
                case JsonValueKind.String:
                    values.Add(of.GetString()!);
                    break;
                case JsonValueKind.Number:
                    values.Add(of.GetRawText());
                    break;
            }
        }
    }

    /// <summary>A command can do anything.</summary>
    public bool Does(IReadOnlyList<string>? deed) =>
        deed is null
        || Names.Any(n =>
            n.StartsWith("execute_", StringComparison.Ordinal)
            || deed.Any(d => n.StartsWith(d, StringComparison.Ordinal))
        );

    /// <summary>Which guests were meant by a tag or a node stands in no argument.</summary>
    public bool IsOn(string name) =>
        Values.Contains(name) || Names.Any(n => n is "bulk_guests" or "evacuate_node" or "return_guests");
}
