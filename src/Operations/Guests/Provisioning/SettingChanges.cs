using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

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
    CpuType,
    OsType,
    ScsiController,
    Agent,
    Kvm,
    BootOrder,
    StartOrder,
    StartupDelayS,
    ShutdownTimeoutS,
}

/// <summary>Compares requested settings with a guest's configuration, and works out the call that sets them back.</summary>
internal sealed class SettingChanges
{
    /// <summary>Proxmox's default. A container's memory cannot be unset.</summary>
    private const int DefaultMemoryMib = 512;
    private const int MaxShownLength = 120;

    private readonly GuestHandle _handle;
    private readonly GuestConfigChange _change;
    private readonly SystemSettings _system;
    private readonly IReadOnlyList<GuestSetting> _unset;
    private readonly List<Row> _rows;

    /// <summary>The new value of each key that <see cref="GuestConfigChange"/> has no property for. Empty removes the key.</summary>
    private readonly Dictionary<string, string> _systemValues = new(StringComparer.Ordinal);

    /// <exception cref="WrongStateException">A setting cannot be unset.</exception>
    public SettingChanges(
        GuestHandle handle,
        GuestConfig config,
        GuestConfigChange change,
        SystemSettings system,
        IReadOnlyList<GuestSetting> unset
    )
    {
        _handle = handle;
        _change = change;
        _system = system;
        _unset = unset;
        var isVm = handle.Type is ApiGuestType.Qemu;
        var memory = config.MemoryMib ?? (isVm ? null : DefaultMemoryMib);
        var tags = config.Tags.Count == 0 ? null : ToArray(config.Tags);
        var newTags = change.Tags is null
            ? null
            : ToArray(change.Tags.Split(';', StringSplitOptions.RemoveEmptyEntries));
        var notes = config.Description?.TrimEnd('\n') is { Length: > 0 } trimmed ? trimmed : null;
        bool? onBoot = config["onboot"] is null ? null : config.OnBoot;
        Row[] rows =
        [
            new(GuestSetting.Cores, "cores", "cores", config.Cores, change.Cores),
            new(GuestSetting.Sockets, "sockets", "sockets", config.Sockets, change.Sockets) { Default = "1" },
            new(GuestSetting.MemoryMib, "memory", "memory", memory, change.MemoryMib) { IsSize = true },
            new(GuestSetting.SwapMib, "swap", "swap", config.SwapMib, change.SwapMib) { IsSize = true },
            new(GuestSetting.BalloonMib, "balloon", "minimum memory", config.BalloonMib, change.BalloonMib)
            {
                IsSize = true,
            },
            new(GuestSetting.Name, isVm ? "name" : "hostname", "name", config.Name, change.Name),
            new(GuestSetting.Tags, "tags", "tags", tags, newTags) { Default = "" },
            new(GuestSetting.Description, "description", "description", notes, change.Description?.TrimEnd('\n'))
            {
                Default = "",
            },
            new(GuestSetting.Onboot, "onboot", "start at boot", onBoot, change.OnBoot) { Default = "no" },
            .. CreateSystemRows(config, system).Where(row => isVm || row.Key == "startup"),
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
        foreach (var row in _rows.Where(row => row.IsSystem))
        {
            var text = _systemValues.GetValueOrDefault(row.Key) ?? config[row.Key];
            // Proxmox also accepts a start order without its name.
            var isUnnamedOrder = row.Key == "startup" && text is [>= '0' and <= '9', ..];
            _systemValues[row.Key] = row.Apply(isUnnamedOrder ? $"order={text}" : text);
        }
    }

    /// <summary>The configuration keys that the request sets or removes.</summary>
    public IReadOnlyList<string> Keys => [.. _rows.Select(row => row.Key).Distinct()];

    public IReadOnlyList<string> DeletedKeys =>
        [
            .. _rows.Where(row => row.After is null && !row.IsSystem).Select(row => row.Key),
            .. _systemValues.Where(setting => setting.Value.Length == 0).Select(setting => setting.Key),
        ];

    /// <summary>The values to send for <see cref="SystemSettings"/>, with the options that the request leaves alone.</summary>
    public IReadOnlyDictionary<string, string> SystemValues =>
        _systemValues.Where(setting => setting.Value.Length > 0).ToDictionary();

    /// <summary>The new value of each key that changes. Null removes the key.</summary>
    public IReadOnlyDictionary<string, string?> NewValues =>
        ChangedRows
            .DistinctBy(row => row.Key)
            .ToDictionary(
                row => row.Key,
                row => row.IsSystem ? SystemValues.GetValueOrDefault(row.Key) : row.After?.ToString()
            );

    public IReadOnlyList<Change> Changes => [.. ChangedRows.Select(ToChange)];

    /// <summary>The changes in a sentence, such as "memory from 8 to 12 GiB, tags".</summary>
    public string Summary =>
        string.Join(
            ", ",
            ChangedRows.Zip(Changes, (row, change) =>
                row.Setting is GuestSetting.Description or GuestSetting.Tags
                    ? row.Label
                    : $"{row.Label} from {change.Before ?? "default"} to {change.After}"
            )
        );

    public bool ChangesTags => ChangedRows.Any(row => row.Setting is GuestSetting.Tags);

    public bool MayNeedRestart =>
        ChangedRows.Any(row => row.Key is "cores" or "sockets" or "memory" || (row.IsSystem && row.Key != "startup"));

    /// <summary>The previous values, such as "cores: 2; tags: not set".</summary>
    public string Previous =>
        string.Join(
            "; ",
            ChangedRows.Select(row =>
                $"{row.Label}: {(row.Before is null ? "not set" : ShortText.Truncate(Redact(row.Format(row.Before))!, MaxShownLength))}"
            )
        );

    private IEnumerable<Row> ChangedRows =>
        _rows.Where(row => row.After is null || row.Format(row.Before) != row.Format(row.After));

    /// <summary>
    /// Returns the keys that do not have the requested value in a later configuration. Proxmox does not keep the white
    /// space of notes exactly.
    /// </summary>
    public IReadOnlyList<string> FindDifferingKeys(GuestConfig config)
    {
        var remaining = new SettingChanges(_handle, config, _change, _system, _unset);
        return
        [
            .. remaining
                .ChangedRows.Where(row =>
                    (row.After is null && (row.Option is null || row.Format(row.Before) != row.Default))
                    || RemoveWhiteSpace(row.Format(row.Before)) != RemoveWhiteSpace(row.Format(row.After))
                )
                .Select(row => row.Key),
        ];
    }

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

    private static Row[] CreateSystemRows(GuestConfig config, SystemSettings system)
    {
        var startup = PropertyString.Parse(config["startup"] ?? "", "order");
        var cpuType = PropertyString.Parse(config["cpu"] ?? "", "cputype")["cputype"];
        var agent = PropertyString.Parse(config["agent"] ?? "", "enabled")["enabled"];
        var order = BootOrder.Read(config) is { Count: > 0 } devices ? ToArray(devices) : null;
        var newOrder = system.BootOrder is null ? null : ToArray(system.BootOrder);
        return
        [
            new(GuestSetting.CpuType, "cpu", "CPU type", cpuType, system.CpuType)
            {
                Option = "cputype",
                Default = "kvm64",
                DefaultKeyValue = "kvm64",
            },
            new(GuestSetting.OsType, "ostype", "OS type", config.OsType, system.OsType),
            new(GuestSetting.ScsiController, "scsihw", "SCSI controller", config["scsihw"], system.ScsiController)
            {
                Default = "lsi",
            },
            new(GuestSetting.Agent, "agent", "guest agent", ParseFlag(agent), system.Agent)
            {
                Option = "enabled",
                Default = "no",
                DefaultKeyValue = "0",
            },
            new(GuestSetting.Kvm, "kvm", "KVM", ParseFlag(config["kvm"]), system.Kvm) { Default = "yes" },
            new(GuestSetting.BootOrder, "boot", "boot order", order, newOrder),
            new(GuestSetting.StartOrder, "startup", "start order", ParseNumber(startup["order"]), system.StartOrder)
            {
                Option = "order",
            },
            new(
                GuestSetting.StartupDelayS,
                "startup",
                "startup delay (s)",
                ParseNumber(startup["up"]),
                system.StartupDelayS
            )
            {
                Option = "up",
            },
            new(
                GuestSetting.ShutdownTimeoutS,
                "startup",
                "shutdown timeout (s)",
                ParseNumber(startup["down"]),
                system.ShutdownTimeoutS
            )
            {
                Option = "down",
            },
        ];
    }

    private static Change ToChange(Row row)
    {
        var label = char.ToUpperInvariant(row.Label[0]) + row.Label[1..];
        if (row is { IsSize: true, Before: { } beforeMib, After: { } afterMib })
        {
            return SettingText.CreateSizeChange(label, beforeMib.GetValue<int>(), afterMib.GetValue<int>());
        }

        return new(label, Redact(row.Format(row.Before)), row.Format(row.After) ?? "default")
        {
            IsUntrusted = row.Setting is GuestSetting.Description,
        };
    }

    private static bool? ParseFlag(string? text) => text is null ? null : text is "1" or "on" or "yes" or "true";

    private static int? ParseNumber(string? text) =>
        int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static JsonArray ToArray(IEnumerable<string> tags) => [.. tags.Select(tag => (JsonNode)tag)];

    private static string RemoveWhiteSpace(string? text) =>
        string.Concat((text ?? "").Where(c => !char.IsWhiteSpace(c)));

    private static string? Redact(string? text) => text is null ? null : SecretRedactor.Default.RedactNotes(text);

    /// <summary>The values are those of the tool's argument. Null means that the setting is not set.</summary>
    private sealed record Row(GuestSetting Setting, string Key, string Label, JsonNode? Before, JsonNode? After)
    {
        /// <summary>The text of the value that applies while the setting is not set, if there is a fixed one.</summary>
        public string? Default { get; init; }

        public bool IsSize { get; init; }

        /// <summary>The option that holds the setting, if the key's value is a property string.</summary>
        public string? Option { get; init; }

        /// <summary>For the option that is written without its name, and that other options require: its default.</summary>
        public string? DefaultKeyValue { get; init; }

        public bool IsSystem => Setting >= GuestSetting.CpuType;

        /// <summary>Returns the key's new value, which is empty if nothing is left.</summary>
        public string Apply(string? text)
        {
            var value = After?.GetValueKind() switch
            {
                JsonValueKind.True => "1",
                JsonValueKind.False => "0",
                JsonValueKind.Array => BootOrder.Format(After.AsArray().Select(device => $"{device}")),
                _ => After?.ToString(),
            };
            if (Option is null)
            {
                return value ?? "";
            }

            var isDefaultKey = DefaultKeyValue is not null;
            var hasOthers = PropertyText.With(text, Option, null, isDefaultKey).Length > 0;
            return PropertyText.With(text, Option, value ?? (hasOthers ? DefaultKeyValue : null), isDefaultKey);
        }

        public string? Format(JsonNode? value) =>
            value?.GetValueKind() switch
            {
                null => Default,
                JsonValueKind.True => "yes",
                JsonValueKind.False => "no",
                JsonValueKind.Number when IsSize => Sizes.FormatMib(value.GetValue<int>()),
                JsonValueKind.Array when Setting is GuestSetting.BootOrder => string.Join(
                    ", ",
                    value.AsArray().Select(device => $"{device}")
                ),
                JsonValueKind.Array => string.Join(
                    ' ',
                    value.AsArray().Select(tag => $"{tag}").Order(StringComparer.Ordinal)
                ),
                _ => value.ToString(),
            };
    }
}
