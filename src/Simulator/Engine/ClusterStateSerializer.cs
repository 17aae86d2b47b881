using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Jarvis.Simulator.Engine;

/// <summary>Writes the cluster's state in a form that can be compared between runs.</summary>
internal sealed class ClusterStateSerializer(VirtualCluster cluster)
{
    public CanonicalClusterState GetCanonicalState()
    {
        using var scope = cluster.Enter();
        var root = new JsonObject
        {
            ["cluster"] = cluster.Name,
            ["quorate"] = cluster.Quorum.IsQuorate,
            ["nodes"] = Map(
                cluster.Nodes.Values,
                n => n.Name,
                n => new JsonObject
                {
                    ["disks"] = Map(n.Disks, d => d.Device, d => d.IsMissing ? "gone" : d.Health),
                    ["member"] = n.IsMember,
                    ["power"] = n.Power.ToString(),
                    ["services"] = Map(n.Services, s => s.Name, s => s.State),
                    ["updates"] = n.Updates.Count,
                    ["zpools"] = Map(n.Zpools, z => z.Name, z => z.Health),
                }
            ),
            ["guests"] = Map(cluster.Guests.Values, g => VirtualGuest.FormatVmId(g.VmId), Describe),
            ["storages"] = Map(cluster.Storages.Values, s => s.Id, Describe),
            ["pools"] = Map(cluster.Pools.Values, p => p.Id, p => p.Comment),
            ["ha"] = Map(cluster.Ha.Resources.Values, h => h.Sid, h => $"{h.RequestedState}/{h.State}@{h.Node}"),
            ["backupJobs"] = Map(
                cluster.BackupJobs.All.Values,
                b => b.Id,
                b => $"{b.Schedule} {b.Storage} {(b.Enabled ? "on" : "off")} {string.Join(',', b.Guests)}"
            ),
            ["replication"] = Map(cluster.Replication.All.Values, r => r.Id, r => $"{r.Target} fails {r.FailCount}"),
            ["faults"] = new JsonArray([.. cluster.Faults.Active.Select(f => (JsonNode)$"{f.Kind} {f.Target}")]),
            ["tasks"] = new JsonArray([
                .. cluster
                    .Tasks.All.Where(t => t.Started >= cluster.Origin)
                    .Select(t =>
                        (JsonNode)$"{t.Upid.Node} {t.Upid.Type} {t.Upid.Id} {t.Upid.User} {t.ExitStatus ?? "running"}"
                    ),
            ]),
        };
        var json = Sorted(root).ToJsonString(new JsonSerializerOptions { WriteIndented = false });
        return new CanonicalClusterState(json, Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(json))));
    }

    private static JsonObject Describe(VirtualGuest guest) =>
        new()
        {
            ["config"] = Map(guest.Config.Values.Where(v => v.Key != "meta"), v => v.Key, v => v.Value),
            ["lock"] = guest.Lock,
            ["node"] = guest.Node,
            ["packages"] = guest.Packages.ToString(),
            ["pending"] = Map(guest.Config.Pending, v => v.Key, v => v.Value ?? ""),
            ["pool"] = guest.Pool,
            ["snapshots"] = new JsonArray([
                .. guest.Snapshots.Select(s => (JsonNode)$"{s.Parent}>{s.Name}{(s.WithMemory ? "+ram" : "")}"),
            ]),
            ["status"] = guest.QmpStatus,
            ["type"] = guest.TypeName,
        };

    // Backup names contain a timestamp, so only the number and order of backups are included.
    private static JsonObject Describe(VirtualStorage storage) =>
        new()
        {
            ["offline"] = string.Join(',', storage.OfflineOn.Order(StringComparer.Ordinal)),
            ["type"] = storage.Type,
            ["volumes"] = new JsonArray([
                .. storage.Volumes.Select(DescribeVolume).Order(StringComparer.Ordinal).Select(t => (JsonNode)t),
            ]),
        };

    private static string DescribeVolume(VirtualStorageVolume volume)
    {
        if (volume.Content != "backup")
        {
            return $"{volume.Node} {volume.VolId} {volume.Size}";
        }

        var protection = volume.Protected ? "protected" : "";
        return $"backup {volume.Node} {volume.Subtype}/{volume.VmId} {volume.Notes} {protection}";
    }

    private static JsonObject Map<T>(IEnumerable<T> items, Func<T, string> key, Func<T, JsonNode?> value) =>
        new(items.Select(i => new KeyValuePair<string, JsonNode?>(key(i), value(i))));

    private static JsonObject Sorted(JsonObject node) =>
        new(
            node.OrderBy(p => p.Key, StringComparer.Ordinal)
                .Select(p => new KeyValuePair<string, JsonNode?>(
                    p.Key,
                    p.Value is JsonObject inner ? Sorted(inner) : p.Value?.DeepClone()
                ))
        );
}
