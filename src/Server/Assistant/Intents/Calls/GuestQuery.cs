using System.Text.Json.Nodes;
using Jarvis.Server.Assistant.Intents.Coverage;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Assistant.Intents.Calls;

/// <summary>The property that a <see cref="GuestQuery"/> filters or reports. The first one that matches is used.</summary>
internal enum GuestProperty
{
    NoAutostart,
    Autostart,
    NoSnapshots,
    Snapshots,
    Locked,
    Untagged,
    Addresses,
    Cores,
    Memory,
    Uptime,
    Node,
    Tags,
    Id,
    Name,
}

/// <summary>What a <see cref="GuestQuery"/> does with a numeric property. The first one that matches is used.</summary>
internal enum GuestOperation
{
    Above,
    Below,
    Total,
    Least,
    Most,
    List,
}

/// <summary>A question about a set of guests that no single tool call answers: "which guests are not on atlas?",
/// "which containers don't start at boot?", "how many cores are assigned on hermes?"</summary>
/// <param name="Property">What is filtered or reported.</param>
/// <param name="Operation">What is done with a numeric property.</param>
/// <param name="Threshold">The bound of <see cref="GuestOperation.Above"/> and <see cref="GuestOperation.Below"/>.</param>
/// <param name="Scope">The selected guests in words, such as "containers not on atlas".</param>
/// <param name="Guests">The selected guests, as of the last poll.</param>
internal sealed record GuestQuery(
    GuestProperty Property,
    GuestOperation Operation,
    double? Threshold,
    string Scope,
    IReadOnlyList<(string Cluster, GuestView Guest)> Guests
)
{
    /// <summary>The tool to call for each guest; null if the guest lists contain the property.</summary>
    public string? ToolPerGuest =>
        Property switch
        {
            GuestProperty.Autostart or GuestProperty.NoAutostart => "get_guest_config",
            GuestProperty.Snapshots or GuestProperty.NoSnapshots => "get_snapshots",
            GuestProperty.Addresses => "get_guest_status",
            _ => null,
        };

    public static Intent.ToolCalls? Parse(
        Utterance message,
        IReadOnlyList<Token> tokens,
        IReadOnlyList<Mention> mentions
    )
    {
        var lexicon = message.Lexicon;
        if (mentions.Any(m => m.Guest is not null))
        {
            return null;
        }

        List<string> facets = ["guests"];
        var property = Enum.GetValues<GuestProperty>().FirstOrDefault(p => Uses(Facets.Format(p)), GuestProperty.Name);
        var operation = property is GuestProperty.Cores or GuestProperty.Memory or GuestProperty.Uptime
            ? Enum.GetValues<GuestOperation>().FirstOrDefault(o => Uses(Facets.Format(o)), GuestOperation.List)
            : GuestOperation.List;
        var threshold = ParseThreshold(message, property);
        if (operation is GuestOperation.Above or GuestOperation.Below && threshold is null)
        {
            return null;
        }

        var status = new GuestStatus?[] { GuestStatus.Stopped, GuestStatus.Running }.FirstOrDefault(s =>
            Uses(Facets.Format(s!.Value))
        );
        var type = ParseType(lexicon, tokens);
        var excluded = Uses("exclusion") ? tokens[lexicon.Find("guests.exclusion", tokens)[0].End - 1].Name : null;
        var groups = mentions.Where(m => (m.Node?.Name ?? m.Tag ?? m.Pool) is not null).ToList();
        // A guest is on one node, so several nodes mean any of them.
        var nodes = groups.FindAll(m => m.Node is not null && m != excluded);
        var others = groups.FindAll(m => m.Node is null && m != excluded);
        if (others.Count > 1 || excluded?.Node is not null && nodes.Count > 0)
        {
            return null;
        }

        var guests =
            from cluster in message.Clusters
            from guest in cluster.Guests
            where !guest.Missing && (!guest.Template || property is GuestProperty.Name or GuestProperty.Node)
            where (type is null || guest.Type == type) && (status is null || guest.Status == status)
            where nodes.Count == 0 || nodes.Exists(m => IsIn(guest, m, message.Tokenized))
            where others.TrueForAll(m => IsIn(guest, m, message.Tokenized))
            where excluded is null || !IsIn(guest, excluded, message.Tokenized)
            select (cluster.Key, guest);
        string?[] scope =
        [
            status?.ToString().ToLowerInvariant(),
            type switch
            {
                GuestType.Vm => "VMs",
                GuestType.Container => "containers",
                _ => "guests",
            },
            nodes.Count == 0 ? null : $"on {string.Join(" or ", nodes.Select(m => m.Called))}",
            others.Count == 0 ? null : DescribeGroup(others[0], message.Tokenized),
            excluded is null ? null : $"not {DescribeGroup(excluded, message.Tokenized)}",
        ];
        var query = new GuestQuery(
            property,
            operation,
            threshold,
            string.Join(' ', scope.OfType<string>()),
            [.. guests]
        );
        return new(query.CreateCalls(message.Clusters, nodes), Topic.GuestQuery, true)
        {
            ExtraFacets = facets,
            Focus = new() { Query = query, UsedNames = [.. groups.Select(m => m.Called)] },
        };

        bool Uses(string feature)
        {
            var matches = lexicon.Matches($"guests.{feature}", tokens);
            if (matches)
            {
                facets.Add($"guests.{feature}");
            }

            return matches;
        }
    }

    /// <summary>Null if the message names both types or neither.</summary>
    public static GuestType? ParseType(Lexicon lexicon, IReadOnlyList<Token> tokens) =>
        (lexicon.Matches("type.vm", tokens), lexicon.Matches("type.container", tokens)) switch
        {
            (true, false) => GuestType.Vm,
            (false, true) => GuestType.Container,
            _ => null,
        };

    public static bool IsIn(GuestView guest, Mention group, TokenizedText input)
    {
        if (group.Node is { } node)
        {
            return guest.Node == node.Name;
        }

        return IsPool(group, input) ? guest.Pool == group.Pool : guest.Tags.Contains(group.Tag);
    }

    private static bool IsPool(Mention group, TokenizedText input) =>
        group.Tag is null || group.Pool is not null && input.HasAny("pool");

    private static string DescribeGroup(Mention group, TokenizedText input)
    {
        if (group.Node is { } node)
        {
            return $"on {node.Name}";
        }

        return IsPool(group, input) ? $"in the pool {group.Pool}" : $"tagged {group.Tag}";
    }

    private static double? ParseThreshold(Utterance message, GuestProperty property) =>
        property switch
        {
            GuestProperty.Memory => QuantityParser.ParseSize(message.Corrected.Words)?.Bytes,
            GuestProperty.Cores => QuantityParser.ParseNumberBefore(
                message.Corrected,
                "cores",
                "core",
                "cpus",
                "vcpus",
                "cpu",
                "vcpu"
            ),
            _ => null,
        };

    private List<ToolCallRequest> CreateCalls(IReadOnlyList<ClusterView> clusters, List<Mention> nodes)
    {
        if (ToolPerGuest is { } tool && Guests.Count > 0)
        {
            return
            [
                .. Guests
                    .Take(IntentResolver.MaxCalls + 1)
                    .Select(g => new ToolCallRequest(
                        tool,
                        TargetArguments.ForGuest(new(0, 0, true, g.Cluster, g.Guest), clusters)
                    )),
            ];
        }

        return [new("get_vms", CreateFilter()), new("get_containers", CreateFilter())];

        JsonObject CreateFilter() => nodes is [var node] ? new() { ["node"] = node.Called } : [];
    }
}
