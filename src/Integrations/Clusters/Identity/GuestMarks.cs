using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace Jarvis.Integrations.Clusters;

internal enum MarkMatch
{
    Same,
    Unknown,
    Different,
}

/// <summary>The settings that tell a guest from another one with its VMID. Its backups contain them too.</summary>
/// <param name="Hash">The identity of a guest that is first seen with these settings.</param>
/// <param name="Uuid">A VM's firmware UUID, or the uid that a container was created with.</param>
/// <param name="CreatedAt">In Unix seconds. A clone keeps the time of its source.</param>
/// <param name="MacAddresses">In upper case, the current ones first.</param>
/// <param name="Name">The name or host name.</param>
internal sealed record GuestMarks(
    string Hash,
    string? Uuid,
    long? CreatedAt,
    IReadOnlyList<string> MacAddresses,
    string? Name
)
{
    private const int MaxMacAddresses = 40;

    /// <summary>
    /// A VM has a firmware UUID and a creation time; its vmgenid changes with every rollback. A container that was created
    /// with a uid is known by that. An older one gets its uid at some later edit, so its MAC addresses are used.
    /// </summary>
    public static GuestMarks From(IReadOnlyDictionary<string, string> settings)
    {
        var created = GetField("meta", "ctime=");
        var firmware = GetField("smbios1", "uuid=");
        var uid =
            created is not null && firmware is null && settings.ContainsKey("rootfs") ? GetField("meta", "uid=") : null;
        var networks = settings
            .Keys.Where(key => key.StartsWith("net", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal)
            .ToList();
        var identity = uid ?? $"{firmware}{created}";
        if (identity.Length == 0)
        {
            identity = networks.Select(key => GetField(key, "hwaddr=")).FirstOrDefault(address => address is not null)
                ?? string.Join('|', Get("name"), Get("hostname"), Get("ostype"));
        }

        return new(
            CreateHash(identity),
            (uid ?? firmware)?.ToUpperInvariant(),
            long.TryParse(created?["ctime=".Length..], CultureInfo.InvariantCulture, out var time) ? time : null,
            [.. networks.SelectMany(key => settings[key].ToUpperInvariant().Split(',', '=')).Where(IsMacAddress)],
            Get("name") ?? Get("hostname")
        );

        string? Get(string key) => settings.GetValueOrDefault(key);

        string? GetField(string key, string prefix) =>
            Get(key)?.Split(',').FirstOrDefault(field => field.StartsWith(prefix, StringComparison.Ordinal));
    }

    public static string CreateHash(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text.ToUpperInvariant())));

    /// <summary>Compares two guests of one type. A restore with new addresses, or an edit, can leave the answer open.</summary>
    public MarkMatch Compare(GuestMarks other)
    {
        if (Hash == other.Hash || (Uuid is not null && Uuid == other.Uuid))
        {
            return MarkMatch.Same;
        }

        if (CreatedAt is not null && other.CreatedAt is not null && CreatedAt != other.CreatedAt)
        {
            return MarkMatch.Different;
        }

        if (SharesMacAddress(other))
        {
            return MarkMatch.Same;
        }

        return Name == other.Name ? MarkMatch.Unknown : MarkMatch.Different;
    }

    public bool SharesMacAddress(GuestMarks other) => MacAddresses.Intersect(other.MacAddresses).Any();

    /// <summary>Whether these marks need no update for a new reading of their guest.</summary>
    public bool Covers(GuestMarks read) =>
        Hash == read.Hash && Uuid == read.Uuid && Name == read.Name && read.MacAddresses.All(MacAddresses.Contains);

    /// <summary>Adds the addresses that the guest had before an edit, by which its older backups are known.</summary>
    public GuestMarks WithEarlier(GuestMarks? earlier) =>
        this with
        {
            MacAddresses = [.. MacAddresses.Union(earlier?.MacAddresses ?? []).Take(MaxMacAddresses)],
        };

    private static bool IsMacAddress(string text) => text.Length == 17 && text.Count(c => c == ':') == 5;
}
