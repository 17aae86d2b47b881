using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using GuestConfig = Jarvis.Proxmox.GuestConfig;
using GuestType = Jarvis.Proxmox.GuestType;

namespace Jarvis.Server.Operations.Provisioning;

/// <summary>A setting of <c>update_guest</c>, named like its argument.</summary>
public enum GuestSetting
{
    Cores,
    Sockets,
    MemoryMib,
    BalloonMib,
    SwapMib,
    Name,
    Tags,
    Description,
    Onboot,
}

/// <summary>Compares requested settings with a guest's configuration, and works out the call that sets them back.</summary>
internal sealed class SettingChanges
{
    /// <summary>Proxmox's default. A container's memory cannot be unset.</summary>
    private const int DefaultMemoryMib = 512;
    private const int MaxShownLength = 120;

    private readonly GuestHandle _handle;
    private readonly List<Row> _rows;

    /// <exception cref="WrongStateException">A setting cannot be unset.</exception>
    public SettingChanges(GuestHandle handle, GuestConfig config, GuestChange change, IReadOnlyList<GuestSetting> unset)
    {
        _handle = handle;
        var isVm = handle.Type is GuestType.Qemu;
        var memory = config.MemoryMib ?? (isVm ? null : DefaultMemoryMib);
        var tags = config.Tags.Count == 0 ? null : ToArray(config.Tags);
        var newTags = change.Tags is null
            ? null
            : ToArray(change.Tags.Split(';', StringSplitOptions.RemoveEmptyEntries));
        var notes = config.Description?.TrimEnd('\n') is { Length: > 0 } text ? text : null;
        bool? onBoot = config["onboot"] is null ? null : config.OnBoot;
        Row[] rows =
        [
            new(GuestSetting.Cores, "cores", "cores", config.Cores, change.Cores),
            new(GuestSetting.Sockets, "sockets", "sockets", config.Sockets, change.Sockets) { Default = "1" },
            new(GuestSetting.MemoryMib, "memory", "memory (MiB)", memory, change.MemoryMib),
            new(GuestSetting.SwapMib, "swap", "swap (MiB)", config.SwapMib, change.SwapMib),
            new(GuestSetting.BalloonMib, "balloon", "balloon (MiB)", config.BalloonMib, change.BalloonMib),
            new(GuestSetting.Name, isVm ? "name" : "hostname", "name", config.Name, change.Name),
            new(GuestSetting.Tags, "tags", "tags", tags, newTags) { Default = "" },
            new(GuestSetting.Description, "description", "description", notes, change.Description?.TrimEnd('\n'))
            {
                Default = "",
            },
            new(GuestSetting.Onboot, "onboot", "start at boot", onBoot, change.OnBoot) { Default = "no" },
        ];
        if (Array.Find(rows, row => row.After is not null && unset.Contains(row.Setting)) is { } conflict)
        {
            throw new WrongStateException($"Cannot both set and unset {conflict.Label}.", "unset");
        }

        if (!isVm && unset.Contains(GuestSetting.MemoryMib))
        {
            throw new WrongStateException("A container's memory cannot be unset. Specify a size instead.", "unset");
        }

        _rows =
        [
            .. rows.Where(row => row.After is not null || (row.Before is not null && unset.Contains(row.Setting))),
        ];
    }

    /// <summary>The configuration keys that the request sets or removes.</summary>
    public IReadOnlyList<string> Keys => [.. _rows.Select(row => row.Key)];

    /// <summary>The keys whose value is not the requested one. Proxmox does not keep the white space of notes exactly.</summary>
    public IReadOnlyList<string> DifferingKeys =>
        [
            .. ChangedRows
                .Where(row =>
                    row.After is null
                    || RemoveWhiteSpace(row.Format(row.Before)) != RemoveWhiteSpace(row.Format(row.After))
                )
                .Select(row => row.Key),
        ];

    public IReadOnlyList<string> DeletedKeys => [.. _rows.Where(row => row.After is null).Select(row => row.Key)];

    public IReadOnlyList<Change> Changes =>
        [
            .. ChangedRows.Select(row => new Change(
                row.Label,
                Redact(row.Format(row.Before)),
                row.Format(row.After) ?? "default"
            )),
        ];

    public bool MayNeedRestart =>
        ChangedRows.Any(row => row.Setting is GuestSetting.Cores or GuestSetting.Sockets or GuestSetting.MemoryMib);

    /// <summary>The previous values, such as "cores: 2; tags: not set".</summary>
    public string Previous =>
        string.Join(
            "; ",
            ChangedRows.Select(row =>
                $"{row.Label}: {(row.Before is null ? "not set" : Shorten(Redact(row.Format(row.Before))!))}"
            )
        );

    private IEnumerable<Row> ChangedRows =>
        _rows.Where(row => row.After is null || row.Format(row.Before) != row.Format(row.After));

    public UndoCall CreateUndo()
    {
        JsonObject arguments = [];
        JsonArray unset = [];
        foreach (var row in ChangedRows)
        {
            var argument = JsonNamingPolicy.SnakeCaseLower.ConvertName(row.Setting.ToString());
            if (row.Before is null)
            {
                unset.Add((JsonNode)argument);
            }
            else
            {
                arguments[argument] = row.Before.DeepClone();
            }
        }

        if (unset.Count > 0)
        {
            arguments["unset"] = unset;
        }

        return UndoCall.Create("update_guest", _handle, arguments);
    }

    private static JsonArray ToArray(IEnumerable<string> tags) => [.. tags.Select(tag => (JsonNode)tag)];

    private static string RemoveWhiteSpace(string? text) =>
        string.Concat((text ?? "").Where(c => !char.IsWhiteSpace(c)));

    private static string? Redact(string? text) => text is null ? null : SecretRedactor.Default.RedactNotes(text);

    private static string Shorten(string text) =>
        text.EnumerateRunes().Count() <= MaxShownLength
            ? text
            : $"{string.Concat(text.EnumerateRunes().Take(MaxShownLength))}…";

    /// <summary>The values are those of the tool's argument. Null means that the setting is not set.</summary>
    private sealed record Row(GuestSetting Setting, string Key, string Label, JsonNode? Before, JsonNode? After)
    {
        /// <summary>The text of the value that applies while the setting is not set, if there is a fixed one.</summary>
        public string? Default { get; init; }

        public string? Format(JsonNode? value) =>
            value?.GetValueKind() switch
            {
                null => Default,
                JsonValueKind.True => "yes",
                JsonValueKind.False => "no",
                JsonValueKind.Array => string.Join(
                    ' ',
                    value.AsArray().Select(tag => $"{tag}").Order(StringComparer.Ordinal)
                ),
                _ => value.ToString(),
            };
    }
}
