using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace Jarvis.Simulator.Engine.Guests;

/// <summary>A guest's configuration as Proxmox stores it: ordered keys, property strings, a digest, pending changes.</summary>
internal sealed class GuestConfig
{
    private readonly OrderedDictionary<string, string> values = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, string?> pending = new(StringComparer.Ordinal);
    private string? digest;

    public GuestConfig() { }

    private GuestConfig(GuestConfig other)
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
            this[key] = value;
        }

        digest = null;
        pending.Clear();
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

    public GuestConfig Copy() => new(this);

    public IEnumerable<GuestDisk> Disks() => values.Select(v => GuestDisk.Parse(v.Key, v.Value)).OfType<GuestDisk>();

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

/// <summary>One volume of a guest, parsed from its property string.</summary>
internal sealed record GuestDisk(string Slot, string Volume, long Size, string Options)
{
    private static readonly string[] SlotPrefixes =
    [
        "scsi",
        "virtio",
        "sata",
        "ide",
        "efidisk",
        "tpmstate",
        "rootfs",
        "mp",
        "unused",
    ];

    public string Storage =>
        !IsHostPath && Volume.Contains(':', StringComparison.Ordinal)
            ? Volume[..Volume.IndexOf(':', StringComparison.Ordinal)]
            : "";
    public bool IsCdrom => Options.Contains("media=cdrom", StringComparison.Ordinal);

    /// <summary>The cloud-init drive that Proxmox generates.</summary>
    public bool IsCloudInit => Volume.Contains("-cloudinit", StringComparison.Ordinal);
    public bool IsRoot => Slot is "rootfs" || Slot.EndsWith('0');

    /// <summary>A bind mount, or a device or file of the node.</summary>
    public bool IsHostPath => Volume.StartsWith('/');

    /// <summary>A host path that is not marked as shared, or the node's physical CD drive.</summary>
    public bool IsBoundToNode => (IsHostPath && !HasOption("shared=1")) || Volume == "cdrom";

    public bool HasOption(string option) => Options.Split(',').Contains(option);

    public static bool IsSlot(string key) =>
        key == "rootfs"
        || SlotPrefixes.Any(p =>
            key.StartsWith(p, StringComparison.Ordinal)
            && key.Length > p.Length
            && key[p.Length..].All(char.IsAsciiDigit)
        );

    public static GuestDisk? Parse(string key, string value)
    {
        if (!IsSlot(key))
        {
            return null;
        }

        var parts = value.Split(',');
        var size = parts.FirstOrDefault(p => p.StartsWith("size=", StringComparison.Ordinal));
        var options = parts.Skip(1).Where(p => p != size);
        return new GuestDisk(
            key,
            parts[0].Replace("file=", "", StringComparison.Ordinal).Replace("volume=", "", StringComparison.Ordinal),
            size is null ? 0 : ParseSize(size[5..]) ?? 0,
            string.Join(',', options)
        );
    }

    public string PropertyString =>
        Volume
        + (Options.Length > 0 ? "," + Options : "")
        + (Size > 0 ? ",size=" + ByteSizes.FormatWithSuffix(Size) : "");

    public static long? ParseSize(string text)
    {
        if (text.Length == 0)
        {
            return null;
        }

        var unit = char.ToUpperInvariant(text[^1]) switch
        {
            'K' => 1L << 10,
            'M' => 1L << 20,
            'G' => 1L << 30,
            'T' => 1L << 40,
            _ => 0,
        };
        var digits = unit == 0 ? text : text[..^1];
        return double.TryParse(digits, CultureInfo.InvariantCulture, out var n) && n >= 0 && n < 1e9
            ? (long)(n * Math.Max(1, unit))
            : null;
    }
}

/// <summary>Size constants and Proxmox's size formats.</summary>
internal static class ByteSizes
{
    public const long MiB = 1L << 20;
    public const long GiB = 1L << 30;

    public static string FormatWithSuffix(long size) =>
        size switch
        {
            _ when size % GiB == 0 => string.Create(CultureInfo.InvariantCulture, $"{size / GiB}G"),
            _ when size % MiB == 0 => string.Create(CultureInfo.InvariantCulture, $"{size / MiB}M"),
            _ => string.Create(CultureInfo.InvariantCulture, $"{size / 1024}K"),
        };

    public static string FormatReadable(double size) =>
        size switch
        {
            >= GiB => string.Create(CultureInfo.InvariantCulture, $"{size / GiB:F1} GiB"),
            >= MiB => string.Create(CultureInfo.InvariantCulture, $"{size / MiB:F1} MiB"),
            _ => string.Create(CultureInfo.InvariantCulture, $"{size / 1024:F1} KiB"),
        };
}
