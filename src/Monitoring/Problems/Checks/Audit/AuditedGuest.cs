using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>A guest with its configuration.</summary>
internal sealed class AuditedGuest(GuestView guest, ApiValue config)
{
    public GuestView Guest => guest;

    public IReadOnlyList<GuestVolume> Volumes => GuestVolume.From(Settings);

    public IEnumerable<GuestVolume> DataDisks => Volumes.Where(volume => volume.IsDataDisk);

    public IReadOnlyList<GuestDevice> Devices => GuestDevice.From(Settings);

    public IEnumerable<(string Key, ApiValue Value)> Networks =>
        config.Properties.Where(p => GuestDevice.GetKind(p.Key) is "net");

    private IEnumerable<KeyValuePair<string, string>> Settings =>
        config.Properties.Select(p => KeyValuePair.Create(p.Key, p.Value.Text));

    public ApiValue this[string key] => config[key];
}
