using Jarvis.Proxmox.Wire;

namespace Jarvis.Server.Clusters.Queries.Hardware;

/// <summary>Describes Ceph's health by the checks that are not muted.</summary>
internal static class CephHealthChecks
{
    private const int MaxDetails = 5;

    public static ComponentHealth Evaluate(string status, IReadOnlyDictionary<string, CephCheck>? checks)
    {
        var active = checks?.Where(check => check.Value.Muted is not true).ToList() ?? [];
        var summaries = active.Select(check => check.Value.Summary?.Message ?? check.Key);
        return new(string.Join("; ", summaries), status, status is not "HEALTH_OK")
        {
            Messages =
            [
                .. from check in active
                from item in (check.Value.Detail ?? []).Take(MaxDetails).Append(check.Value.Summary)
                select $"{check.Key}: {item?.Message}",
            ],
        };
    }
}
