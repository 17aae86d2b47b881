using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Jarvis.Proxmox;

/// <summary>Is notified of every request that reads or can change a guest's configuration, on the request's thread.</summary>
public interface IGuestConfigObserver
{
    /// <summary>Runs before the read is sent. The result is called with the configuration, if the read succeeds.</summary>
    Action<GuestConfig> BeginRead(int vmid, TimeProvider clock);

    /// <summary>Runs when the write has ended, with any outcome.</summary>
    void Invalidate(int vmid);
}

/// <summary>Recognizes the requests that an <see cref="IGuestConfigObserver"/> is notified of.</summary>
internal static partial class GuestConfigTraffic
{
    [GeneratedRegex(@"\A/nodes/[^/]+/(?:(?:qemu|lxc)/(?<vmid>[0-9]{1,9})/config|qemu/(?<vmid>[0-9]{1,9})/pending)\z")]
    private static partial Regex ReadPath { get; }

    [GeneratedRegex(@"\A/nodes/[^/]+/(?:qemu|lxc)/(?<vmid>[0-9]{1,9})(?:\z|/(?!agent|firewall|[a-z]+proxy))")]
    private static partial Regex WritePath { get; }

    public static int? FindReadGuest(ApiPath path) => GetVmid(ReadPath.Match(path.Value));

    public static int? FindWrittenGuest(ApiPath path) => GetVmid(WritePath.Match(path.Value));

    /// <summary>Returns the configuration with pending changes applied, or null for a response of another form.</summary>
    public static GuestConfig? ToConfig(object? response) =>
        response switch
        {
            IReadOnlyDictionary<string, JsonElement> settings => new(settings),
            JsonElement { ValueKind: JsonValueKind.Object } settings => GuestConfig.FromJson(settings),
            JsonElement { ValueKind: JsonValueKind.Array } rows => ApplyPending(rows),
            _ => null,
        };

    private static GuestConfig ApplyPending(JsonElement rows)
    {
        Dictionary<string, JsonElement> settings = [];
        foreach (var row in rows.EnumerateArray().Where(row => row.ValueKind is JsonValueKind.Object))
        {
            var isDeleted = row.TryGetProperty("delete", out var delete) && delete.ToString() is "1" or "2";
            var hasValue = row.TryGetProperty("pending", out var value) || row.TryGetProperty("value", out value);
            if (hasValue && !isDeleted && row.TryGetProperty("key", out var key))
            {
                settings[key.ToString()] = value;
            }
        }

        return new(settings);
    }

    private static int? GetVmid(Match match) =>
        match.Success ? int.Parse(match.Groups["vmid"].ValueSpan, CultureInfo.InvariantCulture) : null;
}
