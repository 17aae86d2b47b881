using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Safety;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Clusters.Activities;

/// <summary>A target of a call, as the audit log lists it.</summary>
internal sealed partial record ActionTarget(string Kind, string Id, string? Name, string? Cluster)
{
    [GeneratedRegex(@"^(?<kind>[a-z]+) (?<id>\S+)(?: \((?<name>.*)\))?(?: (?:in|of) (?<cluster>\S+))?$")]
    private static partial Regex Label { get; }

    public string DisplayName =>
        (Kind, Name) switch
        {
            ("guest", null) => $"guest {Id}",
            ("guest", _) => ResourceRef.FormatGuest(Name, Id),
            _ => Name ?? Id,
        };

    /// <summary>Parses "guest 111 (immich) in lab" or "node pve1 of lab".</summary>
    public static ActionTarget? Parse(string label)
    {
        var match = Label.Match(label);
        return match.Success ? new(Get("kind")!, Get("id")!, Get("name"), Get("cluster")) : null;

        string? Get(string group) => match.Groups[group].Success ? match.Groups[group].Value : null;
    }
}

/// <summary>The values for the placeholders of <see cref="ActionTemplates"/>.</summary>
internal sealed partial record ActionValues(JsonObject Arguments, IReadOnlyList<ActionTarget> Targets)
{
    /// <summary>The row of a plan's changes that names a backup job.</summary>
    public const string JobLabel = "backup job";

    private const int MaxNames = 3;
    private const int MaxValueLength = 100;
    private const int MibPerGib = 1024;

    /// <summary>Reads the summary of the call's plan, if it was stored.</summary>
    public Func<string?> GetPlanSummary { get; init; } = static () => null;

    /// <summary>Reads the changes of the call's plan, if it was stored.</summary>
    public Func<IReadOnlyList<Change>?> GetPlanChanges { get; init; } = static () => null;

    /// <summary>The VMID in the call's result.</summary>
    public string? ResultVmid { get; init; }

    [GeneratedRegex("[\"“](?<name>[^\"”]+)[\"”]")]
    private static partial Regex QuotedName { get; }

    [GeneratedRegex(@"[\w.-]+ \([0-9]+\)")]
    private static partial Regex GuestName { get; }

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
            "guest" => FindGuest()?.DisplayName,
            // The first guest that the plan names, for a guest that need not exist anymore.
            "planned_guest" => GuestName.Match(GetPlanSummary() ?? "") is { Success: true } name ? name.Value : null,
            "guests" => ListTargets("guest"),
            "nodes" => ListTargets("node"),
            "entity" => ListTargets("entity"),
            "targets" => ListTargets("guest") ?? ListTargets("node") ?? ListTargets("storage"),
            "new_id" => GetArgument("new_vmid") ?? ResultVmid,
            "new_guest" => Get("new_id") is { } vmid && GetArgument("name") is { } newName
                ? ResourceRef.FormatGuest(newName, vmid)
                : GetArgument("name"),
            "settings" => Join(ListSettings(), "settings") ?? "settings",
            "one_setting" => ListSettings().Count == 1 ? "" : null,
            "job_name" => FindJobName() is { } job ? $"“{PlainText.Shown(job, MaxValueLength)}”" : null,
            _ when placeholder.Split('=') is [var argument, var expected] => GetArgument(argument) == expected
                ? ""
                : null,
            _ when placeholder.Split(':') is [var argument, var format] => GetArgument(argument) is { } value
                ? Format(value, format)
                : null,
            _ => GetArgument(placeholder),
        };

    private static string? Format(string value, string format) =>
        format switch
        {
            "mib" when double.TryParse(value, CultureInfo.InvariantCulture, out var mib) => mib >= MibPerGib
                ? string.Create(CultureInfo.InvariantCulture, $"{mib / MibPerGib:0.##} GiB")
                : $"{value} MiB",
            "title" => $"“{ToolTitles.Describe(value)}”",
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

    /// <summary>The argument is an ID. The summary quotes the name only if it is not the job's comment.</summary>
    private string? FindJobName() =>
        GetPlanChanges()?.FirstOrDefault(change => change.What == JobLabel)?.After
        ?? (QuotedName.Match(GetPlanSummary() ?? "") is { Success: true } match ? match.Groups["name"].Value : null);

    private ActionTarget? FindGuest()
    {
        var guests = Targets.Where(target => target.Kind is "guest").ToList();
        return guests.Find(guest => guest.Id == GetArgument("guest")) ?? guests.FirstOrDefault();
    }

    private string? ListTargets(string kind) =>
        Join([.. Targets.Where(target => target.Kind == kind).Select(target => target.DisplayName)], $"{kind}s");

    private List<string> ListSettings() =>
        [
            .. Arguments
                .Where(argument => argument.Value is not null && argument.Key is not ("guest" or "cluster"))
                .SelectMany(argument =>
                    argument is { Key: "unset", Value: JsonArray names }
                        ? names.Select(name => $"{name}")
                        : [argument.Key]
                )
                .Select(name => ActionTemplates.SettingNames.GetValueOrDefault(name) ?? name.Replace('_', ' '))
                .Distinct(StringComparer.Ordinal),
        ];
}
