using System.Collections.Frozen;
using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Clusters;

/// <summary>A target of a call, as the audit log lists it.</summary>
internal sealed record ActionTarget(string Kind, string Id, string? Name, string? Cluster)
{
    public string DisplayName =>
        (Kind, Name) switch
        {
            ("guest", null) => $"guest {Id}",
            ("guest", _) => ResourceRef.FormatGuest(Name, Id),
            _ => Name ?? Id,
        };

    public static ActionTarget FromGuest(GuestView guest) =>
        new("guest", guest.Vmid.ToString(CultureInfo.InvariantCulture), guest.Name, null);

    public static ActionTarget FromTarget(NamedTarget target) =>
        new(target.Kind.ToString().ToLowerInvariant(), target.Id, target.Name, target.Cluster);
}

/// <summary>The values for the placeholders of a <see cref="PhraseAttribute"/>.</summary>
internal sealed partial record ActionValues(JsonObject Arguments, IReadOnlyList<ActionTarget> Targets)
{
    private const int MaxNames = 3;
    private const int MaxValueLength = 100;

    /// <summary>The arguments whose name in <c>{settings}</c> is not their own name in words.</summary>
    private static readonly FrozenDictionary<string, string> SettingNames = new Dictionary<string, string>
    {
        ["balloon_mib"] = "minimum memory",
        ["agent"] = "guest agent option",
        ["cpu_type"] = "CPU type",
        ["description"] = "notes",
        ["kvm"] = "KVM option",
        ["memory_mib"] = "memory",
        ["onboot"] = "start at boot option",
        ["os_type"] = "OS type",
        ["scsi_controller"] = "SCSI controller",
        ["shutdown_timeout_s"] = "shutdown timeout",
        ["startup_delay_s"] = "startup delay",
        ["swap_mib"] = "swap space",
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>Whether only the user who made the request reads the phrase, so that it can quote free text.</summary>
    public bool IsOwn { get; init; }

    /// <summary>Describes the new settings of a guest with their values, which can be free text.</summary>
    public Func<string?> GetChanges { get; init; } = static () => null;

    /// <summary>Reads the subject of the call's plan, if it was stored.</summary>
    public Func<PlanSubject?> GetSubject { get; init; } = static () => null;

    /// <summary>The VMID in the call's result.</summary>
    public string? ResultVmid { get; init; }

    [GeneratedRegex(@"\A[\w.+-]+\z")]
    private static partial Regex PlainName { get; }

    /// <summary>A plain name, or the name in an app's ID.</summary>
    [GeneratedRegex(@"\A(?:[a-z0-9-]+~[0-9]+~[a-z]+~)?(?<name>[A-Za-z0-9_.@-]+)(?:~[0-9a-f]+)?\z")]
    private static partial Regex AppName { get; }

    /// <summary>
    /// Returns the value of a placeholder, or null if there is none. Besides the names below, a placeholder is an
    /// argument (<c>node</c>), an argument with a format (<c>memory_mib:mib</c>) or a condition (<c>action=start</c>).
    /// </summary>
    public string? Get(string placeholder) =>
        placeholder switch
        {
            "own" => IsOwn ? "" : null,
            "undo" => HasUndoStep() ? "" : null,
            "changes" => GetChanges(),
            "setting_change" => SettingCall.FromArguments(Arguments) is { } call
                ? SettingTitle.Describe(call, NameGuest)
                : null,
            // The call that a schedule runs.
            "call" => GetArgument("tool") is { } tool && Arguments["args"] is JsonObject arguments
                ? ActionPhrases.TryCreate(tool, this with { Arguments = arguments })
                : null,
            "guest" => FindGuest()?.DisplayName ?? GetArgument("guest"),
            // The guest that the plan is about, which need not exist anymore.
            "planned_guest" => GetSubject() is { Vmid: { } id } guest ? ResourceRef.FormatGuest(guest.Name, id) : null,
            "guests" => ListTargets("guest") ?? GetArgument("guest") ?? DescribeSelector(),
            "nodes" => ListTargets("node"),
            "entity" => ListTargets("entity"),
            "targets" => ListTargets("guest") ?? ListTargets("node") ?? ListTargets("storage"),
            "new_id" => GetArgument("new_vmid") ?? ResultVmid,
            "new_guest" => Get("new_id") is { } vmid && GetArgument("name") is { } newName
                ? ResourceRef.FormatGuest(newName, vmid)
                : GetArgument("name"),
            "settings" => Join(ListSettings(), "settings") ?? "settings",
            "one_setting" => ListSettings().Count == 1 ? "" : null,
            "job_name" => GetSubject() is { Vmid: null } job ? $"“{PlainText.Shown(job.Name, MaxValueLength)}”" : null,
            _ when placeholder.Split('=') is [var argument, var expected] => GetArgument(argument) == expected
                ? ""
                : null,
            _ when placeholder.Split(':') is [var argument, "count"] => Arguments[argument]
                is JsonArray { Count: > 1 } items
                ? items.Count.ToString(CultureInfo.InvariantCulture)
                : null,
            _ when placeholder.Split(':') is [var argument, "sentence"] => Arguments[argument]?.ToString().TrimEnd('.'),
            _ when placeholder.Split(':') is [var argument, var format] => GetArgument(argument) is { } value
                ? Format(value, format)
                : null,
            _ => GetArgument(placeholder),
        };

    private static string? Format(string value, string format) =>
        format switch
        {
            "mib" when double.TryParse(value, CultureInfo.InvariantCulture, out var mib) => Sizes.FormatMib((long)mib),
            "title" => $"“{ToolTitles.Describe(value)}”",
            "text" => value,
            "time" when Moment.TryParse(value, out var moment) => Timestamps.Format(moment.At),
            "storage" => value.Split(':')[0],
            "app" => AppName.Match(value) is { Success: true } app ? app.Groups["name"].Value : null,
            "file" => value.Split('/')[^1],
            _ => null,
        };

    /// <summary>Returns "a, b and c", or "4 guests" for a longer list.</summary>
    private static string? Join(List<string> names, string plural) =>
        names.Count switch
        {
            0 => null,
            1 => names[0],
            > MaxNames => string.Create(CultureInfo.InvariantCulture, $"{names.Count} {plural}"),
            _ => $"{string.Join(", ", names[..^1])} and {names[^1]}",
        };

    private string? GetArgument(string name)
    {
        var text = Arguments[name] switch
        {
            JsonValue value => value.ToString(),
            JsonArray values => Join([.. values.Select(value => $"{value}")], name),
            _ => null,
        };
        return string.IsNullOrEmpty(text) ? null : PlainText.Shown(text, MaxValueLength);
    }

    /// <summary>Returns an argument that accepts any text only to its author, unless it is a plain name.</summary>
    private string? GetName(string argument) =>
        GetArgument(argument) is { } value && (IsOwn || PlainName.IsMatch(value)) ? value : null;

    private string? DescribeSelector()
    {
        if (Arguments["selector"] is not JsonObject selector)
        {
            return null;
        }

        var values = this with { Arguments = selector };
        return selector.FirstOrDefault(field => field.Value is not null).Key switch
        {
            "node" => $"all guests on {values.GetArgument("node")}",
            "tag" when values.GetName("tag") is { } tag => $"all guests tagged {tag}",
            "pool" when values.GetName("pool") is { } pool => $"all guests in the pool {pool}",
            "names" when selector["names"] is JsonArray names => DisplayFormat.List(
                names.Select(name => PlainText.Shown($"{name}", MaxValueLength))
            ),
            _ => "guests",
        };
    }

    // A model's steps can have duplicate keys, on which a parsed JsonObject throws.
    private bool HasUndoStep() =>
        Arguments["steps"]?.ToJsonString().Contains($"\"{ReverseCall.RunArgument}\":", StringComparison.Ordinal)
            is true;

    private ActionTarget? FindGuest()
    {
        var guests = Targets.Where(target => target.Kind is "guest").ToList();
        return guests.Find(guest => guest.Id == GetArgument("guest")) ?? guests.FirstOrDefault();
    }

    private string NameGuest(int vmid) =>
        Targets.FirstOrDefault(target => target.Kind is "guest" && target.Id == $"{vmid}")?.DisplayName
        ?? $"guest {vmid}";

    private string? ListTargets(string kind) =>
        Join([.. Targets.Where(target => target.Kind == kind).Select(target => target.DisplayName)], $"{kind}s");

    private List<string> ListSettings() =>
        [
            .. Arguments
                .Where(argument =>
                    argument.Value is not null && argument.Key is not ("guest" or "cluster" or ReverseCall.RunArgument)
                )
                .SelectMany(argument =>
                    argument is { Key: "unset", Value: JsonArray names }
                        ? names.Select(name => $"{name}")
                        : [argument.Key]
                )
                .Select(name => SettingNames.GetValueOrDefault(name) ?? name.Replace('_', ' '))
                .Distinct(StringComparer.Ordinal),
        ];
}
