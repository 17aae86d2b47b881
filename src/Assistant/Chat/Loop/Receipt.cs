using System.Collections.Frozen;
using System.Text.Json;
using Jarvis.Integrations.LanguageModels;

namespace Jarvis.Assistant.Chat;

/// <summary>A call that ran: the names of its tool and actions, and all of its argument values.</summary>
internal sealed class Receipt
{
    /// <summary>What a tool does in addition to the action that its name starts with.</summary>
    private static readonly FrozenDictionary<string, string[]> Steps = new Dictionary<string, string[]>
    {
        ["create_scheduled_snapshot"] = ["snapshot"],
        ["maintain_node"] = ["migrate", "upgrade", "reboot"],
        ["rolling_update"] = ["migrate", "upgrade", "reboot"],
        ["run_backup_job"] = ["backup"],
        ["safe_update_guest"] = ["snapshot", "backup", "upgrade", "reboot"],
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>What a tool can have done although its call failed.</summary>
    private static readonly FrozenDictionary<string, string[]> StepsOfFailedCalls = new Dictionary<string, string[]>
    {
        ["change_guest"] = ["snapshot", "restore", "rollback"],
        ["safe_update_guest"] = ["snapshot", "backup", "rollback"],
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>The tools whose arguments do not list the guests that they act on.</summary>
    private static readonly FrozenSet<string> BulkTools = FrozenSet.Create(
        StringComparer.Ordinal,
        "delete_old_snapshots",
        "evacuate_node",
        "maintain_node",
        "return_guests",
        "rolling_update",
        "run_backup_job",
        "set_guest_purposes",
        "shutdown_cluster",
        "start_cluster"
    );

    /// <summary>The options that add the action that their name starts with.</summary>
    private static readonly FrozenSet<string> ActionOptions = FrozenSet.Create(
        StringComparer.Ordinal,
        "reboot_if_needed",
        "start"
    );

    private readonly List<string> _names = [];
    private readonly HashSet<string> _values = new(StringComparer.OrdinalIgnoreCase);
    private bool _hasSelector;
    private bool _hasFailed;

    private Receipt() { }

    public bool IsRunning { get; private init; }

    /// <summary>The app that the call acts on, as the call names it.</summary>
    public string? App { get; private set; }

    public bool NamesStorage { get; private set; }

    private bool IsRead => _names.Exists(name => name is "inspect_guest" or "execute_ssh" || HasPrefix(name, "get_"));

    public static Receipt FromCall(string tool, JsonElement args, ToolStatus status = ToolStatus.Completed)
    {
        var receipt = new Receipt { IsRunning = status is ToolStatus.Running };
        receipt._names.Add(tool);
        receipt.Add("", args);
        receipt._hasFailed = status is ToolStatus.Failed;
        var steps = receipt._hasFailed ? StepsOfFailedCalls : Steps;
        var added = receipt._names.SelectMany(name => steps.GetValueOrDefault(name, [])).ToList();
        if (receipt._hasFailed)
        {
            receipt._names.Clear();
        }

        receipt._names.AddRange(added);
        return receipt;
    }

    /// <summary>
    /// Whether the call could have performed the action. Null stands for any completed change, and a shell command
    /// matches any action.
    /// </summary>
    public bool MatchesAction(IReadOnlyList<string>? toolPrefixes) =>
        toolPrefixes is null
            ? !_hasFailed && !IsRead
            : _names.Exists(name =>
                name is "execute_command" or "execute_in_guest" or "change_guest" or "undo_guest_change"
                || toolPrefixes.Any(prefix => HasPrefix(name, prefix))
            );

    /// <summary>Whether the call targets this resource. A call that does not list its guests matches any name.</summary>
    public bool Targets(string name) => _values.Contains(name) || _hasSelector || _names.Exists(BulkTools.Contains);

    private static bool HasPrefix(string name, string prefix) => name.StartsWith(prefix, StringComparison.Ordinal);

    private void Add(string argument, JsonElement value)
    {
        switch (value.ValueKind)
        {
            case JsonValueKind.Object:
                _hasSelector |= argument is "selector" && value.ReadElement("names") is null;
                foreach (var property in value.EnumerateObject())
                {
                    Add(property.Name, property.Value);
                }

                break;
            case JsonValueKind.Array:
                foreach (var item in value.EnumerateArray())
                {
                    Add(argument, item);
                }

                break;
            case JsonValueKind.True when ActionOptions.Contains(argument):
                _names.Add(argument);
                break;
            case JsonValueKind.String or JsonValueKind.Number:
                AddValue(argument, value.ToString());
                break;
        }
    }

    private void AddValue(string argument, string value)
    {
        _values.Add(value);
        switch (argument)
        {
            case "tool" or "action":
                _names.Add(value);
                break;
            case "selector":
                _hasSelector = true;
                break;
            // An app's ID contains its guest and name, and a volume's ID its storage and guest.
            case "app":
                App = value;
                _values.UnionWith(value.Split('~'));
                break;
            case "volume":
                NamesStorage = true;
                _values.UnionWith([
                    value.Split(':')[0],
                    .. value.Split('/', '-').Where(part => part.All(char.IsAsciiDigit)),
                ]);
                break;
            case "storage" or "target_storage":
                NamesStorage = true;
                break;
        }
    }
}
