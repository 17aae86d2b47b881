using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace Jarvis.Simulator.Engine;

/// <summary>A guest's configuration as Proxmox stores it: ordered keys, property strings, a digest, pending changes.</summary>
internal sealed class VirtualGuestConfig
{
    private readonly OrderedDictionary<string, string> values = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, string?> pending = new(StringComparer.Ordinal);
    private string? digest;

    public VirtualGuestConfig() { }

    private VirtualGuestConfig(VirtualGuestConfig other)
    {
        foreach (var (key, value) in other.values)
        {
            values[key] = value;
        }
    }

    public IReadOnlyDictionary<string, string> Values => values;

    /// <summary>Changes that wait for the next start; null deletes the key.</summary>
    public IReadOnlyDictionary<string, string?> Pending => pending;

    public string Digest =>
        digest ??= Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(Render())).AsSpan(0, 20));

    public string? this[string key]
    {
        get => values.GetValueOrDefault(key);
        set
        {
            digest = null;
            if (value is null)
            {
                values.Remove(key);
            }
            else
            {
                values[key] = value;
            }
        }
    }

    public int GetInt(string key, int defaultValue) =>
        double.TryParse(this[key], CultureInfo.InvariantCulture, out var n) ? (int)n : defaultValue;

    public bool GetFlag(string key) => this[key] is "1" or "yes" or "on" or "true";

    public void SetPending(string key, string? value)
    {
        digest = null;
        pending[key] = value;
    }

    public void Revert(string key)
    {
        digest = null;
        pending.Remove(key);
    }

    public void ApplyPending()
    {
        foreach (var (key, value) in pending)
        {
            Apply(key, value);
        }

        digest = null;
        pending.Clear();
    }

    /// <summary>Sets or removes a setting. A removed disk becomes unused, and an attached one is no longer unused.</summary>
    public void Apply(string key, string? value)
    {
        if (
            value is null
            && this[key] is { } old
            && VirtualGuestDisk.Parse(key, old) is { IsUnused: false, IsCdrom: false, IsHostPath: false } disk
        )
        {
            AddUnused(disk.Volume);
        }

        if (value is not null && VirtualGuestDisk.Parse(key, value) is { IsUnused: false } attached)
        {
            RemoveUnused(attached.Volume);
        }

        this[key] = value;
    }

    public void AddUnused(string volume) =>
        this[Enumerable.Range(0, values.Count + 1).Select(i => $"unused{i}").First(key => this[key] is null)] = volume;

    private void RemoveUnused(string volume)
    {
        if (Disks().FirstOrDefault(disk => disk.IsUnused && disk.Volume == volume) is { } unused)
        {
            this[unused.Slot] = null;
        }
    }

    /// <summary>The configuration with the pending changes applied.</summary>
    public IEnumerable<KeyValuePair<string, string>> Effective()
    {
        foreach (var (key, value) in values)
        {
            if (!pending.TryGetValue(key, out var next))
            {
                yield return new(key, value);
            }
            else if (next is not null)
            {
                yield return new(key, next);
            }
        }

        foreach (var (key, value) in pending)
        {
            if (value is not null && !values.ContainsKey(key))
            {
                yield return new(key, value);
            }
        }
    }

    public VirtualGuestConfig Copy() => new(this);

    /// <summary>Returns the snapshot's settings with the current notes. Volumes that the snapshot lacks become unused.</summary>
    public VirtualGuestConfig RollBackTo(VirtualGuestConfig snapshot)
    {
        var result = snapshot.Copy();
        result["description"] = this["description"];
        foreach (var unused in snapshot.Disks().Where(disk => disk.IsUnused))
        {
            result[unused.Slot] = null;
        }

        var volumes = Disks().Where(disk => !disk.IsCdrom && !disk.IsHostPath).Select(disk => disk.Volume);
        foreach (var volume in volumes.Except(result.Disks().Select(disk => disk.Volume)).ToList())
        {
            result.AddUnused(volume);
        }

        return result;
    }

    public IEnumerable<VirtualGuestDisk> Disks() =>
        values.Select(v => VirtualGuestDisk.Parse(v.Key, v.Value)).OfType<VirtualGuestDisk>();

    public string Render()
    {
        var text = new StringBuilder();
        foreach (var (key, value) in values)
        {
            text.Append(key).Append(": ").Append(value).Append('\n');
        }

        foreach (var (key, value) in pending)
        {
            text.Append("[PENDING] ").Append(key).Append(": ").Append(value ?? "(delete)").Append('\n');
        }

        return text.ToString();
    }
}
