namespace Jarvis.Safety;

/// <summary>The guests that the host knows, and the clusters whose guests may be missing or outdated.</summary>
public sealed record GuestListing(IReadOnlyList<TargetState> Guests, IReadOnlyList<UnreadCluster> Unread);

/// <summary>A cluster, by its key, and why its state is not current.</summary>
public sealed record UnreadCluster(string Source, string Reason);

/// <summary>The guests that a read's selector matches within the caller's scope.</summary>
/// <param name="Selector">The argument.</param>
/// <param name="Batch">The guests that this call may read, by VMID.</param>
/// <param name="Rest">The guests beyond the limit of one call.</param>
/// <param name="Unread">The clusters that may have further guests.</param>
internal sealed record GuestSelection(
    ReadSelector Selector,
    IReadOnlyList<TargetState> Batch,
    IReadOnlyList<TargetState> Rest,
    IReadOnlyList<UnreadCluster> Unread
)
{
    [Limit("Guests that one read with a selector covers")]
    private const int MaxGuests = 500;

    /// <summary>A tool whose guest is optional covers all guests by itself, and at a lower cost.</summary>
    public static object?[] OmitSelectorForAll(Tool tool, object?[] values) =>
        [
            .. values.Select(
                (value, index) =>
                    value is ReadSelector { SelectsAll: true } && !tool.Parameters.Members[index].Required
                        ? null
                        : value
            ),
        ];

    /// <summary>Returns null for a call without a selector.</summary>
    /// <exception cref="InvalidArgumentsException">No guest matches, or a listed guest does not exist.</exception>
    public static GuestSelection? Resolve(Tool tool, object?[] values, HostDelegates host)
    {
        var index = Array.FindIndex(values, value => value is ReadSelector);
        if (index < 0)
        {
            return null;
        }

        var selector = (ReadSelector)values[index]!;
        var argument = tool.Parameters.Members[index].Name;
        var listing = host.ListGuests(values.OfType<ClusterKey>().Select(key => key.Value).FirstOrDefault());
        var visible = ScopeRules.Filter(listing.Guests, AmbientScope.Current);
        var unknown = selector.ListedGuests.FirstOrDefault(text =>
            !visible.Any(guest => ReadSelector.IsNamed(guest, text))
        );
        if (unknown is not null)
        {
            throw new InvalidArgumentsException($"There is no guest {unknown}.") { Argument = argument };
        }

        var node = values.OfType<NodeName>().Select(name => name.Value).FirstOrDefault();
        var guests = visible
            .Where(guest => selector.Matches(guest) && (node is null || guest.Node == node))
            .OrderBy(ReadSelector.GetVmid)
            .ToList();
        if (guests.Count == 0)
        {
            var unread = string.Concat(listing.Unread.Select(cluster => $" {cluster.Source} could not be read."));
            throw new InvalidArgumentsException($"No guest matches {selector}.{unread}") { Argument = argument };
        }

        // The next call continues at a VMID, so guests of several clusters that share one stay together.
        var count =
            guests.Count > MaxGuests
                ? guests.FindIndex(guest => guest.Target.Id == guests[MaxGuests].Target.Id)
                : guests.Count;
        return new(selector, guests[..count], guests[count..], listing.Unread);
    }

    /// <summary>Returns the arguments of the same read for one of the guests.</summary>
    public static object?[] GetArguments(PreparedToolCall call, TargetState guest)
    {
        object?[] values = [.. call.Values];
        foreach (var (index, member) in call.Tool.Parameters.Members.Index())
        {
            if (values[index] is ReadSelector && member.ParameterType is ResourceOrSelectorType)
            {
                values[index] = ResourceOrSelectorType.GuestPrefix + guest.Target.Id;
            }
            else if (values[index] is ReadSelector && VmId.TryCreate(ReadSelector.GetVmid(guest), out var vmid))
            {
                values[index] = GuestRef.Of(vmid);
            }
            else if (member.Type == typeof(ClusterKey) && ClusterKey.TryParse(guest.Target.Cluster, out var key))
            {
                values[index] = key;
            }
        }

        return values;
    }
}
