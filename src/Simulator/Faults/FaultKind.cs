using System.Globalization;
using Jarvis.Simulator.Engine;

namespace Jarvis.Simulator.Faults;

/// <summary>A kind of fault, with its target type and parameter names. The rows are in <c>fault-kinds.tsv</c>.</summary>
internal sealed record FaultKind(string Name, string TargetType, string[] Parameters)
{
    public static readonly IReadOnlyList<FaultKind> All = [.. ReadAll()];

    public static double GetNumber(Fault fault, string name, double defaultValue) =>
        fault.Parameters.TryGetValue(name, out var text)
            ? double.Parse(text, CultureInfo.InvariantCulture)
            : defaultValue;

    public static void Validate(
        VirtualCluster cluster,
        string kind,
        string target,
        IReadOnlyDictionary<string, string> parameters
    )
    {
        var faultKind = All.FirstOrDefault(k => k.Name == kind)
            ?? throw new ArgumentException(
                $"unknown fault '{kind}'; valid faults: {string.Join(", ", All.Select(k => k.Name))}",
                nameof(kind)
            );
        foreach (var (name, value) in parameters)
        {
            if (!faultKind.Parameters.Contains(name))
            {
                throw new ArgumentException(
                    faultKind.Parameters.Length == 0
                        ? $"{kind} takes no parameters"
                        : $"{kind} takes {string.Join(", ", faultKind.Parameters)}, not '{name}'",
                    nameof(parameters)
                );
            }

            ValidateValue(cluster, kind, target, name, value);
        }

        ValidateTarget(cluster, faultKind, target);
    }

    private static IEnumerable<FaultKind> ReadAll()
    {
        using var reader = new StreamReader(typeof(FaultKind).Assembly.GetManifestResourceStream("fault-kinds.tsv")!);
        return reader
            .ReadToEnd()
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Skip(1)
            .Select(line => line.Split('\t'))
            .Select(row => new FaultKind(row[0], row[1], row[2].Split(' ', StringSplitOptions.RemoveEmptyEntries)));
    }

    private static void ValidateTarget(VirtualCluster cluster, FaultKind kind, string target)
    {
        var nodes = string.Join(", ", cluster.Nodes.Keys);
        var isValid = kind.TargetType switch
        {
            "guest" => FindGuest(cluster, target) is not null,
            "guest or *" => target == "*" || FindGuest(cluster, target) is not null,
            "node" => cluster.Nodes.ContainsKey(target),
            "node or *" => target == "*" || cluster.Nodes.ContainsKey(target),
            "nodes" => target.Split(',').All(cluster.Nodes.ContainsKey),
            "storage" => cluster.Storages.ContainsKey(target),
            "cluster" => target is "" or "cluster" or "*",
            _ => target == "*" || target.Contains('!', StringComparison.Ordinal),
        };
        if (isValid)
        {
            return;
        }

        throw new ArgumentException(
            $"{kind.Name} cannot target '{target}'; valid targets: "
                + kind.TargetType switch
                {
                    "guest" => "the vmid of a guest",
                    "guest or *" => "the vmid of a guest or *",
                    "node" => nodes,
                    "node or *" => nodes + " or *",
                    "nodes" => "a comma-separated list of nodes: " + nodes,
                    "storage" => string.Join(", ", cluster.Storages.Keys),
                    "cluster" => "cluster",
                    _ => "a token user@realm!name or *",
                },
            nameof(target)
        );
    }

    internal static VirtualGuest? FindGuest(VirtualCluster cluster, string target) =>
        int.TryParse(target, NumberStyles.None, null, out var vmid) ? cluster.FindGuest(vmid) : null;

    private static void ValidateValue(VirtualCluster cluster, string kind, string target, string name, string value)
    {
        var (isValid, expected) = name switch
        {
            "seconds" => (IsInRange(value, kind == "clock-jump" ? -1e7 : 0, 1e7), "a number of seconds"),
            "app" => (
                FindGuest(cluster, target)?.Apps.Any(app => app.Name == value) is true,
                $"an app of the guest ({string.Join(", ", FindGuest(cluster, target)?.Apps.Select(app => app.Name) ?? [])})"
            ),
            "runtime" or "recharge" => (IsInRange(value, 1, 1e6), "a number of seconds from 1 to 1000000"),
            "celsius" => (IsInRange(value, 1, 140), "a number from 1 to 140"),
            "charge" => (IsInRange(value, 0, 100), "a number from 0 to 100"),
            "reason" => (value is "stale" or "driver" or "closed" or "silent", "stale, driver, closed or silent"),
            "code" => (IsInRange(value, 0, 255), "a number from 0 to 255"),
            "persistent" => (value is "true" or "false", "true or false"),
            "gib-per-hour" => (IsInRange(value, 0, 1e6), "a number from 0 to 1000000"),
            "to-percent" => (IsInRange(value, 0, 100), "a number from 0 to 100"),
            "cpu" or "memory" or "root" or "arc" => (IsInRange(value, 0, 100), "a number from 0 to 100"),
            "bytes" => (IsInRange(value, 1, 1e15), "a number of bytes"),
            "load" => (IsInRange(value, 0, 1e5), "a number from 0 to 100000"),
            "days" => (IsInRange(value, -3650, 3650), "a number of days"),
            "probability" => (IsInRange(value, 0, 1), "a number from 0 to 1"),
            "nth" => (
                int.TryParse(value, NumberStyles.None, null, out var interval) && interval is >= 1 and <= 1_000_000,
                "a whole number from 1 to 1000000"
            ),
            "status" => (IsInRange(value, 400, 599), "a status from 400 to 599"),
            "node" => (cluster.Nodes.ContainsKey(value), string.Join(", ", cluster.Nodes.Keys)),
            "mode" => (
                value is "failed" or "pending" or "gone" or "worn" or "disabled",
                "failed, pending, gone, worn or disabled"
            ),
            "state" => (
                value is "io-error" or "internal-error" or "guest-panicked" or "watchdog" or "suspended",
                "io-error, internal-error, guest-panicked, watchdog or suspended"
            ),
            "checksum" or "data" => (IsInRange(value, 0, 1e6), "a number from 0 to 1000000"),
            "vmid" => (IsInRange(value, 100, 999_999_999), "a number from 100 to 999999999"),
            "type" => (value is "qemu" or "lxc", "qemu or lxc"),
            "ages" => (
                value.Length <= 1000
                    && value.Split(',', StringSplitOptions.RemoveEmptyEntries).All(age => IsInRange(age, 0, 3650)),
                "a comma-separated list of days from 0 to 3650"
            ),
            "verification" => (value is "ok" or "failed", "ok or failed"),
            "certificate" => (value is "custom" or "acme" or "cluster", "custom, acme or cluster"),
            "health" => (value is "HEALTH_WARN" or "HEALTH_ERR", "HEALTH_WARN or HEALTH_ERR"),
            "lock" => (
                value
                    is "backup"
                        or "clone"
                        or "create"
                        or "migrate"
                        or "rollback"
                        or "snapshot"
                        or "snapshot-delete"
                        or "suspending"
                        or "suspended"
                        or "disk"
                        or "fstrim"
                        or "mounted",
                "backup, clone, create, migrate, rollback, snapshot, snapshot-delete, suspending, suspended, disk, fstrim, mounted"
            ),
            "service" => (
                cluster.Nodes.TryGetValue(target, out var serviceNode)
                    && serviceNode.Services.Exists(s => s.Name == value),
                cluster.Nodes.TryGetValue(target, out var serviceListNode)
                    ? string.Join(", ", serviceListNode.Services.Select(s => s.Name))
                    : "a service of the node"
            ),
            "disk" => (
                cluster.Nodes.TryGetValue(target, out var diskNode) && diskNode.Disks.Exists(d => d.Device == value),
                cluster.Nodes.TryGetValue(target, out var diskListNode)
                    ? string.Join(", ", diskListNode.Disks.Select(d => d.Device))
                    : "a disk of the node"
            ),
            "pool" => (
                cluster.Nodes.TryGetValue(target, out var poolNode) && poolNode.Zpools.Exists(z => z.Name == value),
                cluster.Nodes.TryGetValue(target, out var poolListNode)
                    ? string.Join(", ", poolListNode.Zpools.Select(z => z.Name))
                    : "a pool of the node"
            ),
            _ => (value.Length is > 0 and <= 200, "a string of 1 to 200 characters"),
        };
        if (!isValid)
        {
            throw new ArgumentException($"{kind}: {name} must be {expected}, not '{value}'", name);
        }
    }

    private static bool IsInRange(string text, double min, double max) =>
        double.TryParse(text, CultureInfo.InvariantCulture, out var n) && n >= min && n <= max;
}
