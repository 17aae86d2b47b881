using System.Globalization;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;

namespace Jarvis.Operations.Planning;

/// <summary>A file that a guest reads from a storage when it starts.</summary>
internal sealed record RequiredFile(string Key, string Volume, string Content, string Noun)
{
    public string Storage => Volume.Split(':')[0];
}

/// <summary>A guest's use of a resource mapping. <c>Type</c> is <c>usb</c> or <c>pci</c>.</summary>
internal sealed record MappedDevice(string Key, string Type, string Id);

/// <summary>A guest's settings, as the start code of Proxmox reads them.</summary>
internal sealed record GuestNeeds(bool IsVm, IReadOnlyDictionary<string, string> Settings)
{
    /// <summary>The node that has the guest now, if there is one.</summary>
    public string? Home { get; init; }

    /// <summary>The guest as it is on <see cref="Home"/>, if these settings are those of a changed copy.</summary>
    public GuestNeeds? Original { get; init; }

    /// <summary>False if the settings are a selection that leaves out the CPU.</summary>
    public bool IncludesCpu { get; init; } = true;

    public bool UsesKvm => IsVm && IncludesCpu && this["kvm"] != "0" && (this["arch"] ?? "x86_64") == "x86_64";

    public int Vcpus => (GetNumber("cores") ?? 1) * (GetNumber("sockets") ?? GetNumber("smp") ?? 1);

    public int? MemoryMib => GetNumber("memory", "current");

    public string? CpuType => GetOption("cpu", "cputype");

    /// <summary>Null if the VM takes the newest version of its node.</summary>
    public Version? MachineVersion => IsVm ? VersionText.Parse(GetOption("machine", "type")) : null;

    public IReadOnlyList<GuestVolume> Volumes => GuestVolume.From(Settings);

    public IEnumerable<(string Key, PropertyString Options)> Networks => GetNumbered("net", "model");

    public IEnumerable<MappedDevice> MappedDevices =>
        from device in GetNumbered("hostpci", "host").Concat(GetNumbered("usb", "host"))
        let id = device.Options["mapping"]
        where id is not null
        select new MappedDevice(device.Key, GuestDevice.GetKind(device.Key) == "usb" ? "usb" : "pci", id);

    /// <summary>The custom cloud-init files by part, such as <c>user</c>. Proxmox reads them only for a cloud-init drive.</summary>
    public IReadOnlyDictionary<string, string> CloudInitFiles =>
        PropertyString.Parse(Volumes.Any(volume => volume.IsCloudInit) ? this["cicustom"] ?? "" : "", "").Parts;

    public IEnumerable<RequiredFile> Files
    {
        get
        {
            foreach (var drive in Volumes.Where(v => v is { IsCdrom: true, IsCloudInit: false, Storage: not null }))
            {
                yield return new(drive.Slot, drive.Source, "iso", "ISO image");
            }

            if (this["hookscript"] is { } script)
            {
                yield return new("hookscript", script, "snippets", "hook script");
            }

            foreach (var volume in CloudInitFiles.Values)
            {
                yield return new("cicustom", volume, "snippets", "cloud-init file");
            }
        }
    }

    /// <summary>A container's <c>lxc.*</c> lines, which the API returns as a list of pairs.</summary>
    public IReadOnlyList<(string Key, string Value)> RawLines
    {
        get
        {
            if (this["lxc"] is not { } json || !json.StartsWith('['))
            {
                return [];
            }

            return
            [
                .. from pair in JsonElement.Parse(json).EnumerateArray()
                where pair.ValueKind is JsonValueKind.Array && pair.GetArrayLength() == 2
                select (pair[0].ToString(), pair[1].ToString()),
            ];
        }
    }

    public string? this[string key] => Settings.GetValueOrDefault(key);

    public static int? ParseNumber(string? text) =>
        int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <summary>Returns the option that a setting may write without its name.</summary>
    public string? GetOption(string key, string defaultKey) =>
        PropertyString.Parse(this[key] ?? "", defaultKey)[defaultKey];

    public int? GetNumber(string key, string defaultKey = "value") => ParseNumber(GetOption(key, defaultKey));

    /// <summary>Returns the settings of one kind, such as <c>net0</c> and <c>net1</c>.</summary>
    public IEnumerable<(string Key, PropertyString Options)> GetNumbered(string kind, string defaultKey) =>
        from setting in Settings.OrderBy(setting => setting.Key, StringComparer.Ordinal)
        where setting.Key != kind && GuestDevice.GetKind(setting.Key) == kind
        select (setting.Key, PropertyString.Parse(setting.Value, defaultKey));

    /// <summary>Returns the guest after an edit. A null value removes its key.</summary>
    public GuestNeeds With(IEnumerable<KeyValuePair<string, string?>> changes)
    {
        var settings = Settings.ToDictionary();
        foreach (var (key, value) in changes)
        {
            if (value is null)
            {
                settings.Remove(key);
            }
            else
            {
                settings[key] = value;
            }
        }

        return this with
        {
            Settings = settings,
        };
    }

    /// <summary>Removes the storage from the volumes that an operation brings to the node itself.</summary>
    public GuestNeeds WithPlacedVolumes(IEnumerable<GuestVolume> volumes) =>
        With(volumes.ToDictionary(volume => volume.Slot, string? (volume) => volume.Source.Split(':')[^1]));

    public GuestNeeds Without(IEnumerable<string> keys) =>
        this with
        {
            Settings = Settings.ExceptBy(keys, setting => setting.Key).ToDictionary(),
        };
}
