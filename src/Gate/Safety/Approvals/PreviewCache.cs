namespace Jarvis.Safety;

/// <summary>
/// Remembers what the latest dry runs rested on, so that a call bound to one is compared like an approval. After a dry
/// run is forgotten, any change of its targets refuses the call.
/// </summary>
internal sealed class PreviewCache
{
    [Limit("Recent dry runs whose call tolerates unrelated changes of its targets")]
    private const int MaxEntries = 200;

    private readonly Lock _lock = new();
    private readonly OrderedDictionary<(string Actor, string Call, string Seen), ApprovalBasis> _entries = [];

    /// <summary>Returns the digest that identifies this call on these targets in this state.</summary>
    public static string ComputeDigest(PreparedToolCall call) => ComputeDigest(call, ApprovalBasis.Create(call));

    /// <summary>Remembers a dry run, and returns its digest.</summary>
    public string Add(PreparedToolCall call, Caller caller)
    {
        var basis = ApprovalBasis.Create(call);
        var seen = ComputeDigest(call, basis);
        lock (_lock)
        {
            _entries.Remove((caller.Actor, call.Digest, seen));
            _entries.Add((caller.Actor, call.Digest, seen), basis);
            if (_entries.Count > MaxEntries)
            {
                _entries.RemoveAt(0);
            }
        }

        return seen;
    }

    /// <summary>Returns null unless this caller has made that dry run with the arguments of this call.</summary>
    public ApprovalBasis? Find(string seen, PreparedToolCall call, Caller caller)
    {
        lock (_lock)
        {
            return _entries.TryGetValue((caller.Actor, call.Digest, seen), out var basis) ? basis : null;
        }
    }

    private static string ComputeDigest(PreparedToolCall call, ApprovalBasis basis) =>
        PreparedToolCall.Hash($"{call.Digest}\n{(basis with { Lines = [] }).Serialize()}");
}
