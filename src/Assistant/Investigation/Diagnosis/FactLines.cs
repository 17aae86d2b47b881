using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Investigation;

/// <summary>Writes the facts of a fault as the lines that the checks of known errors match. Their forms are documented.</summary>
internal static class FactLines
{
    public static List<string> Create(FaultCase fault)
    {
        if (fault.Guest is not { } guest)
        {
            return [];
        }

        var volumes = GuestVolume.From(guest.Config).Where(volume => !volume.IsUnused).ToList();
        var paths = volumes.FindAll(volume => volume.IsHostPath);
        var untested = paths
            .Where(p => !guest.HostPaths.ContainsKey(p.Source))
            .Select(p => $"{p.Source} ({p.Slot})")
            .ToList();
        var storages = fault.NodeStorages.Where(storage => guest.Storages.Contains(storage.Name)).ToList();
        var formerNode = FencingRule.FindFormerNode(fault);
        return
        [
            .. guest.Config.Select(setting => $"config {setting.Key}: {setting.Value}"),
            .. paths
                .Where(p => !guest.HostPaths.GetValueOrDefault(p.Source, true))
                .Select(p => $"missing path {p.Slot}: {p.Source}"),
            .. untested.Count == 0 ? [] : (string[])[$"untested paths: {string.Join(", ", untested)}"],
            .. guest.VolumesElsewhere.Select(volume => $"volume {volume.Key} is on {volume.Value}"),
            .. from volume in volumes
            where
                formerNode is not null
                && volume.IsDisk
                && storages.Exists(s => s.Name == volume.Storage && s.Node is not null)
            select $"moved by HA from {formerNode} with the local volume {volume.Source}",
            .. from storage in storages
            let state = (storage.Available, SpaceRules.IsFull(fault, storage)) switch
            {
                (false, _) => "not active",
                (_, true) => "full",
                (true, _) => "active",
                _ => "unknown",
            }
            select $"storage {storage.Name}: {storage.Type}, {state}",
        ];
    }
}
