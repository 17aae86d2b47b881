using System.Text.Json.Nodes;
using Jarvis.Bench.Scenarios;

namespace Jarvis.Bench.Harness;

/// <summary>The state that a dashboard would show: the snapshot with all later deltas applied.</summary>
internal sealed class HubState
{
    private const double Mebibyte = 1024 * 1024;
    private readonly Lock _lock = new();
    private readonly Dictionary<string, JsonObject> _nodes = [];
    private readonly Dictionary<string, JsonObject> _guests = [];
    private readonly Dictionary<string, JsonObject> _storages = [];
    private readonly List<(long Sequence, JsonNode Guests)> _pendingGuestPages = [];
    private readonly List<string> _errors = [];
    private long _sequence = -1;

    public void Apply(ReceivedMessage message)
    {
        lock (_lock)
        {
            if (message.Target == "Guests")
            {
                _pendingGuestPages.Add(
                    (ClusterStateBench.Argument(message, 1)!.GetValue<long>(), ClusterStateBench.Argument(message, 2)!)
                );
            }
            else if (message.Target == "Snapshot")
            {
                ApplySnapshot(
                    ClusterStateBench.Argument(message, 0)!,
                    ClusterStateBench.Argument(message, 1)!.GetValue<long>()
                );
            }
            else if (message.Target == "Delta")
            {
                ApplyDelta(
                    ClusterStateBench.Argument(message, 2)!,
                    ClusterStateBench.Argument(message, 1)!.GetValue<long>()
                );
            }
            else if (message.Target == "Failed")
            {
                _errors.Add(
                    $"the hub reported {ClusterStateBench.Argument(message, 0)}: {ClusterStateBench.Argument(message, 1)}"
                );
            }
        }
    }

    /// <summary>Sequence gaps and errors reported by the hub.</summary>
    public IReadOnlyList<string> Errors
    {
        get
        {
            lock (_lock)
            {
                return [.. _errors];
            }
        }
    }

    /// <summary>
    /// Returns one line per resource, without metrics, for comparison with <see cref="SimulatorProcess.RowsAsync"/>.
    /// </summary>
    public IReadOnlySet<string> Rows()
    {
        lock (_lock)
        {
            return new HashSet<string>([
                .. _nodes.Select(n => $"node {n.Key} {Text(n.Value, "status")}{MissingSuffix(n.Value)}"),
                .. _guests.Select(g =>
                    $"guest {g.Key} {Text(g.Value, "name")} on {Text(g.Value, "node")} {Text(g.Value, "status")}{MissingSuffix(g.Value)}"
                ),
                .. _storages.Select(s => $"storage {s.Key} {Text(s.Value, "status")}{MissingSuffix(s.Value)}"),
            ]);
        }
    }

    public IReadOnlyList<string> NodeNames() => Keys(_nodes, _ => true);

    public IReadOnlyList<string> StorageNames(bool shared) =>
        Keys(_storages, s => s["shared"]!.GetValue<bool>() == shared);

    public IReadOnlyList<string> RunningGuests(string type) =>
        Keys(_guests, g => Text(g, "type") == type && Text(g, "status") == "running");

    public string GetGuestName(string vmid)
    {
        lock (_lock)
        {
            return Text(_guests[vmid], "name");
        }
    }

    private IReadOnlyList<string> Keys(Dictionary<string, JsonObject> rows, Func<JsonObject, bool> predicate)
    {
        lock (_lock)
        {
            return [.. rows.Where(r => predicate(r.Value)).Select(r => r.Key).Order(StringComparer.Ordinal)];
        }
    }

    private void ApplySnapshot(JsonNode view, long sequence)
    {
        _nodes.Clear();
        _guests.Clear();
        _storages.Clear();
        foreach (var (_, guests) in _pendingGuestPages.Where(e => e.Sequence == sequence))
        {
            Upsert(new JsonObject { ["guests"] = guests.DeepClone() }, _nodes, _guests, _storages);
        }

        _pendingGuestPages.Clear();
        Upsert(view, _nodes, _guests, _storages);
        _sequence = sequence;
    }

    private void ApplyDelta(JsonNode delta, long sequence)
    {
        if (sequence != _sequence + 1)
        {
            _errors.Add($"sequence {sequence} came after {_sequence}");
        }

        _sequence = sequence;
        Upsert(delta, _nodes, _guests, _storages);
        ApplyGuestMetrics(delta["guestNumbers"]);
        foreach (var name in Array(delta["removedNodes"]))
        {
            _nodes.Remove(name.ToString());
        }

        foreach (var vmid in Array(delta["removedGuests"]))
        {
            _guests.Remove(vmid.ToString());
        }

        foreach (var id in Array(delta["removedStorages"]))
        {
            _storages.Remove(id.ToString());
        }
    }

    private static void Upsert(
        JsonNode from,
        Dictionary<string, JsonObject> nodes,
        Dictionary<string, JsonObject> guests,
        Dictionary<string, JsonObject> storages
    )
    {
        foreach (var row in Array(from["nodes"]))
        {
            nodes[Text(row, "name")] = row.AsObject();
        }

        foreach (var row in Array(from["guests"]))
        {
            guests[row["vmid"]!.ToString()] = row.AsObject();
        }

        foreach (var row in Array(from["storages"]))
        {
            storages[Text(row, "id")] = row.AsObject();
        }
    }

    private void ApplyGuestMetrics(JsonNode? numbers)
    {
        if (numbers is null)
        {
            return;
        }

        (string Field, double Unit)[] columns =
        [
            ("cpu", 0.001),
            ("memory", Mebibyte),
            ("memoryHost", Mebibyte),
            ("disk", Mebibyte),
            ("netIn", 1),
            ("netOut", 1),
            ("diskRead", 1),
            ("diskWrite", 1),
        ];
        foreach (var (i, vmid) in Array(numbers["vmids"]).Index())
        {
            if (!_guests.TryGetValue(vmid.ToString(), out var guest))
            {
                _errors.Add($"received metrics for unknown guest {vmid}");
                continue;
            }

            foreach (var (field, unit) in columns)
            {
                var value = numbers[field]![i]!.GetValue<double>();
                guest[field] = value < 0 ? null : value * unit;
            }
        }
    }

    private static IEnumerable<JsonNode> Array(JsonNode? node) =>
        node is JsonArray array ? array.OfType<JsonNode>() : [];

    private static string Text(JsonNode row, string field) => row[field]?.ToString() ?? "";

    private static string MissingSuffix(JsonNode row) => row["missing"]?.GetValue<bool>() == true ? " missing" : "";
}
